package dev.labrys.checker.special;

import dev.labrys.checker.internal.Partition;
import java.util.Arrays;
import java.util.stream.IntStream;

/// The changes that may be ordered either before or after the read of a total, in return order.
///
/// Each open change is assigned a bit, so that a set of them fits in a `long`.
final class OpenChanges {
  /// The maximum number of changes that can be open at the same time.
  static final int MAX = Long.SIZE;

  int size;
  final int[] operation = new int[MAX];
  final long[] amount = new long[MAX];
  final int[] callAt = new int[MAX];
  final int[] returnAt = new int[MAX];
  final long[] bit = new long[MAX];

  private final CounterOperations sums;
  private final int[] byCall;
  private final int[] byReturn;
  private int called;
  private int returned;
  private long returnedSum;
  private long freeBits = -1;
  private long carriedOver;

  OpenChanges(CounterOperations sums) {
    this.sums = sums;
    Partition partition = sums.partition();
    byCall =
        IntStream.range(0, partition.size())
            .filter(i -> sums.isChange()[i] && partition.isRequired(i))
            .toArray();
    byReturn = sums.byReturn(Arrays.stream(byCall));
  }

  /// Returns the sum of the changes that definitely came before.
  long returnedSum() {
    return returnedSum;
  }

  /// Advances to the next total. Returns false if too many changes are open.
  ///
  /// @param latestCall changes that returned by this time definitely precede the total
  /// @param earliestReturn changes called at or after this time definitely follow it
  boolean advanceTo(int latestCall, int earliestReturn) {
    Partition partition = sums.partition();
    while (returned < byReturn.length && partition.returnAt(byReturn[returned]) <= latestCall) {
      returnedSum += sums.number()[byReturn[returned++]];
    }
    int closed = 0;
    while (closed < size && returnAt[closed] <= latestCall) {
      freeBits |= bit[closed++];
    }
    shift(closed, 0, size - closed);
    size -= closed;
    carriedOver = ~freeBits;
    while (called < byCall.length && partition.callAt(byCall[called]) < earliestReturn) {
      int change = byCall[called++];
      if (partition.returnAt(change) > latestCall) {
        if (freeBits == 0) {
          return false;
        }
        add(change);
      }
    }
    return true;
  }

  private void shift(int from, int to, int count) {
    System.arraycopy(operation, from, operation, to, count);
    System.arraycopy(amount, from, amount, to, count);
    System.arraycopy(callAt, from, callAt, to, count);
    System.arraycopy(returnAt, from, returnAt, to, count);
    System.arraycopy(bit, from, bit, to, count);
  }

  private void add(int change) {
    int returns = sums.partition().returnAt(change);
    int at = size;
    while (at > 0 && returnAt[at - 1] > returns) {
      at--;
    }
    shift(at, at + 1, size++ - at);
    operation[at] = change;
    amount[at] = sums.number()[change];
    callAt[at] = sums.partition().callAt(change);
    returnAt[at] = returns;
    bit[at] = Long.lowestOneBit(freeBits);
    freeBits &= ~bit[at];
  }

  /// Returns the bits of the changes that were also open at the previous total.
  long carriedOver() {
    return carriedOver;
  }

  /// Returns the number of changes that definitely came before the current total.
  int returned() {
    return returned;
  }

  /// Returns the changes that definitely precede the current total, skipping the first `skip` in
  /// return order, followed by the open changes in `set`.
  IntStream with(long set, int skip) {
    return IntStream.concat(
        Arrays.stream(byReturn, skip, returned),
        IntStream.range(0, size).filter(i -> (set & bit[i]) != 0).map(i -> operation[i]));
  }
}
