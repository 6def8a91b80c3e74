package jdk.internal.sim;

/// Hides the load of the real machine, even from programs that read it by reflection.
public final class MetricHooks {
  private static final String SYSTEM = "com.sun.management.internal.OperatingSystemImpl";
  private static final String THREADS = "sun.management.ThreadImpl";
  private static final long PLENTY = 1L << 30;

  private MetricHooks() {}

  @Hook(
      value = {SYSTEM, "sun.management.BaseOperatingSystemImpl"},
      name = {"getCpuLoad", "getProcessCpuLoad", "getSystemLoadAverage"})
  public static double load(Object bean) {
    return 0;
  }

  @Hook(
      value = SYSTEM,
      name = {
        "getTotalMemorySize",
        "getFreeMemorySize",
        "getTotalSwapSpaceSize",
        "getFreeSwapSpaceSize",
        "getMaxFileDescriptorCount"
      })
  public static long available(Object bean) {
    return PLENTY;
  }

  @Hook(
      value = {SYSTEM, THREADS},
      name = {
        "getCommittedVirtualMemorySize",
        "getOpenFileDescriptorCount",
        "getProcessCpuTime",
        "getCurrentThreadCpuTime",
        "getCurrentThreadUserTime"
      })
  public static long used(Object bean) {
    return 0;
  }

  @Hook(
      value = THREADS,
      name = {"getThreadCount", "getPeakThreadCount"})
  public static int threads(Object bean) {
    return Machine.current().scheduler.tasks.size();
  }
}
