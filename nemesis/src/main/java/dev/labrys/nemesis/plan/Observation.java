package dev.labrys.nemesis.plan;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.NodeStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The externally visible state of a cluster at one point in time.
///
/// @param leaders the nodes that claim to lead
/// @param leaderTerm the highest term that has a leader, or -1
/// @param uncommitted the number of uncommitted entries in that leader's log, or -1 if unknown
/// @param snapshots the last index in each node's snapshot, for the nodes that report it
/// @param isSettled whether [Condition.Kind#SETTLED] holds
/// @param operations the number of client operations completed so far
public record Observation(
    Set<NodeId> leaders,
    long leaderTerm,
    long uncommitted,
    SortedMap<NodeId, Long> snapshots,
    boolean isSettled,
    long operations) {

  public Observation {
    snapshots = Collections.unmodifiableSortedMap(new TreeMap<>(snapshots));
  }

  /// Returns whether a leader has been elected since `before`.
  boolean hasElectedSince(Observation before) {
    return leaderTerm == NodeStatus.NO_TERM
        ? !before.leaders.containsAll(leaders)
        : leaderTerm > before.leaderTerm;
  }

  /// Returns a copy with the given number of completed operations.
  public Observation withOperations(long completed) {
    return new Observation(leaders, leaderTerm, uncommitted, snapshots, isSettled, completed);
  }

  /// Combines the statuses of the nodes that responded.
  ///
  /// @param haveAllReplied whether all nodes responded, and owe no other reply
  public static Observation of(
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
        statuses.keySet().stream()
            .filter(node -> Objects.requireNonNull(statuses.get(node)).isLeader())
            .collect(Collectors.toUnmodifiableSet()),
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
