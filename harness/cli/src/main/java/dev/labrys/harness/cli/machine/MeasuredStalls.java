package dev.labrys.harness.cli.machine;

import dev.labrys.harness.engine.host.HostReport;
import dev.labrys.harness.engine.host.HostStall;
import dev.labrys.harness.engine.host.StallCause;
import dev.labrys.harness.report.Seconds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Formats the output of `labrys doctor --stalls`.
final class MeasuredStalls {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final long STALL_THRESHOLD_NANOS = 100_000_000;

  private MeasuredStalls() {}

  static String text(HostReport report) {
    List<String> lines = new ArrayList<>();
    lines.add("measured for " + Seconds.format(report.toNanos() - report.fromNanos(), 1));
    causes(report, lines);
    lines.add(report.verdict(STALL_THRESHOLD_NANOS));
    report.blindSpots().forEach(blind -> lines.add("not measurable on this machine: " + blind));
    return String.join("\n", lines) + "\n";
  }

  private static void causes(HostReport report, List<String> lines) {
    for (StallCause cause : StallCause.values()) {
      List<HostStall> stalls =
          report.stalls().stream().filter(stall -> stall.cause() == cause).toList();
      if (!stalls.isEmpty()) {
        lines.add(
            String.format(
                Locale.ROOT,
                "%,6d sleeps were late by 2 ms or more (max %.1f ms): %s",
                stalls.size(),
                stalls.stream().mapToLong(HostStall::nanos).max().orElse(0) / NANOS_PER_MILLI,
                cause.meaning()));
      }
    }
  }
}
