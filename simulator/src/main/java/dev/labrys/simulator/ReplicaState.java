package dev.labrys.simulator;

import dev.labrys.history.record.NodeStatus;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The state of a node, derived from the events that it has reported since it started.
///
/// @param state null until the node has reported it
/// @param members null until the node has reported them
/// @param durable the index of the last entry that it has reported as durable
public record ReplicaState(
    Event.@Nullable State state,
    Event.@Nullable Members members,
    Log log,
    long applied,
    long durable) {
  /// The state of a node that has reported nothing.
  public static final ReplicaState INITIAL =
      new ReplicaState(null, null, new Log(0, 0, new Segment(0, 0, null)), 0, 0);

  /// The terms of a log. Successive versions share their common prefix.
  public record Log(long snapshotIndex, long lastIndex, Segment lastSegment) {
    /// Returns the term of an entry, compacted or not; 0 if it is not known.
    public long termAt(long index) {
      return index > lastIndex ? 0 : lastSegment.containing(index).term();
    }

    /// Returns the length of the prefix that this log shares with `other`.
    public long commonPrefix(Log other) {
      long index = Math.min(lastIndex, other.lastIndex);
      while (index > Math.max(snapshotIndex, other.snapshotIndex)
          && termAt(index) != other.termAt(index)) {
        index--;
      }
      return index;
    }

    /// Returns whether this log and `other` have different entries at the same index.
    boolean conflictsWith(Log other) {
      long index = Math.min(lastIndex, other.lastIndex);
      return index > Math.max(snapshotIndex, other.snapshotIndex)
          && termAt(index) != other.termAt(index);
    }

    /// Returns whether a node with the log `other` would refuse its vote (§5.4.1).
    boolean isBehind(Log other) {
      return lastSegment.term == other.lastSegment.term
          ? lastIndex < other.lastIndex
          : lastSegment.term < other.lastSegment.term;
    }

    private Log append(long index, long term) {
      Segment previous = lastSegment.containing(index - 1);
      return new Log(
          snapshotIndex,
          index,
          previous.term() == term ? previous : new Segment(index, term, previous));
    }

    private Log truncate(long index) {
      return index > lastIndex
          ? this
          : new Log(snapshotIndex, index - 1, lastSegment.containing(index - 1));
    }

    private Log compact(long index, long term) {
      return index <= lastIndex && termAt(index) == term
          ? new Log(index, lastIndex, lastSegment)
          : new Log(index, index, new Segment(index, term, INITIAL.log.lastSegment));
    }
  }

  /// Consecutive entries of one term.
  public record Segment(long firstIndex, long term, @Nullable Segment previous) {
    private Segment containing(long index) {
      Segment segment = this;
      while (index < segment.firstIndex && segment.previous != null) {
        segment = segment.previous;
      }
      return segment;
    }
  }

  /// Returns the state after `event`.
  public ReplicaState after(Event event) {
    return switch (event) {
      case Event.State next -> new ReplicaState(next, members, log, applied, durable);
      case Event.Members next -> new ReplicaState(state, next, log, applied, durable);
      case Event.Entry(long index, long term, _) -> with(log.append(index, term), index - 1);
      case Event.Truncate(long index) -> with(log.truncate(index), index - 1);
      case Event.Snapshot(long index, long term) -> {
        Log compacted = log.compact(index, term);
        yield with(compacted, compacted.lastIndex());
      }
      case Event.Durable(long index, long term) ->
          log.termAt(index) == term && index > durable
              ? new ReplicaState(state, members, log, applied, index)
              : this;
      case Event.Apply(long index, _) -> new ReplicaState(state, members, log, index, durable);
      case Event.Restore(long index) -> new ReplicaState(state, members, log, index, durable);
      case Event.Config _, Event.Digest _, Event.Read _, Event.Execute _, Event.Violation _ -> this;
    };
  }

  private ReplicaState with(Log next, long maxDurable) {
    return new ReplicaState(state, members, next, applied, Math.min(durable, maxDurable));
  }

  public long term() {
    return state == null ? 0 : state.term();
  }

  public Event.Role role() {
    return state == null ? Event.Role.FOLLOWER : state.role();
  }

  public boolean hasCommittedInTerm() {
    return log.termAt(knownCommit()) == term();
  }

  boolean isLeader() {
    return role() == Event.Role.LEADER;
  }

  /// Returns the last entry that the node is known to consider committed.
  long knownCommit() {
    return Math.max(commitIndex(), applied);
  }

  public boolean hasVoter(int node) {
    return members == null || members.voters().contains(node) || members.outgoing().contains(node);
  }

  public int vote() {
    return state == null ? Event.State.UNKNOWN_VOTE : state.vote();
  }

  public long commitIndex() {
    return state == null ? Event.State.UNKNOWN_COMMIT : state.commitIndex();
  }

  Optional<NodeStatus> status(Set<Feature> features) {
    if (state == null) {
      return Optional.empty();
    }
    boolean isLeader = role() == Event.Role.LEADER;
    // A node applies only committed entries.
    long committed =
        features.contains(Feature.APPLY) ? Math.max(commitIndex(), applied) : commitIndex();
    return Optional.of(
        features.contains(Feature.LOG) && features.contains(Feature.APPLY)
            ? new NodeStatus(
                isLeader,
                term(),
                new NodeStatus.Log(
                    commitIndex(), log.lastIndex, log.snapshotIndex, applied, log.lastSegment.term))
            : new NodeStatus(isLeader, term(), committed));
  }
}
