package dev.labrys.simulator.jvm.host;

import static jdk.internal.sim.Hook.Kind.CALL;

import java.lang.management.MemoryUsage;
import java.util.List;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import jdk.internal.sim.Hook;
import jdk.internal.sim.Machine;
import jdk.internal.sim.ProcessHooks;

/// Keeps the real JVM from showing through `java.lang.management`.
public final class ManagementHooks {
  private static final String FACTORY = "java.lang.management.ManagementFactory";
  private static final String RUNTIME = "java.lang.management.RuntimeMXBean";

  private ManagementHooks() {}

  @Hook(value = FACTORY, kind = CALL)
  public static MBeanServer getPlatformMBeanServer() {
    return Machine.current().global(MBeanServer.class, MBeanServerFactory::newMBeanServer);
  }

  @Hook(
      value = FACTORY,
      name = {"getGarbageCollectorMXBeans", "getMemoryPoolMXBeans"},
      kind = CALL)
  public static List<?> noBeans() {
    return List.of();
  }

  @Hook(
      value = "java.lang.management.MemoryMXBean",
      name = {"getHeapMemoryUsage", "getNonHeapMemoryUsage"},
      kind = CALL)
  public static MemoryUsage usage(Object bean) {
    long bytes = ProcessHooks.memory(Runtime.getRuntime());
    return new MemoryUsage(bytes, bytes / 2, bytes, bytes);
  }

  @Hook(value = RUNTIME, kind = CALL)
  public static String getName(Object bean) {
    return ProcessHandle.current().pid() + "@n" + Machine.current().host;
  }

  @Hook(value = RUNTIME, kind = CALL)
  public static List<String> getInputArguments(Object bean) {
    return List.of();
  }

  @Hook(value = RUNTIME, kind = CALL)
  public static long getUptime(Object bean) {
    return Machine.current().clock.nowNanos() / 1_000_000;
  }

  @Hook(value = RUNTIME, kind = CALL)
  public static long getStartTime(Object bean) {
    return ProcessHooks.currentTimeMillis() - getUptime(bean);
  }
}
