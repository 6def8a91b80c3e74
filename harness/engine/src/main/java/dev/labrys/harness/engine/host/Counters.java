package dev.labrys.harness.engine.host;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// System counters that may explain a stall. Unavailable counters are 0.
///
/// @param gcNanos the time taken by the garbage collector of this JVM
/// @param stolenNanos the CPU steal time, summed over all processors
/// @param throttledNanos the time for which the cgroup was throttled
/// @param waitedNanos the time in which some thread waited for a processor
record Counters(long gcNanos, long stolenNanos, long throttledNanos, long waitedNanos) {
  private static final Path STAT = Path.of("/proc/stat");
  private static final Path PRESSURE = Path.of("/proc/pressure/cpu");
  private static final Path CGROUP = Path.of("/sys/fs/cgroup/cpu.stat");
  private static final Path CGROUP_1 = Path.of("/sys/fs/cgroup/cpu/cpu.stat");
  private static final Pattern STOLEN = Pattern.compile("^cpu +(?:\\d+ ){7}(\\d+)");
  private static final Pattern WAITED = Pattern.compile("some .*total=(\\d+)");
  private static final Pattern THROTTLED = Pattern.compile("throttled_usec (\\d+)");
  private static final Pattern THROTTLED_1 = Pattern.compile("throttled_time (\\d+)");
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long NANOS_PER_MICRO = 1_000;

  /// The unit of `/proc/stat` (USER_HZ), which is 10 ms on Linux.
  private static final long TICK = 10 * NANOS_PER_MILLI;

  /// Reads the current values.
  static Counters read() {
    long gc = 0;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      gc += Math.max(0, collector.getCollectionTime());
    }
    long throttled = number(CGROUP, THROTTLED) * NANOS_PER_MICRO;
    return new Counters(
        gc * NANOS_PER_MILLI,
        number(STAT, STOLEN) * TICK,
        throttled > 0 ? throttled : number(CGROUP_1, THROTTLED_1),
        number(PRESSURE, WAITED) * NANOS_PER_MICRO);
  }

  private static long number(Path file, Pattern pattern) {
    try {
      Matcher matcher = pattern.matcher(Files.readString(file));
      return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
    } catch (IOException | NumberFormatException e) {
      return 0;
    }
  }

  /// Describes the causes that cannot be detected on this machine.
  static List<String> blindSpots() {
    List<String> causes = new ArrayList<>();
    if (!Files.isReadable(STAT)) {
      causes.add("CPU steal time: cannot read " + STAT);
    }
    if (!Files.isReadable(CGROUP) && !Files.isReadable(CGROUP_1)) {
      causes.add("throttling: cannot read " + CGROUP);
    }
    if (!Files.isReadable(PRESSURE)) {
      causes.add("pressure: cannot read " + PRESSURE);
    }
    return List.copyOf(causes);
  }

  /// Returns the cause that accounts for at least half of a stall that has just ended, given the
  /// counters `before` it.
  StallCause explain(Counters before, long stallNanos) {
    long half = stallNanos / 2;
    if (gcNanos - before.gcNanos >= half) {
      return StallCause.GARBAGE_COLLECTION;
    }
    if (throttledNanos - before.throttledNanos >= half) {
      return StallCause.THROTTLED;
    }
    if (stolenNanos - before.stolenNanos >= half) {
      return StallCause.STOLEN;
    }
    return waitedNanos - before.waitedNanos >= half ? StallCause.PRESSURE : StallCause.UNKNOWN;
  }
}
