package dev.labrys.harness.engine.audit;

import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Limits the retries of one audit step. The budget is the maximum time without progress, and is
/// extended if the host stalls.
final class RetryBudget {

  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long MAX_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long MAX_EXTENSION_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final RunEvents events;
  private final Timeline timeline;
  private final Audit.Clock clock;
  private final BooleanSupplier isOver;
  private final long nanos;
  private final long fromNanos;
  private volatile long progressNanos;

  /// @param isOver whether the step must end regardless
  /// @param nanos the maximum time without progress; 0 for a single attempt
  RetryBudget(
      RunEvents events, Timeline timeline, Audit.Clock clock, BooleanSupplier isOver, long nanos) {
    this.events = events;
    this.timeline = timeline;
    this.clock = clock;
    this.isOver = isOver;
    this.nanos = nanos;
    this.fromNanos = timeline.nowNanos();
    this.progressNanos = fromNanos;
  }

  /// Returns a new budget with `condition` as an additional stop condition.
  RetryBudget until(BooleanSupplier condition) {
    return new RetryBudget(
        events, timeline, clock, () -> isOver() || condition.getAsBoolean(), nanos);
  }

  /// Notes that the step has made progress. Any thread may call this method.
  void renew() {
    progressNanos = timeline.nowNanos();
  }

  long nowNanos() {
    return timeline.nowNanos();
  }

  /// Returns whether the step should give up after an attempt that began at `attemptNanos` has
  /// failed.
  boolean isExhaustedAt(long attemptNanos) {
    long overdueNanos = attemptNanos - progressNanos - nanos;
    return nanos == 0
        || isOver()
        || overdueNanos > MAX_EXTENSION_NANOS
        || (overdueNanos > 0 && new HostStalls(events).leaveBound(progressNanos, attemptNanos));
  }

  private boolean isOver() {
    return isOver.getAsBoolean();
  }

  /// Waits for the next attempt, and returns false if there should be none.
  boolean awaitRetry() throws InterruptedException {
    if (isExhaustedAt(nowNanos())) {
      return false;
    }
    clock.advance(backoffNanos());
    return true;
  }

  long backoffNanos() {
    return Math.clamp((nowNanos() - progressNanos) / 2, STEP_NANOS, MAX_BACKOFF_NANOS);
  }

  /// Waits for `work`, and propagates its exception.
  void await(CompletableFuture<Void> work, Runnable stop) throws InterruptedException {
    while (!work.isDone()) {
      if (isOver()) {
        stop.run();
      }
      clock.advance(STEP_NANOS);
    }
    work.join();
  }

  Entry.Audited toEntry(AuditStep step, String node, int succeeded, int failed, String error) {
    return new Entry.Audited(
        step, node, fromNanos, progressNanos, succeeded, failed, failed == 0 ? "" : error);
  }
}
