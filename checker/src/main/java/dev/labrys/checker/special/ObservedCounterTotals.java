package dev.labrys.checker.special;

import dev.labrys.checker.internal.Partition;
import java.util.Arrays;
import java.util.stream.IntStream;

/// The distinct totals read from a non-decreasing sum, in ascending order, with time bounds for
/// each.
///
/// Reads of the same total are grouped, since no change can come between them.
final class ObservedCounterTotals {
  private final int[] reads;

  /// The index of the first read of each total, followed by the number of reads.
  private final int[] starts;

  private final long[] totals;
  private final int[] latestCalls;
  private final int[] earliestReturns;

  ObservedCounterTotals(CounterOperations sums) {
    Partition partition = sums.partition();
    reads =
        IntStream.of(sums.readsByReturn())
            .boxed()
            .sorted((one, other) -> Long.compare(sums.number()[one], sums.number()[other]))
            .mapToInt(Integer::intValue)
            .toArray();
    totals = Arrays.stream(reads).mapToLong(i -> sums.number()[i]).distinct().toArray();
    starts = new int[totals.length + 1];
    latestCalls = new int[totals.length];
    earliestReturns = new int[totals.length];
    int read = 0;
    int latest = 0;
    for (int i = 0; i < totals.length; i++) {
      starts[i] = read;
      while (read < reads.length && sums.number()[reads[read]] == totals[i]) {
        latest = Math.max(latest, partition.callAt(reads[read++]));
      }
      latestCalls[i] = latest;
    }
    starts[totals.length] = reads.length;
    int earliest = Integer.MAX_VALUE;
    for (int i = totals.length - 1; i >= 0; i--) {
      while (read > starts[i]) {
        earliest = Math.min(earliest, partition.returnAt(reads[--read]));
      }
      earliestReturns[i] = earliest;
    }
  }

  int count() {
    return totals.length;
  }

  long total(int index) {
    return totals[index];
  }

  /// Returns the reads of a total.
  int[] reads(int index) {
    return Arrays.copyOfRange(reads, starts[index], starts[index + 1]);
  }

  /// Returns the latest call of a read of this total or a smaller one: changes that returned by
  /// then are part of it.
  int latestCall(int index) {
    return latestCalls[index];
  }

  /// Returns the earliest return of a read of this total or a greater one: changes that were called
  /// later are not part of it.
  int earliestReturn(int index) {
    return earliestReturns[index];
  }
}
