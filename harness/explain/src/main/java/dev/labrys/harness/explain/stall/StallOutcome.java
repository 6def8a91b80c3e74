package dev.labrys.harness.explain.stall;

import static dev.labrys.harness.explain.stall.StallTimeline.committed;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Timed;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// What a cluster did between a stall and the return of its clients.
public sealed interface StallOutcome {

  /// A stable leader of a later term did not commit `entry`, although all nodes were healthy.
  ///
  /// @param idleNanos the time for which the cluster was observed without faults and clients
  /// @param followUpNanos the time from the return of the clients until all nodes had committed the
  ///   entry; empty if they never did
  record Stalled(NodeId leader, long term, long entry, long idleNanos, OptionalLong followUpNanos)
      implements StallOutcome {}

  /// Another node was elected, and committed entries during the stall, without any client.
  ///
  /// @param nanos the time from the end of the stall until all nodes had committed them
  record Committed(NodeId leader, long term, long nanos) implements StallOutcome {}

  /// The stalled node was the leader again, and no node was left behind.
  record SameLeader(NodeId leader) implements StallOutcome {}

  /// The run does not show what a new leader does with a pending entry.
  record Untested(String reason) implements StallOutcome {}

  /// Determines the outcome of a run of [dev.labrys.nemesis.liveness.SleepStall].
  static StallOutcome of(StallTimeline timeline) {
    if (!timeline.isComplete()) {
      return new Untested("not all faults were injected and healed");
    }
    long end = timeline.idleEndNanos();
    Collection<NodeStatus> statuses = timeline.at(end).values();
    if (statuses.size() < timeline.nodes().size()
        || statuses.stream().anyMatch(status -> committed(status) < 0)) {
      return new Untested("not all nodes reported a commit index or an applied index");
    }
    Optional<Map.Entry<NodeId, NodeStatus>> before = timeline.leaderAt(timeline.startNanos());
    Optional<Map.Entry<NodeId, NodeStatus>> after = timeline.leaderAt(end);
    Optional<Long> earlierTerm =
        timeline.leaderAt(timeline.idleMiddleNanos()).map(it -> it.getValue().term());
    if (before.isEmpty()
        || after.isEmpty()
        || !earlierTerm.equals(Optional.of(after.get().getValue().term()))) {
      return new Untested("the cluster had no stable leader");
    }
    return of(timeline, before.get(), after.get().getKey(), after.get().getValue());
  }

  private static StallOutcome of(
      StallTimeline timeline,
      Map.Entry<NodeId, NodeStatus> stalled,
      NodeId leader,
      NodeStatus status) {
    long start = timeline.idleStartNanos();
    long end = timeline.idleEndNanos();
    // An idle leader may append entries of its own, so the latest ones need not be committed yet.
    long entry = timeline.dueIndexAt(timeline.idleMiddleNanos());
    if (status.term() > stalled.getValue().term() && committed(status) < entry) {
      return new Stalled(
          leader, status.term(), entry, end - start, timeToCommit(timeline, entry, end));
    }
    OptionalLong nanos = timeToCommit(timeline, entry, start);
    if (nanos.isEmpty() || start + nanos.getAsLong() > end) {
      return new Untested("a node did not catch up with the leader");
    }
    if (leader.equals(stalled.getKey())) {
      return new SameLeader(leader);
    }
    // Once the stalled node is back, it may forward a command that it had queued.
    NodeStatus unaided = timeline.at(timeline.stallEndNanos()).get(leader);
    boolean hasAdvanced =
        unaided != null
            && unaided.term() > stalled.getValue().term()
            && timeline.polls().stream()
                .filter(poll -> poll.entry().node().equals(leader.name()))
                .flatMap(poll -> poll.entry().status().stream())
                .filter(earlier -> earlier.term() <= stalled.getValue().term())
                .allMatch(earlier -> committed(earlier) < committed(unaided));
    return hasAdvanced
        ? new Committed(
            leader,
            status.term(),
            timeToCommit(timeline, Math.min(entry, timeline.dueIndexAt(start)), start)
                .orElseThrow())
        : new Untested(
            "nothing was committed during the stall, and nothing was seen to be pending"
                + (status.log().last() < 0 ? "; report 'last' in the status to show that" : ""));
  }

  /// Returns the time from `fromNanos` until all nodes had committed `entry`.
  private static OptionalLong timeToCommit(StallTimeline timeline, long entry, long fromNanos) {
    long latest = fromNanos;
    for (NodeId node : timeline.nodes()) {
      OptionalLong first =
          timeline.polls().stream()
              .filter(poll -> poll.entry().node().equals(node.name()))
              .filter(
                  poll -> poll.entry().status().filter(it -> committed(it) >= entry).isPresent())
              .mapToLong(Timed::nanos)
              .findFirst();
      if (first.isEmpty()) {
        return first;
      }
      latest = Math.max(latest, first.getAsLong());
    }
    return OptionalLong.of(latest - fromNanos);
  }
}
