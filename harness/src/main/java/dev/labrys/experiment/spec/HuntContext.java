package dev.labrys.experiment.spec;

import dev.labrys.checker.result.Violation;
import dev.labrys.record.RunEvents;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// What a run inherits from the hunt that it belongs to: what shrinking may change, and which
/// findings are known.
///
/// @param drawnSettings the keys of the settings that the user has left to a hunt; all others are
///   pinned
/// @param isSizePinned whether the user has chosen the number of nodes
/// @param system the system and its pinned settings, for the [IDs][KnownFinding#id] of findings
public record HuntContext(
    List<String> drawnSettings, boolean isSizePinned, String system, List<KnownFinding> known) {
  /// The value for a single run.
  public static final HuntContext NONE = new HuntContext(List.of(), false, "", List.of());

  public HuntContext {
    drawnSettings = List.copyOf(drawnSettings);
    known = List.copyOf(known);
  }

  /// Returns the first entry that describes a violation of a run; empty if the violation is new.
  public Optional<KnownFinding> match(Violation violation, RunEvents events) {
    return known.stream()
        .filter(entry -> entry.matches(system, violation, Circumstances.of(violation, events)))
        .findFirst();
  }

  /// Returns a copy in which the settings with these keys are pinned too.
  public HuntContext pinning(Set<String> keys) {
    return new HuntContext(
        drawnSettings.stream().filter(key -> !keys.contains(key)).toList(),
        isSizePinned,
        system,
        known);
  }

  /// Returns a copy with only the known findings that pass a test.
  public HuntContext knowing(Predicate<KnownFinding> test) {
    return new HuntContext(
        drawnSettings, isSizePinned, system, known.stream().filter(test).toList());
  }
}
