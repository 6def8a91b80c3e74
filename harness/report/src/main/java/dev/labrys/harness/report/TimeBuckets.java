package dev.labrys.harness.report;

import dev.labrys.history.Operation;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Divides a run into equal time buckets whose length is a round number.
///
/// @param nanos the length of each bucket
/// @param count the number of buckets
record TimeBuckets(long nanos, int count) {
  /// The maximum number of buckets. Bucket lengths follow the sequence 1, 2, 5, 10, and so on.
  private static final int MAX = 400;

  private static final int[] MANTISSAS = {1, 2, 5};

  static TimeBuckets of(TimeAxis clock) {
    for (long power = 1; ; power *= 10) {
      for (int mantissa : MANTISSAS) {
        long length = power * mantissa;
        if (clock.endNanos() / length < MAX) {
          return new TimeBuckets(length, (int) (clock.endNanos() / length) + 1);
        }
      }
    }
  }

  private int indexOf(long nanos) {
    return (int) Math.clamp(nanos / this.nanos, 0L, count - 1L);
  }

  /// Returns the number of operations that completed in each bucket, by [OutcomeCode]. Operations
  /// that never completed are counted in the last bucket.
  int[][] completionCounts(List<Operation> operations) {
    int[][] completionCounts = new int[3][count];
    for (Operation operation : operations) {
      completionCounts[OutcomeCode.of(operation.outcome())][indexOf(operation.returnTime())]++;
    }
    return completionCounts;
  }

  /// Returns the latency percentiles of successful operations, bucketed by invocation time. Empty
  /// buckets have the value -1.
  List<long[]> percentiles(List<Operation> operations, List<Integer> perMille) {
    List<LongStream.Builder> latencies = Stream.generate(LongStream::builder).limit(count).toList();
    for (Operation operation : operations) {
      if (operation.isOk()) {
        latencies
            .get(indexOf(operation.callTime()))
            .add(operation.returnTime() - operation.callTime());
      }
    }
    List<long[]> lines = Stream.generate(() -> new long[count]).limit(perMille.size()).toList();
    for (int bucket = 0; bucket < count; bucket++) {
      long[] sorted = latencies.get(bucket).build().sorted().toArray();
      for (int line = 0; line < lines.size(); line++) {
        lines.get(line)[bucket] =
            sorted.length == 0 ? -1 : Latencies.percentile(sorted, perMille.get(line));
      }
    }
    return lines;
  }
}
