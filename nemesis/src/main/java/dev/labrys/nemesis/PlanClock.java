package dev.labrys.nemesis;
import java.util.concurrent.Future;

import dev.labrys.cluster.time.Timeline;
import dev.labrys.nemesis.plan.Plan;
import java.util.function.BooleanSupplier;

/// The time of a plan, which stands still while the plan is held. Except for [#heldNanos], methods
/// run on the timeline's thread.
final class PlanClock {
  private static final long STEP_NANOS = 20_000_000;

  private final Timeline timeline;
  private BooleanSupplier isHeld = () -> false;
  private volatile long heldNanos;

  PlanClock(Timeline timeline) {
    this.timeline = timeline;
  }

  /// Stops the clock whenever a task is due while `condition` holds.
  void holdWhile(BooleanSupplier condition) {
    isHeld = condition;
  }

  /// Stops the clock from now until `end` is done.
  void suspendUntil(Future<?> end) {
    long sinceNanos = timeline.nowNanos();
    timeline.at(
        sinceNanos + STEP_NANOS,
        () -> {
          heldNanos = heldNanos + timeline.nowNanos() - sinceNanos;
          if (!end.isDone()) {
            suspendUntil(end);
          }
        });
  }

  long heldNanos() {
    return heldNanos;
  }

  long nowNanos() {
    return timeline.nowNanos() - heldNanos;
  }

  /// Converts a time of the plan to one of the timeline, assuming that the plan is not held again.
  long toTimeline(long nanos) {
    return nanos > Plan.NEVER - heldNanos ? Plan.NEVER : nanos + heldNanos;
  }

  /// Runs `task` at a time of the plan, and stops the clock there while `mustWait` holds.
  void at(long nanos, BooleanSupplier mustWait, Runnable task) {
    long heldBefore = heldNanos;
    timeline.at(
        toTimeline(nanos),
        () -> {
          if (heldNanos == heldBefore && (isHeld.getAsBoolean() || mustWait.getAsBoolean())) {
            heldNanos = heldBefore + STEP_NANOS;
          }
          if (heldNanos == heldBefore) {
            task.run();
          } else {
            at(nanos, mustWait, task);
          }
        });
  }

  /// Runs `task` at a time of the timeline, or once the plan is no longer [held][#holdWhile].
  void whenReleased(long timelineNanos, Runnable task) {
    timeline.at(
        timelineNanos,
        () -> {
          if (isHeld.getAsBoolean()) {
            whenReleased(timeline.nowNanos() + STEP_NANOS, task);
          } else {
            task.run();
          }
        });
  }
}
