package dev.labrys.history;

/// An interval of time, in nanoseconds since the start of a history.
@PublicApi
public record Interval(long fromNanos, long toNanos) {
  public Interval {
    if (toNanos < fromNanos) {
      throw new IllegalArgumentException(
          "interval ends at %d ns, before its start at %d ns".formatted(toNanos, fromNanos));
    }
  }

  /// Returns the length.
  public long nanos() {
    return toNanos - fromNanos;
  }
}
