package dev.labrys.system.file;

import dev.labrys.cluster.Tolerance;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The fields `vary`, `tolerates` and `cluster-sizes` of a system file.
record HuntFields(List<VariedSetting> varied, List<Rule> rules, List<Integer> sizes) {

  /// Declares a tolerance.
  ///
  /// @param required the values that settings must have for it to hold
  record Rule(Tolerance tolerance, Map<String, String> required) {}

  /// @param settings the names of the settings that the file declares
  static HuntFields parse(YamlFields file, Set<String> settings) {
    List<VariedSetting> varied = new ArrayList<>();
    file.optional(Field.VARY.key(), yaml -> settingFields(yaml, settings))
        .ifPresent(vary -> vary.fields().keySet().forEach(name -> varied.add(varied(vary, name))));
    return new HuntFields(
        List.copyOf(varied),
        file.items(Field.TOLERATES.key(), yaml -> rule(yaml, settings)),
        file.items(Field.CLUSTER_SIZES.key(), HuntFields::size));
  }

  private static int size(Yaml yaml) {
    String text = YamlFields.text(yaml);
    if (!text.matches("[1-9]")) {
      throw yaml.error("expected a number of nodes from 1 to 9");
    }
    return Integer.parseInt(text);
  }

  private static YamlFields settingFields(Yaml yaml, Set<String> settings) {
    YamlFields fields = YamlFields.of(yaml);
    fields
        .fields()
        .forEach((name, value) -> {
          if (!settings.contains(name)) {
            throw value.error("unknown setting '%s'; declare it under 'settings'".formatted(name));
          }
        });
    return fields;
  }

  private static VariedSetting varied(YamlFields vary, String name) {
    List<String> values = vary.items(name, YamlFields::text);
    if (values.isEmpty()) {
      throw vary.required(name).error("expected at least one value");
    }
    return new VariedSetting(name, values);
  }

  /// Parses `NAME` or `NAME: {SETTING: VALUE, ...}`.
  private static Rule rule(Yaml yaml, Set<String> settings) {
    if (!(yaml instanceof Yaml.Mapping(int _, Map<String, Yaml> fields))) {
      return new Rule(SystemFile.constant(Tolerance.class, yaml, YamlFields.text(yaml)), Map.of());
    }
    if (fields.size() != 1) {
      throw yaml.error("expected one item, such as 'partial-partitions: {pre-vote: true}'");
    }
    Map.Entry<String, Yaml> only = fields.entrySet().iterator().next();
    Map<String, String> required = new HashMap<>();
    settingFields(only.getValue(), settings)
        .fields()
        .forEach((name, value) -> required.put(name, YamlFields.text(value)));
    return new Rule(
        SystemFile.constant(Tolerance.class, yaml, only.getKey()), Map.copyOf(required));
  }

  /// Returns the tolerances that hold with the given values of all settings.
  Set<Tolerance> tolerances(Map<String, String> values) {
    return rules.stream()
        .filter(rule -> values.entrySet().containsAll(rule.required().entrySet()))
        .map(Rule::tolerance)
        .collect(Collectors.toUnmodifiableSet());
  }
}
