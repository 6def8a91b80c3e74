package dev.labrys.harness.systemfile;

import dev.labrys.checker.run.Symptom;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.Default;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.util.List;

/// A control experiment: a run whose verdict is known in advance. Verdicts on a system can be
/// trusted only if its correct configuration passes and its known violations are detected.
public record ControlExperiment(
    @Doc(
            "`valid`, or a list of the violations that the run is meant to cause. No other"
                + " counts.")
        Expectation expect,
    @Doc(key = "set", value = "Values of settings.") @Default(Default.EMPTY) Settings settings,
    @Doc("The workload.") @Default("register") String workload,
    @Doc("The kinds of faults, if not those of `faults`.") @Default(Default.EMPTY) String faults) {

  /// The kinds of violation that a run is meant to cause; empty if it must pass.
  public record Expectation(List<Symptom> symptoms) {
    static Expectation parse(Yaml yaml) {
      if (yaml instanceof Yaml.Sequence(int _, List<Yaml> kinds) && !kinds.isEmpty()) {
        return new Expectation(kinds.stream().map(YamlFields::text).map(Symptom::new).toList());
      }
      if (yaml.equals(new Yaml.Scalar(yaml.line(), "valid"))) {
        return new Expectation(List.of());
      }
      throw yaml.error(
          "expected 'valid', or a list of the violations to cause, such as [stale-read]");
    }
  }

  /// Returns a run of a workload that must pass with the default settings and faults.
  public static ControlExperiment valid(String workload) {
    return new ControlExperiment(new Expectation(List.of()), Settings.NONE, workload, "");
  }

  /// Returns whether the run is expected to pass.
  public boolean isValid() {
    return expect.symptoms().isEmpty();
  }
}
