package dev.labrys.history.record;

import dev.labrys.history.Interval;

/// An interval in which a node was observed in the same condition and term.
///
/// @param term 0 unless it [reported its status][#hasStatus]
public record NodePeriod(String node, Condition condition, long term, Interval interval) {
  /// The condition of a node as the harness observes it.
  public enum Condition {
    LEADER,
    /// The node reports that it is not the leader.
    FOLLOWER,
    /// The node reports only its groups.
    RESPONSIVE,
    /// The node is running but has stopped responding.
    UNRESPONSIVE,
    /// The node is running and has never reported its status.
    UNKNOWN,
    PAUSED,
    DOWN;

    static Condition of(boolean isLeader) {
      return isLeader ? LEADER : FOLLOWER;
    }
  }

  public boolean hasStatus() {
    return condition == Condition.LEADER || condition == Condition.FOLLOWER;
  }

  public boolean isLeader() {
    return condition == Condition.LEADER;
  }

  NodePeriod until(long nanos) {
    return new NodePeriod(
        node,
        condition,
        term,
        new Interval(interval.fromNanos(), Math.max(interval.fromNanos(), nanos)));
  }
}
