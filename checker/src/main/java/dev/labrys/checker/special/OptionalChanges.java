package dev.labrys.checker.special;

import dev.labrys.checker.internal.Partition;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The optional changes of a non-decreasing sum, grouped by amount. Equal changes are used in call
/// order, so one count per amount identifies the used ones.
final class OptionalChanges {
  private static final int MAX_COMBINED = 3;

  /// With more distinct amounts than this, at most two changes are combined, because trying three
  /// is too slow.
  private static final int MANY_AMOUNTS = 16;

  /// With at least this many unused changes of an amount, one is considered spare.
  private static final int SPARE_THRESHOLD = 4;

  private final Partition partition;
  private final long[] amounts;
  private final int[][] byAmount;

  /// The number of changes of each amount that were called so far.
  private final int[] called;

  OptionalChanges(CounterOperations sums) {
    partition = sums.partition();
    int[] all = sums.optionalChanges();
    amounts = Arrays.stream(all).mapToLong(i -> sums.number()[i]).distinct().sorted().toArray();
    byAmount = new int[amounts.length][];
    for (int i = 0; i < amounts.length; i++) {
      long amount = amounts[i];
      byAmount[i] = Arrays.stream(all).filter(j -> sums.number()[j] == amount).toArray();
    }
    called = new int[amounts.length];
  }

  /// Returns the usage counts for the case that no change is used.
  int[] none() {
    return new int[amounts.length];
  }

  /// Makes the changes called before `time` available.
  void advanceTo(int time) {
    for (int i = 0; i < amounts.length; i++) {
      while (called[i] < byAmount[i].length && partition.callAt(byAmount[i][called[i]]) < time) {
        called[i]++;
      }
    }
  }

  /// Returns whether any optional change has been called so far.
  boolean isAnyCalled() {
    return Arrays.stream(called).anyMatch(count -> count > 0);
  }

  /// Returns whether the usage counts `other` leave a spare change of `amount`: they use fewer than
  /// `used` does, or at least [#SPARE_THRESHOLD] remain.
  boolean hasSpare(int[] used, int[] other, long amount) {
    int at = Arrays.binarySearch(amounts, amount);
    return at >= 0 && (other[at] < used[at] || other[at] + SPARE_THRESHOLD <= called[at]);
  }

  /// Uses the fewest changes that add up to `sum`. Returns the new usage counts, or null if there
  /// is no such combination.
  ///
  /// @param before only changes called before this time are considered
  int @Nullable [] use(int[] used, long sum, int before) {
    int[] updated = used.clone();
    int max = amounts.length > MANY_AMOUNTS ? MAX_COMBINED - 1 : MAX_COMBINED;
    for (int count = 1; count <= max; count++) {
      if (use(updated, 0, sum, count, before)) {
        return updated;
      }
    }
    return null;
  }

  private boolean use(int[] used, int from, long sum, int count, int before) {
    if (count == 1) {
      int at = Arrays.binarySearch(amounts, sum);
      return at >= from && use(used, at, before);
    }
    for (int at = from; at < amounts.length && amounts[at] < sum; at++) {
      if (use(used, at, before)) {
        if (use(used, at, sum - amounts[at], count - 1, before)) {
          return true;
        }
        used[at]--;
      }
    }
    return false;
  }

  private boolean use(int[] used, int at, int before) {
    boolean isAvailable =
        used[at] < called[at] && partition.callAt(byAmount[at][used[at]]) < before;
    used[at] += isAvailable ? 1 : 0;
    return isAvailable;
  }

  /// Returns the changes that `later` uses, and `earlier` does not.
  IntStream between(int[] earlier, int[] later) {
    return IntStream.range(0, amounts.length)
        .flatMap(i -> Arrays.stream(byAmount[i], earlier[i], later[i]));
  }
}
