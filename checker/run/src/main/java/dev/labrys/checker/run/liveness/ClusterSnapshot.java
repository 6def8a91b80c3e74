package dev.labrys.checker.run.liveness;

import dev.labrys.history.record.NodeStatus;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The statuses of a cluster's nodes at one point in time. Nodes that did not respond are absent.
///
/// @param nanos the time since the start of the run
record ClusterSnapshot(long nanos, SortedMap<String, NodeStatus> nodes) {
  ClusterSnapshot {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
  }

  /// Returns the status that `node` reported.
  Optional<NodeStatus> of(String node) {
    return Optional.ofNullable(nodes.get(node));
  }

  /// Returns the leader with the highest term among the given nodes.
  Optional<Leader> leader(Set<String> among) {
    return nodes.entrySet().stream()
        .filter(entry -> entry.getValue().isLeader() && among.contains(entry.getKey()))
        .map(entry -> new Leader(entry.getKey(), entry.getValue()))
        .max(Comparator.comparingLong(leader -> leader.status().term()));
  }

  /// Returns the highest term among the given nodes, or -1 if none of them responded.
  long term(Set<String> among) {
    return among.stream()
        .flatMap(node -> of(node).stream())
        .mapToLong(NodeStatus::term)
        .max()
        .orElse(-1);
  }

  /// A node that claims to be the leader.
  record Leader(String node, NodeStatus status) {

    /// Returns whether the other leader is the same node in the same term.
    boolean isSame(Leader other) {
      return node.equals(other.node) && status.term() == other.status.term();
    }
  }
}
