package dev.labrys.synthetic;

/// Scales randomized tests to the tier of tests that is running.
public final class Tier {
  private static final int FIRST_TIER_DIVISOR = 5;

  private Tier() {}

  /// Returns the number of random cases to run: `full` in the night tier, and otherwise a fifth of
  /// it.
  public static int cases(int full) {
    return Boolean.getBoolean("test.full") ? full : Math.ceilDiv(full, FIRST_TIER_DIVISOR);
  }
}
