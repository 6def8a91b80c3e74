package dev.labrys.harness.report;

import java.util.Locale;

/// Formats times and durations in seconds.
public final class Seconds {
  private Seconds() {}

  /// Returns `nanos` rounded to a number of decimals, with its unit: `1.4 s`.
  public static String format(long nanos, int decimals) {
    return String.format(Locale.ROOT, "%." + decimals + "f s", nanos / 1e9);
  }
}
