package dev.labrys.checker.run.liveness;

import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.HashMap;
import java.util.Map;

/// Decides how long the load must continue after the faults, so that the record decides [Liveness].
///
/// Healing and restarts can be slow on a busy machine. If the load ended at a fixed time, clients
/// might never observe the recovery. Nothing here is a verdict. Thread-safe.
public final class QuietPeriod {
  private static final long UNSET = -1;

  /// The number of writes that show that the cluster is available again.
  private static final int MIN_QUIET_WRITES = 5;

  /// The number of successes that each model needs before the load may end early.
  private static final int MIN_SUCCESSES = 20;

  private final RunEvents events;
  private final Replication replication;
  private final Map<String, Integer> successesByModel = new HashMap<>();
  private final long plannedNanos;
  private final long minNanos;
  private final long boundNanos;
  private long startNanos = UNSET;
  private long lastChange = UNSET;
  private long lastSuccess = UNSET;
  private int quietWrites;
  private boolean hasReads;
  private boolean hasQuietRead;

  /// @param plannedNanos the time at which the load is planned to end
  /// @param minNanos the minimum length of the quiet period
  public QuietPeriod(RunEvents events, long plannedNanos, long minNanos) {
    this.events = events;
    this.replication = new Replication(events);
    this.plannedNanos = plannedNanos;
    this.minNanos = minNanos;
    this.boundNanos = events.setup().recoveryNanos();
  }

  /// Consumes the next entry of the run.
  public synchronized void accept(Timed<?> timed) {
    replication.accept(timed);
    if (timed.entry().equals(new Entry.PhaseStarted(Entry.Phase.QUIET))) {
      startNanos = timed.nanos();
    }
  }

  /// Consumes the completion of an operation.
  public synchronized void completed(
      long nanos, String model, String function, Value input, Outcome outcome) {
    successesByModel.merge(model, outcome instanceof Outcome.Ok ? 1 : 0, Integer::sum);
    if (outcome instanceof Outcome.Ok(Value output)) {
      lastSuccess = Math.max(lastSuccess, nanos);
      if (OperationEffects.isRead(function)) {
        hasReads = true;
        hasQuietRead |= hasStarted();
      }
      if (OperationEffects.isWrite(function, input)
          && OperationEffects.isChange(function, output)) {
        lastChange = Math.max(lastChange, nanos);
        quietWrites += hasStarted() ? 1 : 0;
      }
    }
  }

  public synchronized boolean hasStarted() {
    return startNanos != UNSET;
  }

  /// Returns whether writes and reads succeed again, enough operations have succeeded for a
  /// verdict, and all nodes have caught up.
  ///
  /// @param polledNanos a time since which every node has been polled
  public synchronized boolean hasRecovered(long polledNanos) {
    return quietWrites >= MIN_QUIET_WRITES
        && (hasQuietRead || !hasReads)
        && successesByModel.values().stream().allMatch(count -> count >= MIN_SUCCESSES)
        && replication.hasConverged(polledNanos);
  }

  /// Returns the current estimate of the end of the load. An outage in progress extends it past the
  /// recovery bound, because an outage that follows the first success may still be permanent.
  public synchronized long endNanos() {
    long servedUntil = servedUntilNanos();
    long earliest = Math.max(plannedNanos, startNanos + minNanos);
    return servedUntil > startNanos && earliest - servedUntil < Availability.OUTAGE_NANOS
        ? earliest
        : Math.max(earliest, servedUntil + boundNanos + boundNanos / 5);
  }

  /// Returns whether the cluster has not recovered by `nanos`, but host stalls would excuse that.
  /// If the load ended then, no liveness bug could be reported on a busy machine.
  public synchronized boolean isUndecided(long nanos) {
    HostStalls stalls = new HostStalls(events);
    if (stalls.isEmpty()) {
      return false;
    }
    if (nanos - servedUntilNanos() > boundNanos) {
      return !stalls.hadEnoughTime(servedUntilNanos(), nanos);
    }
    return replication.isRequired()
        && switch (replication.verdict().orElse(null)) {
          case LivenessVerdict.Undecided _ -> true;
          case LivenessVerdict.Violated why ->
              why.isReplicationFailure() && !stalls.hadEnoughTime(startNanos, nanos);
          case null, default -> false;
        };
  }

  /// Returns the time of the last successful write, or the start of the quiet period if later.
  private long servedUntilNanos() {
    return Math.max(startNanos, lastChange == UNSET ? lastSuccess : lastChange);
  }
}
