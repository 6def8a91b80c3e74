package dev.labrys.history.record;

import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/// An entry, with its time in nanoseconds since the start of the run.
public record Timed<E extends Entry>(long nanos, E entry) {
  /// Formats a time or a duration as check results show it, such as `1.25 s`.
  public static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
  }

  /// Returns the items of a list in chronological order whose time is at least `nanos`.
  public static <T> List<T> since(List<T> items, ToLongFunction<T> time, long nanos) {
    int low = 0;
    int high = items.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (time.applyAsLong(items.get(middle)) < nanos) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return items.subList(low, items.size());
  }
}
