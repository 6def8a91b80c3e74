package dev.labrys.nemesis.toxiproxy.toxic;

import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import dev.labrys.nemesis.toxiproxy.internal.Json;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The attributes of a toxic by name. Every attribute of the toxic's type is present, and defaults
/// to 0 or the empty string.
///
/// @param values the numeric attributes
/// @param strings the string attributes, used only by Labrys-specific toxics
public record Attributes(Map<String, Long> values, Map<String, String> strings) {

  public Attributes {
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    strings = Collections.unmodifiableMap(new LinkedHashMap<>(strings));
  }

  /// Returns attributes with the given names and default values.
  static Attributes defaults(List<String> numericNames, List<String> stringNames) {
    Map<String, Long> values = new LinkedHashMap<>();
    numericNames.forEach(name -> values.put(name, 0L));
    Map<String, String> strings = new LinkedHashMap<>();
    stringNames.forEach(name -> strings.put(name, ""));
    return new Attributes(values, strings);
  }

  long value(String name) {
    return lookUp(name, values);
  }

  String string(String name) {
    return lookUp(name, strings);
  }

  private static <T> T lookUp(String name, Map<String, T> attributes) {
    T value = attributes.get(name);
    if (value == null) {
      throw new IllegalArgumentException("no attribute " + name + " in " + attributes.keySet());
    }
    return value;
  }

  /// Returns a copy with the values in `overrides`, ignoring unknown names.
  ///
  /// @throws ApiException if a value has the wrong type
  public Attributes with(Json overrides) throws ApiException {
    Map<String, Long> merged = new LinkedHashMap<>(values);
    for (String name : values.keySet()) {
      overrides.integer(name).ifPresent(value -> merged.put(name, value));
    }
    Map<String, String> texts = new LinkedHashMap<>(strings);
    for (String name : strings.keySet()) {
      overrides.text(name).ifPresent(value -> texts.put(name, value));
    }
    return new Attributes(merged, texts);
  }
}
