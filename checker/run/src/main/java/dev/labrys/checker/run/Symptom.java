package dev.labrys.checker.run;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.raft.Invariant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The name by which files and options refer to a kind of violation, such as `stale-read` or
/// `election-safety`. Unlike a title, it does not change when a report is reworded.
public record Symptom(String name) {
  public Symptom {
    name = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
  }

  /// Returns the symptom of a violation. An adapter's invariant and a workload's rule have their
  /// own names.
  public static Symptom of(Violation violation) {
    return violation.hasOwnName()
        ? Invariant.titled(violation.property())
            .map(Symptom::of)
            .orElseGet(() -> new Symptom(violation.property()))
        : of(violation.kind());
  }

  private static Symptom of(Enum<?> constant) {
    return new Symptom(constant.name());
  }

  /// Returns the symptoms that Labrys itself detects.
  public static List<Symptom> builtIn() {
    return Stream.concat(
            Stream.of(Violation.Kind.values())
                .filter(
                    kind -> kind != Violation.Kind.INVARIANT && kind != Violation.Kind.GUARANTEE)
                .map(Symptom::of),
            Stream.of(Invariant.values()).map(Symptom::of))
        .toList();
  }

  /// Returns whether a violation shows this symptom. A read is stale whether a client or the events
  /// of its node reveal it.
  public boolean isShownBy(Violation violation) {
    Symptom shown = of(violation);
    return equals(shown)
        || (equals(of(Violation.Kind.STALE_READ))
            && shown.equals(of(Invariant.LINEARIZABLE_READS)));
  }

  @Override
  public String toString() {
    return name;
  }
}
