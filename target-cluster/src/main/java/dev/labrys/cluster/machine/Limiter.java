package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeLimits;
import java.io.IOException;

/// Limits the resources of one node: its cgroup, or its container.
public interface Limiter {

  /// The period of CPU quotas.
  long PERIOD_MICROS = 100_000;

  /// Returns the CPU time per period for a share in millionths of one core; -1 if it is unlimited.
  static long quotaMicros(long millionths) {
    return millionths == NodeLimits.UNLIMITED ? -1 : millionths * PERIOD_MICROS / 1_000_000;
  }

  /// Limits CPU time, in millionths of one core; [NodeLimits#UNLIMITED] removes the limit.
  void limitCpu(long millionths) throws IOException;

  /// Returns the memory in use in bytes, excluding inactive page cache.
  long memoryInUse() throws IOException;

  /// Limits the memory to `bytes` and disables swap, which would slow the node down instead of
  /// getting it killed. [NodeLimits#UNLIMITED] removes the limit.
  void limitMemory(long bytes) throws IOException;

  /// Returns how many processes the OOM killer has terminated. The count may be reset when the node
  /// restarts.
  long memoryKills() throws IOException;
}
