package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.history.record.Tolerance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fields of a system file that determine what hunts draw.
///
/// @param simulated replaces or extends `varied` in simulation
/// @param together the settings of which none is varied if one is set
record HuntFields(
    List<VariedSetting> varied,
    List<VariedSetting> simulated,
    List<String> together,
    List<Rule<Tolerance>> tolerated,
    List<Rule<Hazard>> notTolerated,
    List<Integer> sizes) {
  /// The name by which a rule refers to the deployment.
  static final String DEPLOY = "deploy";

  /// Declares a tolerance or a hazard.
  ///
  /// @param required for each of these settings, the values with which it holds
  record Rule<T>(T subject, List<VariedSetting> required) {
    static <T> Set<T> holding(List<Rule<T>> rules, Deployment deployment, Settings settings) {
      Settings all = settings.with(DEPLOY, deployment.toString());
      return rules.stream()
          .filter(rule ->
              rule.required.stream()
                  .allMatch(each -> each.values().contains(all.text(each.name()))))
          .map(Rule::subject)
          .collect(Collectors.toUnmodifiableSet());
    }
  }

  static HuntFields parse(YamlFields file, DeclaredSettings settings, boolean simulatesServers) {
    List<VariedSetting> varied =
        file.optional(Field.VARY.key(), yaml -> values(yaml, settings)).orElse(List.of());
    List<VariedSetting> simulated = new ArrayList<>();
    VariedSetting disk = SimulatedServerSystem.FILE_SYSTEM;
    if (simulatesServers && varied.stream().noneMatch(each -> each.name().equals(disk.name()))) {
      simulated.add(disk);
    }
    file.optional(Field.VARY_IN_SIMULATION.key(), yaml -> values(yaml, settings))
        .ifPresent(simulated::addAll);
    String[] deployments =
        Stream.of(Deployment.values()).map(Deployment::toString).toArray(String[]::new);
    DeclaredSettings conditions = settings.with(Setting.of(DEPLOY, deployments[0], deployments));
    return new HuntFields(
        varied,
        List.copyOf(simulated),
        file.items(
            Field.VARY_TOGETHER.key(), yaml -> YamlFields.parse(yaml, settings::named).name()),
        file.items(Field.TOLERATES.key(), yaml -> rule(Tolerance.class, yaml, conditions)),
        file.items(Field.DOES_NOT_TOLERATE.key(), yaml -> rule(Hazard.class, yaml, conditions)),
        file.items(Field.CLUSTER_SIZES.key(), yaml -> YamlFields.integer(yaml, 1, 9)));
  }

  /// Parses a mapping from settings to a value or a list of values.
  static List<VariedSetting> values(Yaml yaml, DeclaredSettings settings) {
    List<VariedSetting> all = new ArrayList<>();
    YamlFields.of(yaml)
        .fields()
        .forEach((name, value) -> {
          List<Yaml> items = value instanceof Yaml.Sequence list ? list.items() : List.of(value);
          if (items.isEmpty()) {
            throw value.error("expected at least one value");
          }
          all.add(
              new VariedSetting(
                  name, items.stream().map(item -> settings.parseValue(name, item)).toList()));
        });
    return List.copyOf(all);
  }

  /// Parses `NAME` or `NAME: {SETTING: VALUES, ...}`.
  private static <E extends Enum<E>> Rule<E> rule(
      Class<E> type, Yaml yaml, DeclaredSettings settings) {
    if (!(yaml instanceof Yaml.Mapping(int line, Map<String, Yaml> fields))) {
      return new Rule<>(SystemFile.constant(type, yaml), List.of());
    }
    if (fields.size() != 1) {
      throw yaml.error("expected one item, such as 'partial-partitions: {pre-vote: true}'");
    }
    Map.Entry<String, Yaml> only = fields.entrySet().iterator().next();
    return new Rule<>(
        SystemFile.constant(type, new Yaml.Scalar(line, only.getKey())),
        values(only.getValue(), settings));
  }
}
