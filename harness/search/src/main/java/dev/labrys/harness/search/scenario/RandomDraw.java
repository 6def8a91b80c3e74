package dev.labrys.harness.search.scenario;

import dev.labrys.nemesis.fault.Percentage;
import dev.labrys.nemesis.fault.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// Random choices, with times in multiples of an election timeout.
record RandomDraw(RandomGenerator random, long electionNanos) {
  private static final long MILLI = 1_000_000;
  private static final long MAX_SHORT_UNIT = 2_000 * MILLI;

  /// Returns a random element of `choices`. Repeating an element increases its probability.
  <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @SafeVarargs
  final <T extends Enum<T>> T any(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  double any(double... choices) {
    return choices[random.nextInt(choices.length)];
  }

  Percentage percentage(int... choices) {
    return Percentage.of(choices[random.nextInt(choices.length)]);
  }

  boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  double between(double min, double max) {
    return min + (max - min) * random.nextDouble();
  }

  /// Converts a time to nanoseconds, in whole milliseconds. Only zero is rounded to zero.
  long nanos(double elections) {
    return elections == 0
        ? 0
        : Math.max(MILLI, Math.round(elections * electionNanos / MILLI) * MILLI);
  }

  Duration duration(double elections) {
    return Duration.ofNanos(nanos(elections));
  }

  /// Returns a range around a time that is drawn log-uniformly between `min` and `max`.
  TimeRange range(double min, double max) {
    double middle = min * Math.pow(max / min, random.nextDouble());
    return new TimeRange(nanos(middle / 2), nanos(middle * 2));
  }

  /// Like [#range], for a time in which nothing waits for an election. A server with a long timeout
  /// would otherwise get few faults.
  TimeRange shortRange(double min, double max) {
    return new RandomDraw(random, Math.min(electionNanos, MAX_SHORT_UNIT)).range(min, max);
  }

  TimeRange upTo(double elections) {
    return new TimeRange(0, nanos(elections));
  }

  /// Returns the range that contains only the given time.
  TimeRange exactly(double elections) {
    return new TimeRange(nanos(elections), nanos(elections));
  }
}
