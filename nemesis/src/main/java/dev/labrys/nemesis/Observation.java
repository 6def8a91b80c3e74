package dev.labrys.nemesis;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.NodeStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The externally visible state of a cluster at one point in time.
///
/// @param leaderTerm the highest term that has a leader, or -1
/// @param uncommitted the number of uncommitted entries in that leader's log, or -1 if unknown
/// @param snapshots the last index in each node's snapshot, for the nodes that report it
/// @param isSettled whether [Condition.Kind#SETTLED] holds
/// @param operations the number of client operations completed so far
record Observation(
    long leaderTerm,
    long uncommitted,
    SortedMap<NodeId, Long> snapshots,
    boolean isSettled,
    long operations) {

  Observation {
    snapshots = Collections.unmodifiableSortedMap(new TreeMap<>(snapshots));
  }

  /// Returns a copy with the given number of completed operations.
  Observation withOperations(long completed) {
    return new Observation(leaderTerm, uncommitted, snapshots, isSettled, completed);
  }

  /// Combines the statuses of the nodes that responded.
  ///
  /// @param haveAllReplied whether all nodes responded, and owe no other reply
  static Observation of(
      SortedMap<NodeId, NodeStatus> statuses, boolean haveAllReplied, long operations) {
    long term = -1;
    long uncommitted = -1;
    SortedMap<NodeId, Long> snapshots = new TreeMap<>();
    for (Map.Entry<NodeId, NodeStatus> entry : statuses.entrySet()) {
      NodeStatus status = entry.getValue();
      NodeStatus.Log log = status.log();
      if (status.isLeader() && status.term() > term) {
        term = status.term();
        uncommitted = log.isKnown() ? log.last() - log.committed() : -1;
      }
      if (log.isKnown()) {
        snapshots.put(entry.getKey(), log.snapshot());
      }
    }
    return new Observation(
        term,
        uncommitted,
        snapshots,
        haveAllReplied && haveConverged(statuses.values()),
        operations);
  }

  private static boolean haveConverged(Collection<NodeStatus> statuses) {
    return statuses.stream()
        .filter(status -> status.isLeader() && status.log().isKnown())
        .anyMatch(leader ->
            statuses.stream()
                .allMatch(status ->
                    status.term() == leader.term()
                        && status.log().applied() == leader.log().last()));
  }
}
