package dev.labrys.cluster.machine;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeLimits;
import dev.labrys.cluster.NodeLimits.Descriptors;
import dev.labrys.cluster.NodeState;
import dev.labrys.cluster.Timeline;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// The desired and actual resource limits of a cluster's nodes.
///
/// Limits apply only once a node is ready: starved of CPU or memory during startup, it could not
/// recover from other faults.
final class NodeLimitManager implements Closeable {

  /// Setting a memory limit is retried because the usage of a busy node changes after it is
  /// measured.
  private static final int MAX_ATTEMPTS = 20;

  private static final int MAX_SCANS = 10;

  private final RunningNodes nodes;
  private final boolean usesControlGroups;
  private final ControlGroups groups = new ControlGroups();
  private final Map<NodeId, NodeLimits> desired = new ConcurrentHashMap<>();
  private final Map<NodeId, NodeLimits> applied = new ConcurrentHashMap<>();

  /// Nodes whose limits may differ from the desired ones.
  private final Set<NodeId> dirtyNodes = ConcurrentHashMap.newKeySet();

  /// The number of OOM kills that were already reported or that predate the limit.
  private final Map<NodeId, Long> oomKillCounts = new ConcurrentHashMap<>();

  /// The original descriptor limits of processes, by PID.
  private final Map<NodeId, Map<Long, String>> originalLimits = new ConcurrentHashMap<>();

  /// @param usesControlGroups whether nodes without a limiter of their own get a cgroup
  NodeLimitManager(RunningNodes nodes, boolean usesControlGroups) {
    this.nodes = nodes;
    this.usesControlGroups = usesControlGroups;
  }

  private Optional<Limiter> findLimiter(NodeId node) {
    return nodes.limiter(node).or(() -> groups.find(node));
  }

  private Limiter limiter(NodeId node) {
    return findLimiter(node)
        .orElseThrow(() -> new IllegalStateException(node + " was started without a group"));
  }

  /// Prepares a node to start without limits.
  Launch prepare(NodeId node, Launch launch) throws IOException {
    originalLimits.remove(node);
    if (isLimited(node)) {
      limitCpu(node, NodeLimits.UNLIMITED);
      limitMemory(node, NodeLimits.UNLIMITED);
      applied.remove(node);
      dirtyNodes.remove(node);
    }
    boolean needsGroup = usesControlGroups && nodes.limiter(node).isEmpty();
    return needsGroup ? groups.prepare(node, launch) : launch;
  }

  private boolean isLimited(NodeId node) {
    return dirtyNodes.contains(node) || !applied(node).equals(NodeLimits.NONE);
  }

  private NodeLimits applied(NodeId node) {
    return applied.getOrDefault(node, NodeLimits.NONE);
  }

  /// Sets the desired limits of a node, which [#apply] applies.
  void setDesired(NodeId node, NodeLimits limits) {
    desired.put(node, limits);
  }

  /// Returns whether a node cannot open any more files and sockets.
  boolean areDescriptorsExhausted(NodeId node) {
    return applied(node).descriptors() == Descriptors.EXHAUSTED;
  }

  /// Returns whether the OOM killer has terminated a process of the node since the last call.
  boolean wasOomKilled(NodeId node) throws IOException {
    if (applied(node).memoryHeadroomBytes() == NodeLimits.UNLIMITED) {
      return false;
    }
    long previousKillCount = oomKillCounts.getOrDefault(node, 0L);
    long killCount = limiter(node).memoryKills();
    oomKillCounts.put(node, killCount);
    return killCount > previousKillCount;
  }

  /// Lifts the CPU and descriptor limits of a node until they are [applied][#apply] again, so that
  /// it can respond to requests.
  void lift(NodeId node) throws IOException {
    NodeLimits current = applied(node);
    if (current.cpuMillionths() != NodeLimits.UNLIMITED) {
      limitCpu(node, NodeLimits.UNLIMITED);
    }
    if (current.descriptors() != Descriptors.DEFAULT) {
      limitDescriptors(node, Descriptors.DEFAULT);
    }
    applied.put(
        node,
        new NodeLimits(NodeLimits.UNLIMITED, current.memoryHeadroomBytes(), Descriptors.DEFAULT));
  }

  /// Applies the desired limits to a running or paused node.
  void apply(NodeId node) throws IOException {
    NodeLimits target = desired.getOrDefault(node, NodeLimits.NONE);
    NodeLimits current = applied(node);
    boolean isUncertain = dirtyNodes.contains(node);
    if ((!isUncertain && target.equals(current)) || nodes.state(node) == NodeState.STOPPED) {
      return;
    }
    dirtyNodes.add(node);
    if (isUncertain || target.cpuMillionths() != current.cpuMillionths()) {
      limitCpu(node, target.cpuMillionths());
    }
    if (isUncertain || target.memoryHeadroomBytes() != current.memoryHeadroomBytes()) {
      limitMemory(node, target.memoryHeadroomBytes());
    }
    if (isUncertain || target.descriptors() != current.descriptors()) {
      limitDescriptors(node, target.descriptors());
    }
    applied.put(node, target);
    dirtyNodes.remove(node);
  }

  private void limitCpu(NodeId node, long millionths) throws IOException {
    if (millionths != NodeLimits.UNLIMITED || findLimiter(node).isPresent()) {
      limiter(node).limitCpu(millionths);
    }
  }

  private void limitMemory(NodeId node, long headroomBytes) throws IOException {
    if (headroomBytes == NodeLimits.UNLIMITED) {
      if (findLimiter(node).isPresent()) {
        limiter(node).limitMemory(NodeLimits.UNLIMITED);
      }
      return;
    }
    long kills = limiter(node).memoryKills();
    oomKillCounts.put(node, kills);
    for (int attempt = 1; true; attempt++) {
      try {
        limiter(node).limitMemory(limiter(node).memoryInUse() + headroomBytes);
        return;
      } catch (IOException e) {
        // An update can fail because the new limit has already killed the node.
        if (limiter(node).memoryKills() > kills) {
          return;
        }
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /// Sets the limits of all processes. Processes started meanwhile inherit the limit of their
  /// parent.
  private void limitDescriptors(NodeId node, Descriptors desired) throws IOException {
    Map<Long, String> limitsByPid =
        originalLimits.computeIfAbsent(node, _ -> new ConcurrentHashMap<>());
    switch (desired) {
      case EXHAUSTED -> {
        boolean foundNewProcess = true;
        for (int scans = 0; foundNewProcess && scans < MAX_SCANS; scans++) {
          foundNewProcess = false;
          for (ProcessHandle process : nodes.processes(node)) {
            foundNewProcess |= !limitsByPid.containsKey(process.pid());
            ignoringExit(node, process, () -> exhaust(process, limitsByPid));
          }
        }
      }
      case DEFAULT -> {
        if (!limitsByPid.isEmpty()) {
          String first = new TreeMap<>(limitsByPid).firstEntry().getValue();
          for (ProcessHandle process : nodes.processes(node)) {
            ignoringExit(
                node,
                process,
                () -> DescriptorLimit.set(process, limitsByPid.getOrDefault(process.pid(), first)));
          }
        }
        originalLimits.remove(node);
      }
    }
  }

  private static void exhaust(ProcessHandle process, Map<Long, String> originals)
      throws IOException {
    if (!originals.containsKey(process.pid())) {
      originals.put(process.pid(), DescriptorLimit.of(process));
    }
    DescriptorLimit.exhaust(process);
  }

  /// Runs an action on a process, ignoring the failure if the process has exited in the meantime.
  private void ignoringExit(NodeId node, ProcessHandle process, Timeline.Work action)
      throws IOException {
    try {
      action.perform();
    } catch (IOException e) {
      if (nodes.processes(node).contains(process)) {
        throw e;
      }
    }
  }

  @Override
  public void close() throws IOException {
    groups.close();
  }
}
