package dev.labrys.harness.systemfile;

import dev.labrys.checker.run.Symptom;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.util.List;

/// A control experiment: a run whose verdict is known in advance. Verdicts on a system can be
/// trusted only if its correct configuration passes and its known violations are detected.
///
/// @param faults the kinds of faults; empty for the default
/// @param symptoms the kinds of violation that a canary is meant to cause; empty if the run must
///   pass
public record Control(Settings settings, String workload, String faults, List<Symptom> symptoms) {
  public Control {
    symptoms = List.copyOf(symptoms);
  }

  static Control parse(Yaml yaml, DeclaredSettings declared) {
    YamlFields fields = Field.VERIFY.readNested(yaml);
    return new Control(
        fields.optional(Field.VERIFY_SET.key(), declared::parseValues).orElse(Settings.NONE),
        YamlFields.text(fields.required(Field.VERIFY_WORKLOAD.key())),
        fields.optional(Field.VERIFY_FAULTS.key(), YamlFields::text).orElse(""),
        expected(fields.required(Field.VERIFY_EXPECT.key())));
  }

  private static List<Symptom> expected(Yaml yaml) {
    if (yaml instanceof Yaml.Sequence(int _, List<Yaml> kinds) && !kinds.isEmpty()) {
      return kinds.stream().map(kind -> new Symptom(YamlFields.text(kind))).toList();
    }
    if (yaml.equals(new Yaml.Scalar(yaml.line(), "valid"))) {
      return List.of();
    }
    throw yaml.error(
        "expected 'valid', or a list of the violations to cause, such as [stale-read]");
  }

  /// Returns whether the run is expected to pass.
  public boolean isValid() {
    return symptoms.isEmpty();
  }
}
