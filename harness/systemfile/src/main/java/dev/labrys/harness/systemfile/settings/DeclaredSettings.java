package dev.labrys.harness.systemfile.settings;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The settings that a system file declares.
///
/// @param system the name of the system, for messages
public record DeclaredSettings(String system, List<Setting> all) {
  public DeclaredSettings {
    all = List.copyOf(all);
  }

  /// Returns the default of each setting that has one.
  public Settings defaults() {
    Map<String, String> values = new LinkedHashMap<>();
    all.forEach(setting -> values.put(setting.name(), setting.defaultValue()));
    values.values().removeIf(String::isEmpty);
    return new Settings(values);
  }

  /// Returns the defaults, overridden by `given`.
  ///
  /// @throws InvalidInputException if a setting is unknown or invalid
  public Settings resolve(Settings given) {
    given.values().forEach((name, value) -> named(name).requireValid(value));
    return defaults().with(given);
  }

  public List<String> perNode() {
    return all.stream()
        .filter(each -> each.type() == Setting.Type.PER_NODE)
        .map(Setting::name)
        .toList();
  }

  /// Returns `given` with its paths resolved against `directory`.
  public Settings withAbsolutePaths(Settings given, Path directory) {
    Map<String, String> values = new LinkedHashMap<>(given.values());
    all.forEach(setting ->
        values.computeIfPresent(
            setting.name(), (_, value) -> setting.withAbsolutePath(value, directory)));
    return new Settings(values);
  }

  public DeclaredSettings withAbsoluteDefaults(Path directory) {
    return new DeclaredSettings(
        system,
        all.stream()
            .map(each -> each.withDefault(each.withAbsolutePath(each.defaultValue(), directory)))
            .toList());
  }

  /// Returns `resolved` if it has all settings that a run needs.
  public Settings requireComplete(Settings resolved) {
    for (Setting setting : all) {
      if (setting.isRequired() && !resolved.has(setting.name())) {
        throw new InvalidInputException(
            "%s requires the setting '%s': pass --set %s=..."
                .formatted(system, setting.name(), setting.name()));
      }
    }
    return resolved;
  }

  /// Parses a mapping from settings to their values.
  public Settings parseValues(Yaml yaml) {
    Map<String, String> values = new LinkedHashMap<>();
    YamlFields.of(yaml)
        .fields()
        .forEach((name, value) -> values.put(name, parseValue(name, value)));
    return new Settings(values);
  }

  String parseValue(String name, Yaml value) {
    return YamlFields.parse(value, text -> named(name).requireValid(text));
  }

  /// Returns these settings and `implied`, which takes its default from any of the same name.
  public DeclaredSettings with(Setting implied) {
    List<Setting> others = new ArrayList<>(all);
    others.removeIf(setting -> setting.name().equals(implied.name()));
    String value = find(implied.name()).orElse(implied).defaultValue();
    if (implied.isRequired() || !value.isEmpty()) {
      implied.requireValid(value);
    }
    others.add(implied.withDefault(value));
    return new DeclaredSettings(system, others);
  }

  public List<String> names() {
    return all.stream().map(Setting::name).toList();
  }

  public Optional<Setting> find(String name) {
    return all.stream().filter(setting -> setting.name().equals(name)).findFirst();
  }

  Setting named(String name) {
    return find(name).orElseThrow(() -> new InvalidInputException(describeUnknown(name)));
  }

  public String describeUnknown(String name) {
    return "%s has no setting '%s'; %s"
        .formatted(
            system,
            name,
            all.isEmpty()
                ? "it takes no settings"
                : "expected one of " + String.join(", ", names()));
  }
}
