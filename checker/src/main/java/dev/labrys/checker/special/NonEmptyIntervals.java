package dev.labrys.checker.special;

import java.util.Arrays;

/// The intervals in which a container definitely held some element: from the return of its
/// insertion to the call of its removal. A container of distinct elements can be empty only outside
/// these intervals.
final class NonEmptyIntervals {
  private final long[] from;
  private final long[] to;
  private int size;

  /// Computes the intervals of all elements.
  NonEmptyIntervals(QueueElementOperations elements) {
    this(elements, true);
  }

  /// @param includeUnremoved whether to include elements with no known removal
  NonEmptyIntervals(QueueElementOperations elements, boolean includeUnremoved) {
    long[] intervals = new long[elements.size()];
    int count = 0;
    for (int element = 0; element < elements.size(); element++) {
      if (elements.isPresent(element)
          && (includeUnremoved || elements.remover[element] != QueueElementOperations.NONE)
          && elements.insertReturn(element) < elements.removeCall(element)) {
        intervals[count++] =
            ((long) elements.insertReturn(element) << 32) | elements.removeCall(element);
      }
    }
    Arrays.sort(intervals, 0, count);
    from = new long[count];
    to = new long[count];
    for (int i = 0; i < count; i++) {
      long start = Placement.at((int) (intervals[i] >>> 32));
      long end = Placement.at((int) intervals[i]);
      if (size > 0 && start <= to[size - 1]) {
        to[size - 1] = Math.max(to[size - 1], end);
      } else {
        from[size] = start;
        to[size] = end;
        size++;
      }
    }
  }

  /// Returns the first time after `time` at which the container may be empty.
  long firstFreeAfter(long time) {
    int at = Arrays.binarySearch(from, 0, size, time + 1);
    int interval = at >= 0 ? at : -at - 2;
    return interval >= 0 && time + 1 <= to[interval] ? to[interval] + 1 : time + 1;
  }
}
