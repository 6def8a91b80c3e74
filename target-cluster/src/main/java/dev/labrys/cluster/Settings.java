package dev.labrys.cluster;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.PublicApi;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/// The values of a system's settings, in the order in which they were given. The system file
/// declares their types.
@PublicApi
public record Settings(Map<String, String> values) {
  public static final Settings NONE = new Settings(Map.of());

  public Settings {
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }

  /// Parses assignments of the form `KEY=VALUE`. The last one for a key counts.
  ///
  /// @throws InvalidInputException if one has another form
  public static Settings parse(List<String> assignments) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String assignment : assignments) {
      String[] parts = assignment.split("=", 2);
      if (parts.length < 2) {
        throw new InvalidInputException(
            "the setting '%s' needs a value, as in %s=VALUE".formatted(assignment, assignment));
      }
      values.put(parts[0], parts[1]);
    }
    return new Settings(values);
  }

  public static Settings of(String... assignments) {
    return parse(List.of(assignments));
  }

  /// Returns the text that [#parse] reads.
  public List<String> assignments() {
    return names().stream().map(name -> name + "=" + text(name)).toList();
  }

  public Set<String> names() {
    return values.keySet();
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  /// Returns the value of a setting; empty if it has none.
  public String text(String name) {
    return values.getOrDefault(name, "");
  }

  public boolean isTrue(String name) {
    return text(name).equals("true");
  }

  public Settings with(String name, String value) {
    return with(new Settings(Map.of(name, value)));
  }

  /// Returns a copy in which `overrides` replace the settings of the same names.
  public Settings with(Settings overrides) {
    Map<String, String> all = new LinkedHashMap<>(values);
    all.putAll(overrides.values);
    return new Settings(all);
  }

  public Settings without(String name) {
    return filter((other, _) -> !other.equals(name));
  }

  /// Returns the settings that `base` lacks, or has with another value.
  public Settings changedFrom(Settings base) {
    return filter((name, value) -> !value.equals(base.values.get(name)));
  }

  /// Returns the settings whose name and value match a predicate.
  public Settings filter(BiPredicate<String, String> isKept) {
    Map<String, String> kept = new LinkedHashMap<>(values);
    kept.entrySet().removeIf(entry -> !isKept.test(entry.getKey(), entry.getValue()));
    return new Settings(kept);
  }

  @Override
  public String toString() {
    return String.join(" ", assignments());
  }
}
