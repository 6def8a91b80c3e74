package dev.labrys.simulator;

import java.util.random.RandomGenerator;

/// Random choices that depend only on the random bits, not on the version of the JDK.
public final class Randoms {
  private Randoms() {}

  /// Returns a number from 0 to `bound`, exclusive.
  public static long below(RandomGenerator random, long bound) {
    return Math.unsignedMultiplyHigh(random.nextLong(), bound);
  }

  /// Returns an index below `bound`.
  public static int index(RandomGenerator random, int bound) {
    return (int) below(random, bound);
  }

  /// Returns a number from `min` to `max`, inclusive.
  public static long between(RandomGenerator random, long min, long max) {
    return min + below(random, max - min + 1);
  }
}
