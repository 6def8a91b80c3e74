package dev.labrys.harness.search.campaign;

import com.sun.management.OperatingSystemMXBean;
import dev.labrys.cluster.host.Await;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

/// Admits further real clusters, one at a time, while the machine has processors to spare.
final class Admission {
  /// A cluster with its clients and proxies can use a whole processor.
  private static final double MIN_IDLE_PROCESSORS = 1.5;

  private final DoubleSupplier idleProcessors;
  private final Duration period;

  /// @param idleProcessors returns the average since its previous call
  /// @param period the time for which the processors must have been idle
  Admission(DoubleSupplier idleProcessors, Duration period) {
    this.idleProcessors = idleProcessors;
    this.period = period;
  }

  static Admission toThisMachine() {
    return new Admission(Admission::measureIdleProcessors, Duration.ofSeconds(2));
  }

  private static double measureIdleProcessors() {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return (1 - system.getCpuLoad()) * system.getAvailableProcessors();
  }

  /// Waits until a period has been idle, or the wait is canceled.
  ///
  /// @param isOutage whether a running cluster has an outage, and so only seems to need no
  ///   processors
  synchronized void await(BooleanSupplier isOutage, BooleanSupplier isCanceled) {
    do {
      // Discard the time before this period.
      double _ = idleProcessors.getAsDouble();
    } while (!Await.untilUninterruptibly(period, isCanceled::getAsBoolean)
        && (idleProcessors.getAsDouble() < MIN_IDLE_PROCESSORS || isOutage.getAsBoolean()));
  }
}
