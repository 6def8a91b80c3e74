package dev.labrys.hunt;

import dev.labrys.nemesis.Percentage;
import dev.labrys.nemesis.TimeRange;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// Random choices, with times in multiples of an election timeout.
record Draw(RandomGenerator random, long electionNanos) {
  private static final long MILLI = 1_000_000;

  /// Returns a random element of `choices`. Repeating an element increases its probability.
  String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  Percentage any(Percentage... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @SafeVarargs
  final <E extends Enum<E>> E any(E... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /// Returns a random element of `choices`. Repeating an element increases its probability.
  double any(double... choices) {
    return choices[random.nextInt(choices.length)];
  }

  boolean chance(int percent) {
    return percent > 0 && random.nextInt(100) < percent;
  }

  double between(double min, double max) {
    return random.nextDouble(min, max);
  }

  long nanos(double elections) {
    return Math.max(MILLI, Math.round(elections * electionNanos / MILLI) * MILLI);
  }

  /// Returns a range around a time that is drawn log-uniformly between `min` and `max`.
  TimeRange range(double min, double max) {
    double middle = min * Math.pow(max / min, random.nextDouble());
    return new TimeRange(nanos(middle / 2), nanos(middle * 2));
  }

  /// Returns the range that contains only the given time.
  TimeRange exactly(double elections) {
    return new TimeRange(nanos(elections), nanos(elections));
  }

  Duration duration(double elections) {
    return Duration.ofNanos(exactly(elections).minNanos());
  }
}
