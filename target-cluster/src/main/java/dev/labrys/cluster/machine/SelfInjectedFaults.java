package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Faults that nodes inject into themselves on request. A node accepts requests only while it is
/// running, and loses these faults when it exits.
final class SelfInjectedFaults {
  private static final Duration MAX_STALL = Duration.ofMinutes(60);

  private final Program program;
  private final RunningNodes nodes;
  private final Map<NodeId, NodeConditions> desired = new ConcurrentHashMap<>();
  private final Map<NodeId, NodeConditions> applied = new ConcurrentHashMap<>();

  SelfInjectedFaults(Program program, RunningNodes nodes) {
    this.program = program;
    this.nodes = nodes;
  }

  /// Sets the desired conditions of a node, which [#apply] sends to it.
  void setDesired(NodeId node, NodeConditions conditions) {
    desired.put(node, conditions);
  }

  /// Records that a node was restarted and has no faults.
  void onRestarted(NodeId node) {
    applied.remove(node);
  }

  private static boolean diskDiffers(NodeConditions target, NodeConditions current) {
    return target.disk() != current.disk() || target.syncDelayNanos() != current.syncDelayNanos();
  }

  /// Sends all pending changes to a running node.
  void apply(NodeId node) throws IOException {
    NodeConditions target = desired.getOrDefault(node, NodeConditions.DEFAULT);
    NodeConditions current = applied.getOrDefault(node, NodeConditions.DEFAULT);
    boolean areStalled = target.timers().areStalled();
    if (areStalled != current.timers().areStalled()) {
      program
          .as(Program.SelfInjection.class)
          .stallTimers(nodes.ports(node), areStalled ? MAX_STALL : Duration.ZERO);
    }
    long drift = target.timers().driftMillionths();
    if (drift != current.timers().driftMillionths()) {
      program.as(Program.SelfInjection.class).driftTimers(nodes.ports(node), drift);
    }
    if (diskDiffers(target, current)) {
      program
          .as(Program.SelfInjection.class)
          .setDiskFault(
              nodes.ports(node), target.disk(), Duration.ofNanos(target.syncDelayNanos()));
    }
    applied.put(node, target);
  }
}
