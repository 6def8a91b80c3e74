package dev.labrys.nemesis.toxiproxy.toxic;

import java.util.random.RandomGenerator;

/// The faults to apply to messages. Probabilities are in parts per million.
///
/// @param drop the probability that a message is dropped
/// @param duplicate the probability that it arrives twice
/// @param reorder the probability that it is held until later messages have overtaken it
/// @param minMillis the minimum delay
/// @param maxMillis the maximum delay
record MessageRule(long drop, long duplicate, long reorder, long minMillis, long maxMillis) {
  private static final long MILLION = 1_000_000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /// About 35 years, which still fits in a `long` of nanoseconds.
  private static final long MAX_MILLIS = 1L << 40;

  MessageRule {
    minMillis = Math.clamp(minMillis, 0, MAX_MILLIS);
    maxMillis = Math.clamp(maxMillis, minMillis, MAX_MILLIS);
  }

  MessageRule(Attributes attributes) {
    this(
        attributes.value("drop"),
        attributes.value("duplicate"),
        attributes.value("reorder"),
        attributes.value("delay"),
        attributes.value("delay_max"));
  }

  static boolean sample(long ppm, RandomGenerator random) {
    return ppm > 0 && random.nextLong(MILLION) < ppm;
  }

  /// Returns a random delay for one message, in nanoseconds.
  long delayNanos(RandomGenerator random) {
    return minMillis == maxMillis
        ? minMillis * NANOS_PER_MILLI
        : random.nextLong(minMillis * NANOS_PER_MILLI, maxMillis * NANOS_PER_MILLI + 1);
  }
}
