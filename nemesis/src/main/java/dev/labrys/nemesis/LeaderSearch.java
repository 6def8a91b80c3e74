package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds the leader of a cluster. For systems that do not report their status, a random node stands
/// in for the leader.
final class LeaderSearch {
  private final Cluster cluster;
  private final GroupTargets groups;
  private final Supplier<NodeId> random;

  /// Whether any node has ever reported its status.
  private volatile boolean hasSeenStatus;

  private @Nullable NodeId assumed;

  /// @param random draws a node
  LeaderSearch(Cluster cluster, GroupTargets groups, Supplier<NodeId> random) {
    this.groups = groups;
    this.cluster = cluster;
    this.random = random;
  }

  boolean hasSeenStatus() {
    return hasSeenStatus;
  }

  /// Returns the node that claims to be the leader, and finds those of all groups. This method is
  /// thread-safe.
  Optional<NodeId> find() {
    groups.refresh();
    hasSeenStatus =
        hasSeenStatus
            || cluster.nodes().stream().anyMatch(node -> cluster.status(node).isPresent());
    return cluster.leader();
  }

  /// Returns the node to use for a fault that targets the leader.
  ///
  /// @param found the result of [#find]
  /// @param isQuiet whether no fault is in force; otherwise the assumed leader is kept, so that
  ///   overlapping faults affect the same node
  Optional<NodeId> choose(Optional<NodeId> found, boolean isQuiet) {
    if (hasSeenStatus) {
      return found;
    }
    if (assumed == null || isQuiet) {
      assumed = random.get();
    }
    return Optional.of(assumed);
  }
}
