package dev.labrys.harness.systemfile.settings;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.YamlFields;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Valid values for some [TestSetting]s, as a system file, a suite or a user has chosen them.
public final class TestSettings {
  public static final TestSettings NONE = new TestSettings(Map.of());

  /// The names of the fields that [#parse(YamlFields)] reads.
  public static final Set<String> FIELDS =
      TestSetting.SHARED.stream().map(TestSetting::name).collect(Collectors.toUnmodifiableSet());

  private final Map<String, Object> valuesByName;

  private TestSettings(Map<String, Object> valuesByName) {
    this.valuesByName = Map.copyOf(valuesByName);
  }

  /// Reads the [#FIELDS] of a mapping.
  public static TestSettings parse(YamlFields fields) {
    Map<String, Object> values = new HashMap<>();
    for (TestSetting<?> setting : TestSetting.SHARED) {
      fields
          .optional(setting.name(), yaml -> YamlFields.parse(yaml, setting.type()::parse))
          .ifPresent(value -> values.put(setting.name(), value));
    }
    return new TestSettings(values);
  }

  /// Reads what [#texts] has returned.
  ///
  /// @throws InvalidInputException if a name or a value is invalid
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static TestSettings parse(Map<String, String> texts) {
    TestSettings settings = NONE;
    for (Map.Entry<String, String> text : texts.entrySet()) {
      TestSetting<?> setting =
          TestSetting.ALL.stream()
              .filter(each -> each.name().equals(text.getKey()))
              .findFirst()
              .orElseThrow(
                  () -> new InvalidInputException("unknown setting '%s'".formatted(text.getKey())));
      settings = settings.withText(setting, text.getValue());
    }
    return settings;
  }

  /// Returns the text of each value, by the name of its setting.
  @JsonValue
  public Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    TestSetting.ALL.forEach(
        setting -> text(setting).ifPresent(text -> texts.put(setting.name(), text)));
    return texts;
  }

  private <T> Optional<String> text(TestSetting<T> setting) {
    return find(setting).map(setting.type()::format);
  }

  /// Returns the value of a setting, if it was chosen.
  public <T> Optional<T> find(TestSetting<T> setting) {
    return Optional.ofNullable(setting.type().javaType().cast(valuesByName.get(setting.name())));
  }

  /// Returns the value of a setting that has a default.
  public <T> T get(TestSetting<T> setting) {
    return find(setting).or(setting::defaultValue).orElseThrow();
  }

  /// Returns a copy with another value. That is validated as its text would be.
  ///
  /// @throws InvalidInputException if it is out of range
  public <T> TestSettings with(TestSetting<T> setting, T value) {
    return withText(setting, setting.type().format(value));
  }

  private TestSettings withText(TestSetting<?> setting, String text) {
    Map<String, Object> values = new HashMap<>(valuesByName);
    try {
      values.put(setting.name(), setting.type().parse(text));
    } catch (InvalidInputException e) {
      throw new InvalidInputException(setting.name() + ": " + e.getMessage());
    }
    return new TestSettings(values);
  }

  public TestSettings without(TestSetting<?> setting) {
    Map<String, Object> values = new HashMap<>(valuesByName);
    values.remove(setting.name());
    return new TestSettings(values);
  }

  /// Returns these values, and those of `defaults` where they are absent.
  public TestSettings or(TestSettings defaults) {
    Map<String, Object> values = new HashMap<>(defaults.valuesByName);
    values.putAll(valuesByName);
    return new TestSettings(values);
  }

  /// Returns a copy in which every setting that has a default has a value.
  public TestSettings withDefaults() {
    Map<String, Object> values = new HashMap<>(valuesByName);
    TestSetting.ALL.forEach(setting ->
        setting.defaultValue().ifPresent(value -> values.putIfAbsent(setting.name(), value)));
    return new TestSettings(values);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TestSettings settings && valuesByName.equals(settings.valuesByName);
  }

  @Override
  public int hashCode() {
    return valuesByName.hashCode();
  }

  @Override
  public String toString() {
    return texts().toString();
  }
}
