package dev.labrys.harness.search.campaign;

import dev.labrys.checker.result.CheckResult;
import java.util.Comparator;
import java.util.Optional;

/// The runs that were neither valid nor invalid for one reason.
///
/// @param isExcused whether a measurement of the host can explain them, or their repetition was
///   valid
/// @param cause their common [cause][dev.labrys.checker.result.CheckResult#cause]
/// @param reason the full reason of the first of them
/// @param directory the name of a saved example
public record UndecidedRuns(
    RunCategory outcome,
    boolean isExcused,
    String cause,
    String reason,
    long runs,
    RunId firstRun,
    Optional<String> directory) {
  static final Comparator<UndecidedRuns> ORDER =
      Comparator.comparingLong(UndecidedRuns::runs)
          .reversed()
          .thenComparing(UndecidedRuns::firstRun, RunId.ORDER);

  /// Identifies a reason.
  record Key(RunCategory outcome, boolean isExcused, String cause) {}

  Key key() {
    return new Key(outcome, isExcused, cause);
  }

  /// Returns whether a single such run prevents a pass. A history on which the checker gives up may
  /// well be an invalid one.
  public boolean preventsPass() {
    return outcome == RunCategory.UNKNOWN || (outcome == RunCategory.INCONCLUSIVE && !isExcused);
  }

  public UndecidedRuns savedAs(Optional<String> name) {
    return new UndecidedRuns(outcome, isExcused, cause, reason, runs, firstRun, name);
  }

  UndecidedRuns excused() {
    return new UndecidedRuns(outcome, true, cause, reason, runs, firstRun, directory);
  }

  UndecidedRuns plus(UndecidedRuns other) {
    return RunId.ORDER.compare(firstRun, other.firstRun) > 0
        ? other.plus(this)
        : new UndecidedRuns(
            outcome,
            isExcused,
            cause,
            reason,
            runs + other.runs,
            firstRun,
            directory.or(other::directory));
  }

  public String describe() {
    return runs == 1
        ? firstRun + ": " + reason
        : "%s were %s, such as %s: %s"
            .formatted(CheckResult.count(runs, "run"), outcome.label(), firstRun, reason);
  }
}
