package dev.labrys.harness.search.campaign;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.DoubleSupplier;

/// Decides how many real clusters run at once. The number begins at one for every two processors,
/// and changes by at most one after each run.
///
/// Only whole runs show what a cluster needs. While it starts or has no leader, it is nearly idle.
final class Admission {
  /// A cluster with its clients and proxies can use a whole processor.
  private static final double IDLE_TO_GROW = 1.5;

  /// Peaks of the load stall a machine that has fewer idle processors on average.
  private static final double IDLE_TO_STAY = 1;

  private final int maxClusters;
  private final DoubleSupplier idleProcessors;
  private volatile int clusters;

  /// @param idleProcessors returns the average since its previous call
  Admission(int maxClusters, int processors, DoubleSupplier idleProcessors) {
    this.maxClusters = maxClusters;
    this.idleProcessors = idleProcessors;
    this.clusters = Math.clamp(processors / 2, 1, maxClusters);
    // Discard the time before the first run.
    double _ = idleProcessors.getAsDouble();
  }

  static Admission toThisMachine(int maxClusters) {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    int processors = system.getAvailableProcessors();
    return new Admission(maxClusters, processors, () -> (1 - system.getCpuLoad()) * processors);
  }

  int clusters() {
    return clusters;
  }

  synchronized void runFinished() {
    double idle = idleProcessors.getAsDouble();
    int change = idle >= IDLE_TO_GROW ? 1 : idle < IDLE_TO_STAY ? -1 : 0;
    clusters = Math.clamp(clusters + change, 1, maxClusters);
  }
}
