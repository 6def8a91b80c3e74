package dev.labrys.harness.search.campaign;

import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.RunRecord;

/// The speed of some valid runs. It holds sums, so that the order of adding runs does not matter.
///
/// @param rate the requested rate, which must be the same in nights that are compared
/// @param clients the number of clients, which must be the same too
/// @param recoveredRuns the number of runs in which a recovery from a fault was measured
/// @param recoveryNanos the sum of the slowest recovery of each of those runs
/// @param latencyNanos the sum of each run's median latency
/// @param successes the number of operations that succeeded in `loadNanos`
public record Performance(
    long runs,
    double rate,
    int clients,
    long recoveredRuns,
    long recoveryNanos,
    long latencyNanos,
    long successes,
    long loadNanos) {
  public static final Performance NONE = new Performance(0, 0, 0, 0, 0, 0, 0, 0);

  /// Measures a run. One on an overloaded host is left out, because it says little about the
  /// system.
  static Performance of(Experiment.Load load, RunRecord record, long recoveryNanos) {
    long endNanos = record.events().loadEndNanos();
    long[] latencies =
        record.operations().stream()
            .filter(operation -> operation.isOk() && operation.returnTime() <= endNanos)
            .mapToLong(operation -> operation.returnTime() - operation.callTime())
            .sorted()
            .toArray();
    return latencies.length == 0 || new HostStalls(record.events()).wasOverloaded(0, endNanos)
        ? NONE
        : new Performance(
            1,
            load.rate(),
            load.clients(),
            recoveryNanos > 0 ? 1 : 0,
            recoveryNanos,
            latencies[latencies.length / 2],
            latencies.length,
            endNanos);
  }

  Performance plus(Performance other) {
    return new Performance(
        runs + other.runs,
        Math.max(rate, other.rate),
        Math.max(clients, other.clients),
        recoveredRuns + other.recoveredRuns,
        recoveryNanos + other.recoveryNanos,
        latencyNanos + other.latencyNanos,
        successes + other.successes,
        loadNanos + other.loadNanos);
  }
}
