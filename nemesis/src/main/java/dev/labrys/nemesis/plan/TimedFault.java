package dev.labrys.nemesis.plan;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.nemesis.fault.Fault;
import java.util.List;
import java.util.Optional;

/// A step of a plan that injects and heals a fault at fixed times since the start of the run.
///
/// @param endNanos the time of healing, or [Plan#NEVER]
public record TimedFault(long startNanos, long endNanos, Fault fault) {
  public TimedFault {
    if (startNanos < 0 || endNanos <= startNanos) {
      throw new InvalidInputException(
          "invalid interval %s: a fault must start at 0s or later, and end after it starts"
              .formatted(interval(startNanos, endNanos)));
    }
  }

  /// Returns a fault that a run has started, with its times since `originNanos`.
  static TimedFault of(RecordedFault recorded, long originNanos) {
    long start = Math.max(0, recorded.startNanos() - originNanos);
    long end =
        recorded.healingNanos() == RecordedFault.NEVER
            ? Plan.NEVER
            : Math.max(recorded.healingNanos() - originNanos, start + 1);
    return new TimedFault(start, end, Fault.of(recorded));
  }

  /// Returns the inverse of [#step], or empty if the step has another form.
  static Optional<TimedFault> of(Plan.Step step) {
    return step.task() instanceof Plan.Task.Inject(Fault fault, Plan.Length.EndingAt(long end), _)
        ? Optional.of(new TimedFault(step.atNanos(), end, fault))
        : Optional.empty();
  }

  Plan.Step step() {
    return Plan.Step.of(new Plan.Task.Inject(fault, new Plan.Length.EndingAt(endNanos), List.of()))
        .at(startNanos);
  }

  /// Returns this fault as a line of a schedule.
  @Override
  public String toString() {
    return interval(startNanos, endNanos) + " " + fault;
  }

  private static String interval(long start, long end) {
    return Durations.format(start) + ".." + (end == Plan.NEVER ? "" : Durations.format(end));
  }
}
