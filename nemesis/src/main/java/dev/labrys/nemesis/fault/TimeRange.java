package dev.labrys.nemesis.fault;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import java.util.random.RandomGenerator;

/// An inclusive range of durations to draw from, such as `1s..3s` or just `2s`.
public record TimeRange(long minNanos, long maxNanos) {
  public static final TimeRange NONE = new TimeRange(0, 0);

  /// The maximum duration of a fault or a quiet period.
  public static final long MAX_NANOS = 10_000L * 3_600_000_000_000L;

  public TimeRange {
    if (minNanos < 0 || maxNanos < minNanos || maxNanos > MAX_NANOS) {
      throw new InvalidInputException(
          "expected a duration or a range such as 1s..3s, from 0s to %s, not %s..%s"
              .formatted(
                  Durations.format(MAX_NANOS),
                  Durations.format(minNanos),
                  Durations.format(maxNanos)));
    }
  }

  public static TimeRange parse(String text) {
    int dots = text.indexOf("..");
    long min = Durations.parse(dots < 0 ? text : text.substring(0, dots));
    return new TimeRange(min, dots < 0 ? min : Durations.parse(text.substring(dots + 2)));
  }

  /// Parses a single non-negative duration.
  public static long parseLength(String text) {
    TimeRange exact = parse(text);
    if (exact.minNanos != exact.maxNanos) {
      throw new InvalidInputException("expected a single duration, not \"%s\"".formatted(text));
    }
    return exact.minNanos;
  }

  /// Parses a range that does not contain zero.
  public static TimeRange parsePositive(String text) {
    TimeRange range = parse(text);
    if (range.minNanos == 0) {
      throw new InvalidInputException("expected a positive duration, not \"%s\"".formatted(text));
    }
    return range;
  }

  public TimeRange times(long factor) {
    return new TimeRange(factor * minNanos, factor * maxNanos);
  }

  /// Draws a duration. A single-valued range consumes no random number.
  public long draw(RandomGenerator random) {
    return minNanos == maxNanos ? minNanos : random.nextLong(minNanos, maxNanos + 1);
  }

  @Override
  public String toString() {
    return minNanos == maxNanos
        ? Durations.format(minNanos)
        : Durations.format(minNanos) + ".." + Durations.format(maxNanos);
  }
}
