package dev.labrys.harness.engine.host;

/// A period in which a runnable thread did not run.
///
/// @param startNanos the beginning, on the clock of [System#nanoTime]
/// @param nanos the duration
public record HostStall(long startNanos, long nanos, StallCause cause) {

  /// Returns whether the stall overlaps the given period.
  public boolean overlaps(long fromNanos, long toNanos) {
    return startNanos - toNanos < 0 && fromNanos - (startNanos + nanos) < 0;
  }
}
