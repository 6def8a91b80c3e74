package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.Default;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.InvalidFieldException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.harness.systemfile.settings.DeclaredSettings;
import dev.labrys.harness.systemfile.settings.Setting;
import dev.labrys.harness.systemfile.settings.SettingValues;
import dev.labrys.history.record.Tolerance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fields of a system file that determine what hunts draw, and what they should find.
record HuntFields(
    @Doc(
            "The values from which each run draws a setting, unless `--set` pins it: `{pre-vote:"
                + " [true, false]}`. Repeat a value to make it more likely.")
        @Default(Default.EMPTY)
        SettingValues vary,
    @Doc("Replaces entries of `vary` in simulation.") @Default(Default.EMPTY)
        SettingValues varyInSimulation,
    @Doc("Settings that depend on each other: if `--set` pins one, none is varied.")
        List<String> varyTogether,
    @Doc("The numbers of nodes in hunts and by default, each from 1 to 9: `[3, 5]`.")
        List<Integer> clusterSizes,
    @Doc(
            "[Conditions](#conditions) that hunts create only if they are listed. `CONDITION:"
                + " {SETTING: VALUE}` holds only with all of those values; repeat the condition for"
                + " alternatives, or list several values. The setting `deploy` is the deployment,"
                + " and a working tree counts as the default `library`.")
        List<Rule<Tolerance>> tolerates,
    @Doc(
            "What hunts, the default faults and `--faults auto` avoid. `kill` covers every fault"
                + " that may terminate a node. Reports list these exclusions. They take conditions"
                + " as in `tolerates`.")
        List<Rule<Hazard>> doesNotTolerate,
    @Doc(
            "Findings that have a bug report. A hunt labels those that match all fields of an"
                + " entry, but still fails. In a suite file or the file of `--ignore`, the same"
                + " entries accept them.")
        List<Yaml> known,
    @Doc(
            "The runs of `systems check --verify`. Include a broken configuration, to show that"
                + " tests can fail.")
        List<ControlExperiment> verify,
    DeclaredSettings settings) {
  /// The name by which a rule refers to the deployment.
  static final String DEPLOY = "deploy";

  /// Declares a tolerance or a hazard.
  ///
  /// @param required the values of settings with which it holds
  record Rule<T>(T subject, SettingValues required) {
    /// Parses `NAME` or `NAME: {SETTING: VALUES, ...}`.
    static <T> Rule<T> parse(Class<T> type, Yaml yaml, DeclaredSettings settings) {
      if (!(yaml instanceof Yaml.Mapping(int line, Map<String, Yaml> fields))) {
        return new Rule<>(YamlFields.constant(type, yaml), new SettingValues(List.of()));
      }
      if (fields.size() != 1) {
        throw yaml.error("expected one item, such as 'partial-partitions: {pre-vote: true}'");
      }
      String[] deployments =
          Stream.of(Deployment.values()).map(Deployment::toString).toArray(String[]::new);
      Map.Entry<String, Yaml> only = fields.entrySet().iterator().next();
      return new Rule<>(
          YamlFields.constant(type, new Yaml.Scalar(line, only.getKey())),
          SettingValues.parse(
              only.getValue(), settings.with(Setting.of(DEPLOY, deployments[0], deployments))));
    }

    static <T> Set<T> holding(List<Rule<T>> rules, Deployment deployment, Settings settings) {
      return rules.stream()
          .filter(rule -> rule.required.include(settings.with(DEPLOY, deployment.toString())))
          .map(Rule::subject)
          .collect(Collectors.toUnmodifiableSet());
    }
  }

  HuntFields {
    for (String name : varyTogether) {
      InvalidFieldException.require(
          settings.find(name).isPresent(), "vary-together", settings.describeUnknown(name));
    }
  }
}
