package dev.labrys.history.record;

import java.util.Locale;

/// An entry, with its time in nanoseconds since the start of the run.
public record Timed<E extends Entry>(long nanos, E entry) {
  /// Formats a time or a duration as check results show it, such as `1.25 s`.
  public static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
  }
}
