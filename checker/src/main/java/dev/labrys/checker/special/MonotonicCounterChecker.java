package dev.labrys.checker.special;

import dev.labrys.checker.internal.CertificateVerifier;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Shape;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks linearizability of a counter that never decreases.
///
/// [MonotonicSumSearch] finds an order of the reads, and the changes between them.
///
/// Two reads contradict each other if no choice of the changes that may have come between them
/// explains the difference of their totals.
public final class MonotonicCounterChecker implements SpecializedAlgorithm {
  private static final int MAX_ANCHORS = 32;
  private static final int NONE = -1;
  private static final int[] NO_OPERATIONS = {};

  private final Shape.Sum shape;
  private final Model<?> model;

  public MonotonicCounterChecker(Shape.Sum shape, Model<?> model) {
    this.shape = shape;
    this.model = model;
  }

  @Override
  public String name() {
    return "changes between reads";
  }

  @Override
  public @Nullable SearchAnswer decide(Partition partition, SearchLimits limits) {
    CounterOperations sums = CounterOperations.of(shape, partition, limits);
    if (sums == null || !sums.isNonDecreasing() || sums.readsByReturn().length == 0) {
      return null;
    }
    SearchAnswer simpleViolation = findOutOfBounds(sums);
    if (simpleViolation != null) {
      return simpleViolation;
    }
    return switch (new MonotonicSumSearch(sums, limits).search()) {
      case SumResult.Found found ->
          CertificateVerifier.findError(model, partition, found.order()) == null
              ? new SearchAnswer.Linearizable(found.order())
              : null;
      case SumResult.Stuck stuck -> {
        SearchAnswer violation = findContradiction(partition, sums, stuck.read(), limits);
        yield violation == null && stuck.isCertain()
            ? new SearchAnswer.Contradiction(
                "no order of the updates is consistent with all reads", NO_OPERATIONS)
            : violation;
      }
    };
  }

  /// Finds a read of a rising sum that saw more than was added, or less than an earlier read and
  /// the changes since.
  private static @Nullable SearchAnswer findOutOfBounds(CounterOperations sums) {
    Partition partition = sums.partition();
    int[] byReturn = partition.byReturn();
    long[] minAtCall = new long[partition.size()];
    int called = 0;
    long min = 0;
    long max = 0;
    long returned = 0;
    for (int operation : byReturn) {
      for (;
          called < partition.size() && partition.callAt(called) <= partition.returnAt(operation);
          called++) {
        minAtCall[called] = min;
        max += sums.isChange()[called] ? sums.number()[called] : 0;
      }
      long number = sums.number()[operation];
      if (sums.isChange()[operation]) {
        returned += number;
        min = Math.max(min, Math.max(returned, minAtCall[operation] + number));
      } else if (sums.isRead()[operation]) {
        if (number < minAtCall[operation] || number > max) {
          return SearchAnswer.Contradiction.provedBy(
              "%s is impossible: the total at that time was between %d and %d"
                  .formatted(partition.call(operation), minAtCall[operation], max),
              operation);
        }
        min = Math.max(min, number);
      }
    }
    return null;
  }

  /// Returns whether two reads contradict each other, regardless of the initial total.
  public boolean hasContradictoryReads(Partition partition, SearchLimits limits) {
    CounterOperations sums = CounterOperations.of(shape, partition, limits);
    if (sums == null) {
      return false;
    }
    int[] reads = sums.readsByReturn();
    for (int last = reads.length - 1; last > Math.max(0, reads.length - 5); last--) {
      for (int before = last - 1; before >= Math.max(0, last - MAX_ANCHORS); before--) {
        if (!limits.isReached() && isContradiction(partition, sums, reads[before], reads[last])) {
          return true;
        }
      }
    }
    return false;
  }

  /// Compares the read at which the search failed, and the next few reads, with earlier reads.
  private static SearchAnswer.@Nullable Contradiction findContradiction(
      Partition partition, CounterOperations sums, int stuckRead, SearchLimits limits) {
    int[] reads = sums.readsByReturn();
    int last = 0;
    while (reads[last] != stuckRead) {
      last++;
    }
    for (int at = last; at < Math.min(reads.length, last + 4); at++) {
      for (int before = at - 1; before >= Math.max(-1, at - MAX_ANCHORS); before--) {
        if (limits.isReached()) {
          return null;
        }
        int anchor = before < 0 ? NONE : reads[before];
        if (isContradiction(partition, sums, anchor, reads[at])) {
          return contradiction(sums, anchor, reads[at]);
        }
      }
    }
    return null;
  }

  private static SearchAnswer.Contradiction contradiction(
      CounterOperations sums, int anchor, int read) {
    Partition partition = sums.partition();
    if (anchor == NONE) {
      return new SearchAnswer.Contradiction(
          "no subset of the updates called by then explains %s".formatted(partition.call(read)),
          new int[] {read});
    }
    return SearchAnswer.Contradiction.provedBy(
        "no subset of the intervening updates leads from %s to %s"
            .formatted(partition.call(anchor), partition.call(read)),
        IntStream.rangeClosed(anchor, read)
            .filter(i ->
                i == anchor
                    || i == read
                    || (sums.isChange()[i] && partition.returnAt(i) <= partition.callAt(read)))
            .toArray());
  }

  /// Returns whether no subset of the changes that may have come after `anchor`, or after the
  /// beginning, leads to `read`.
  private static boolean isContradiction(
      Partition partition, CounterOperations sums, int anchor, int read) {
    int anchorCall = anchor == NONE ? NONE : partition.callAt(anchor);
    int anchorReturn = anchor == NONE ? NONE : partition.returnAt(anchor);
    if (anchorReturn > partition.callAt(read)) {
      return false;
    }
    long target = sums.number()[read] - (anchor == NONE ? 0 : sums.number()[anchor]);
    long[] possible = new long[partition.size()];
    int count = 0;
    for (int i = 0; i < partition.size() && partition.callAt(i) < partition.returnAt(read); i++) {
      if (!sums.isChange()[i] || partition.returnAt(i) <= anchorCall) {
        continue;
      }
      if (partition.callAt(i) >= anchorReturn && partition.returnAt(i) <= partition.callAt(read)) {
        target -= sums.number()[i];
      } else {
        possible[count++] = sums.number()[i];
      }
    }
    return !SubsetSums.mayHaveSubsetSum(
        Arrays.copyOf(possible, count), target, sums.isNonDecreasing() ? target : Long.MAX_VALUE);
  }
}
