package dev.labrys.nemesis;

import dev.labrys.cluster.time.Timeline;
import dev.labrys.nemesis.plan.Plan;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/// The time of a plan, which stands still while the plan is held. Except for [#heldNanos], methods
/// run on the timeline's thread.
final class PlanClock {
  private static final long STEP_NANOS = 20_000_000;

  private final Timeline timeline;
  private BooleanSupplier isHeld = () -> false;
  private Future<?> start = CompletableFuture.completedFuture(true);
  private volatile long heldNanos;

  PlanClock(Timeline timeline) {
    this.timeline = timeline;
  }

  /// Stops the clock whenever a task is due while `condition` holds.
  void holdWhile(BooleanSupplier condition) {
    isHeld = condition;
  }

  /// Keeps the clock at 0 until `end` is done. The tasks of that time run nevertheless.
  void startAfter(Future<?> end) {
    start = end;
    heldNanos = Math.max(heldNanos, timeline.nowNanos());
    if (!end.isDone()) {
      timeline.at(timeline.nowNanos() + STEP_NANOS, () -> startAfter(end));
    }
  }

  long heldNanos() {
    return heldNanos;
  }

  long nowNanos() {
    return start.isDone() ? timeline.nowNanos() - heldNanos : 0;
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
          boolean isEarly = nanos > 0 && !start.isDone();
          if (heldNanos == heldBefore
              && (isEarly || isHeld.getAsBoolean() || mustWait.getAsBoolean())) {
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
