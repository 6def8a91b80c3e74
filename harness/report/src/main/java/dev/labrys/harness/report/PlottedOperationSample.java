package dev.labrys.harness.report;

import dev.labrys.history.Operation;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/// The operations of one function that a page plots as points, downsampled to what a browser can
/// handle. The fastest and slowest operations of each outcome and time slice are always kept, so
/// outliers are never lost. The rest are sampled evenly.
///
/// @param operations the sampled operations, in invocation order
/// @param total the number of operations before sampling
record PlottedOperationSample(List<Operation> operations, int total) {
  private static final int OUTCOMES = 3;

  PlottedOperationSample {
    operations = List.copyOf(operations);
  }

  /// Returns a sample of at most `limit` operations.
  ///
  /// @param all all operations, in invocation order
  static PlottedOperationSample of(List<Operation> all, int limit, TimeAxis clock) {
    if (all.size() <= limit) {
      return new PlottedOperationSample(all, all.size());
    }
    BitSet kept = extremes(all, Math.max(1, limit / (4 * OUTCOMES)), clock);
    int budget = limit - kept.cardinality();
    int others = all.size() - kept.cardinality();
    int visited = 0;
    for (int i = kept.nextClearBit(0); i < all.size(); i = kept.nextClearBit(i + 1)) {
      // Picks `budget` of the remaining operations at even intervals.
      if ((long) visited * budget / others != (long) (visited + 1) * budget / others) {
        kept.set(i);
      }
      visited++;
    }
    return new PlottedOperationSample(kept.stream().mapToObj(all::get).toList(), all.size());
  }

  private static BitSet extremes(List<Operation> all, int slices, TimeAxis clock) {
    Comparator<Integer> byLatency = Comparator.comparingLong(i -> clock.latency(all.get(i)));
    Map<Integer, Integer> fastest = new HashMap<>();
    Map<Integer, Integer> slowest = new HashMap<>();
    for (int i = 0; i < all.size(); i++) {
      Operation operation = all.get(i);
      int cell =
          clock.slice(operation.callTime(), slices) * OUTCOMES
              + OutcomeCode.of(operation.outcome());
      fastest.merge(cell, i, BinaryOperator.minBy(byLatency));
      slowest.merge(cell, i, BinaryOperator.maxBy(byLatency));
    }
    BitSet kept = new BitSet(all.size());
    fastest.values().forEach(kept::set);
    slowest.values().forEach(kept::set);
    return kept;
  }
}
