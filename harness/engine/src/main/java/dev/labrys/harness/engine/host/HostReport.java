package dev.labrys.harness.engine.host;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The measurements of a [StallWatch] over a period.
///
/// @param fromNanos the beginning, on the clock of [System#nanoTime]
/// @param toNanos the end
/// @param longestDelayNanos the longest wake-up delay
/// @param stalls the sleeps that were late by 2 ms or more, in order; only the longest of them if
///   there were too many
/// @param blindSpots descriptions of the causes that cannot be detected on this machine
public record HostReport(
    long fromNanos,
    long toNanos,
    long longestDelayNanos,
    List<HostStall> stalls,
    List<String> blindSpots) {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MILLI = 1e6;

  public HostReport {
    stalls = List.copyOf(stalls);
    blindSpots = List.copyOf(blindSpots);
  }

  /// Returns the longest stall.
  public Optional<HostStall> worst() {
    return stalls.stream()
        .filter(stall -> stall.overlaps(fromNanos, toNanos))
        .max(Comparator.comparingLong(HostStall::nanos));
  }

  /// Summarizes whether the host stalled. Times are relative to the start of the measurement.
  public String verdict(long limitNanos) {
    Optional<HostStall> worst = worst();
    double longest = Math.max(longestDelayNanos, worst.map(HostStall::nanos).orElse(0L));
    if (worst.filter(stall -> stall.nanos() >= limitNanos).isEmpty()) {
      return String.format(
          Locale.ROOT,
          "the host did not stall significantly: longest stall %.1f ms",
          longest / NANOS_PER_MILLI);
    }
    HostStall stall = worst.get();
    return String.format(
        Locale.ROOT,
        "the host stalled for %.0f ms, from %.3f s to %.3f s (%s)",
        stall.nanos() / NANOS_PER_MILLI,
        (stall.startNanos() - fromNanos) / NANOS_PER_SECOND,
        (stall.startNanos() + stall.nanos() - fromNanos) / NANOS_PER_SECOND,
        stall.cause().meaning());
  }
}
