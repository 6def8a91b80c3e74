package dev.labrys.history.record;

import dev.labrys.history.Operation;
import java.util.stream.Stream;

/// A fault of a run, with the time of each of its phases; [#NEVER] if it was not reached.
///
/// @param id the number of the fault in the run
/// @param reason why the fault failed or was missed; otherwise empty
public record RecordedFault(
    long id,
    FaultDescription fault,
    long startNanos,
    long activeNanos,
    long healingNanos,
    long healedNanos,
    Outcome outcome,
    String reason) {
  /// The time of something that has not happened.
  public static final long NEVER = Operation.NEVER_TIME;

  /// What has become of a fault.
  public enum Outcome {
    ACTIVE,
    HEALED,
    /// The fault had no target, was refused, or was healed before it was fully active.
    MISSED,
    /// Injecting or healing the fault failed, at least in part.
    FAILED
  }

  static RecordedFault starting(long id, FaultDescription fault, long nanos) {
    return new RecordedFault(id, fault, nanos, NEVER, NEVER, NEVER, Outcome.ACTIVE, "");
  }

  /// Returns this fault after it has reached `phase`.
  RecordedFault after(long nanos, FaultPhase phase, String detail) {
    return new RecordedFault(
        id,
        fault,
        startNanos,
        phase == FaultPhase.IN_FORCE ? nanos : activeNanos,
        phase == FaultPhase.HEALING ? Math.min(healingNanos, nanos) : healingNanos,
        phase == FaultPhase.HEALED ? nanos : healedNanos,
        switch (phase) {
          case BEGINS, IN_FORCE, HEALING -> outcome;
          case HEALED -> outcome == Outcome.ACTIVE ? Outcome.HEALED : outcome;
          case MISSED -> Outcome.MISSED;
          case FAILED -> Outcome.FAILED;
        },
        phase == FaultPhase.MISSED || phase == FaultPhase.FAILED ? detail : reason);
  }

  /// Returns whether this fault has any of `effects`.
  public boolean has(FaultEffect... effects) {
    return Stream.of(effects).anyMatch(fault.effects()::contains);
  }

  public boolean isMissed() {
    return outcome == Outcome.MISSED;
  }

  public boolean isFailed() {
    return outcome == Outcome.FAILED;
  }

  /// Returns whether injection started. A fault that was healed before it was fully active counts
  /// as missed, but may still have had an effect.
  public boolean wasStarted() {
    return !isMissed() || healedNanos != NEVER;
  }

  /// Returns whether this fault was started, and is not a request or a command that has failed.
  public boolean wasInjected() {
    return wasStarted()
        && !(isMissed() && has(FaultEffect.INSTANTANEOUS, FaultEffect.RUNS_COMMAND));
  }

  public boolean targets(String node) {
    return fault.nodes().contains(node);
  }

  /// Returns whether this fault may have been in force at some time in an interval.
  public boolean overlaps(long fromNanos, long toNanos) {
    return wasStarted() && startNanos <= toNanos && healedNanos >= fromNanos;
  }
}
