package dev.labrys.checker.run.excuse;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The violations after which a run can continue, and the checks that are then no longer sound.
///
/// Any other violation leaves the nodes in a state from which everything may follow.
public enum ContinuationPastViolation {
  /// Raft tolerates a node that stops, so safety still holds. But a majority may now be down.
  CRASH(Violation.NO_CRASH, "liveness"),
  /// A stale read changes no state, but it is part of the history.
  STALE_READ(Violation.LINEARIZABLE_READS, "linearizability");

  private final String property;
  private final String suspended;

  ContinuationPastViolation(String property, String suspended) {
    this.property = property;
    this.suspended = suspended;
  }

  /// Returns how a run continues after a violation of `property`, if that suspends a check.
  public static Optional<ContinuationPastViolation> after(String property) {
    return Stream.of(values()).filter(each -> each.property.equals(property)).findFirst();
  }

  /// Returns whether a violation of `property` affects no other check, so that runs always
  /// continue.
  public static boolean isUnconditional(String property) {
    return property.equals(Violation.READ_QUORUM);
  }

  /// Returns whether invariants can still be checked after a violation of `property`.
  public static boolean isPossible(String property) {
    return isUnconditional(property) || after(property).isPresent();
  }

  /// Replaces the violations that may follow from one that the run has continued past by a note on
  /// what was suspended.
  public static List<CheckResult> suspend(List<CheckResult> results, RunEvents events) {
    List<CheckResult> remaining = new ArrayList<>(results);
    Set<ContinuationPastViolation> seen = EnumSet.noneOf(ContinuationPastViolation.class);
    for (Timed<Entry.Continued> continued : events.all(Entry.Continued.class)) {
      after(continued.entry().property())
          .filter(seen::add)
          .ifPresent(continuation -> continuation.suspendFrom(continued.nanos(), remaining));
    }
    return remaining;
  }

  private void suspendFrom(long nanos, List<CheckResult> results) {
    results.removeIf(result ->
        result
            .violation()
            .filter(later -> later.timeNanos() >= nanos && mayCause(later.kind()))
            .isPresent());
    results.add(
        new CheckResult.StatusOnly(
            "suspended",
            Status.INCONCLUSIVE,
            "the run continued past a known violation of %s at %s, after which %s was not checked"
                .formatted(property, Timed.seconds(nanos), suspended)));
  }

  private boolean mayCause(Violation.Kind kind) {
    return switch (this) {
      case CRASH -> kind.isLiveness();
      case STALE_READ ->
          kind == Violation.Kind.STALE_READ
              || kind == Violation.Kind.LOST_WRITE
              || kind == Violation.Kind.GUARANTEE
              || kind == Violation.Kind.INCONSISTENT_HISTORY;
    };
  }

  /// Returns the name of what is no longer checked.
  public String suspended() {
    return suspended;
  }
}
