package dev.labrys.experiment;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Reply;
import dev.labrys.experiment.judge.AvailabilityAnalysis;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.record.OperationEffects;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Decides when the load ends: after the planned quiet period, and only once any outage has ended
/// or exceeded the recovery timeout.
///
/// Healing and restarts can be slow on a busy machine. If the load ended at a fixed time, clients
/// might never observe the recovery. Thread-safe.
final class LoadDeadline {
  private static final long UNSET = -1;
  private static final long SHORT_QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The number of writes that show that the cluster is available again.
  private static final int MIN_QUIET_WRITES = 5;

  /// The number of successes that each model needs before the load may end early.
  private static final int MIN_SUCCESSES = 40;

  private final Map<String, Integer> successesByModel = new HashMap<>();
  private final long plannedNanos;
  private final long quietNanos;
  private final long timeoutNanos;
  private long quietStartNanos = UNSET;
  private long lastChange = UNSET;
  private long lastSuccess = UNSET;
  private int quietWrites;

  LoadDeadline(Experiment experiment) {
    this(experiment, experiment.load().time().toNanos(), FaultPlan.quietNanos(experiment));
  }

  private LoadDeadline(Experiment experiment, long plannedNanos, long quietNanos) {
    long recovery = experiment.nemesis().recovery().toNanos();
    this.plannedNanos = plannedNanos;
    this.quietNanos = quietNanos;
    this.timeoutNanos = recovery + recovery / 5;
  }

  /// Returns an instance that ends the load shortly after the cluster has recovered.
  static LoadDeadline withShortQuietPeriod(Experiment experiment) {
    return new LoadDeadline(experiment, 0, SHORT_QUIET_NANOS);
  }

  /// Marks the time at which all faults were healed.
  synchronized void startQuietPeriod(long nanos) {
    quietStartNanos = nanos;
  }

  synchronized long quietStartNanos() {
    return quietStartNanos;
  }

  synchronized void completed(Action action, long nanos, Reply reply) {
    successesByModel.merge(
        action.model(), reply.outcome() instanceof Outcome.Ok ? 1 : 0, Integer::sum);
    if (reply.outcome() instanceof Outcome.Ok(Value output)) {
      lastSuccess = Math.max(lastSuccess, nanos);
      if (OperationEffects.isWrite(action.function(), action.input())
          && OperationEffects.isChange(action.function(), output)) {
        lastChange = Math.max(lastChange, nanos);
        if (quietStartNanos != UNSET) {
          quietWrites++;
        }
      }
    }
  }

  /// Returns whether writes succeed again, and enough operations have succeeded for a verdict.
  synchronized boolean hasServedEnough() {
    return quietWrites >= MIN_QUIET_WRITES
        && successesByModel.values().stream().allMatch(count -> count >= MIN_SUCCESSES);
  }

  /// Returns the end time if the cluster is available.
  synchronized long earliestNanos() {
    return Math.max(plannedNanos, quietStartNanos + quietNanos);
  }

  /// Returns the time of the last successful write, or the start of the quiet period if later.
  synchronized long servedUntilNanos() {
    return Math.max(quietStartNanos, lastChange == UNSET ? lastSuccess : lastChange);
  }

  /// Returns the current estimate of the end time. An outage in progress extends it, because an
  /// outage that follows the first success may still be permanent.
  synchronized long latestNanos() {
    long servedUntil = servedUntilNanos();
    long earliest = earliestNanos();
    return servedUntil > quietStartNanos
            && earliest - servedUntil < AvailabilityAnalysis.OUTAGE_NANOS
        ? earliest
        : Math.max(earliest, servedUntil + timeoutNanos);
  }
}
