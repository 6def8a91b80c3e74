package dev.labrys.checker.special;

import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Shape;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The changes and reads of a sum in a partition.
///
/// @param number for each operation, the delta that it adds or the total that it read
// Safe: instances are never compared, and their arrays are never modified.
@SuppressWarnings("ArrayRecordComponent")
record CounterOperations(Partition partition, long[] number, boolean[] isChange, boolean[] isRead) {
  /// Returns the accesses as numbers, or null if one does not fit or the limits are reached.
  static @Nullable CounterOperations of(Shape.Sum shape, Partition partition, SearchLimits limits) {
    int size = partition.size();
    CounterOperations sums =
        new CounterOperations(partition, new long[size], new boolean[size], new boolean[size]);
    for (int i = 0; i < size; i++) {
      if (limits.isReachedAt(i)) {
        return null;
      }
      switch (shape.interpret().apply(partition.call(i))) {
        case Shape.Sum.Change(long delta) -> {
          sums.number[i] = delta;
          sums.isChange[i] = delta != 0;
        }
        case Shape.Sum.Read(long total) -> {
          sums.number[i] = total;
          sums.isRead[i] = true;
        }
        case Shape.Sum.Other other -> {
          return null;
        }
      }
    }
    return sums;
  }

  /// Returns whether no change is negative, and their total fits in a `long`.
  boolean isNonDecreasing() {
    long sum = 0;
    for (int i = 0; i < number.length; i++) {
      long change = isChange[i] ? number[i] : 0;
      sum += change;
      if (change < 0 || sum < 0) {
        return false;
      }
    }
    return true;
  }

  /// Returns whether an operation neither changes nor reads the sum.
  boolean isNoOp(int operation) {
    return !isChange[operation] && !isRead[operation];
  }

  /// Returns the reads in return order.
  int[] readsByReturn() {
    return byReturn(IntStream.range(0, isRead.length).filter(i -> isRead[i]));
  }

  /// Returns operations in return order.
  int[] byReturn(IntStream operations) {
    return operations
        .mapToLong(i -> ((long) partition.returnAt(i) << 32) | i)
        .sorted()
        .mapToInt(key -> (int) key)
        .toArray();
  }

  /// Returns the optional changes in call order.
  int[] optionalChanges() {
    return IntStream.range(0, isChange.length)
        .filter(i -> isChange[i] && !partition.isRequired(i))
        .toArray();
  }
}
