package dev.labrys.harness.engine.spec;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.systemfile.BugFolder;
import dev.labrys.history.record.RunEvents;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One way in which runs show a known bug; see `docs/findings/folders.md`.
///
/// @param entry describes the violation
/// @param within how long before the onset of the violation the faulty condition must have occurred
/// @param isOnAnyNode whether it may occur on a node that the violation does not name
public record BugSymptom(
    BugFolder bug, KnownFinding entry, Optional<Duration> within, boolean isOnAnyNode) {

  /// Returns the symptoms in the data of a bug.
  public static List<BugSymptom> of(BugFolder bug) {
    try {
      return YamlFields.of(YamlReader.read(bug.data())).items("symptoms", yaml -> parse(yaml, bug));
    } catch (InvalidInputException e) {
      throw InvalidInputException.in(bug.path().resolve("bug.yaml"), e);
    }
  }

  private static BugSymptom parse(Yaml yaml, BugFolder bug) {
    YamlFields fields = YamlFields.of(yaml);
    Map<String, Yaml> entry = new LinkedHashMap<>(fields.fields());
    entry.keySet().removeAll(Set.of("within", "node"));
    return new BugSymptom(
        bug,
        KnownFinding.parse(new Yaml.Mapping(yaml.line(), entry)),
        fields.optional("within", YamlFields::duration),
        fields.optional("node", YamlFields::text).equals(Optional.of("any")));
  }

  public boolean describes(Violation violation, RunEvents events) {
    return new KnownFindings("", List.of(entry)).match(violation, events).isPresent();
  }

  /// Returns the earliest time at which the faulty condition counts as evidence.
  public long earliestNanos(Violation violation) {
    return within.map(time -> violation.onsetNanos() - time.toNanos()).orElse(0L);
  }

  /// Returns whether the faulty condition, on this node and at this time, can explain a violation.
  public boolean admits(String node, long nanos, Violation violation) {
    return nanos >= earliestNanos(violation)
        && nanos <= violation.timeNanos()
        && (isOnAnyNode || violation.nodes().isEmpty() || violation.nodes().contains(node));
  }
}
