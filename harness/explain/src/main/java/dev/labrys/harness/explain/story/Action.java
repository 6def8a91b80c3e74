package dev.labrys.harness.explain.story;

import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.util.List;

/// One thing that a node did in a [Moment]. [NodeActionDeriver] derives them.
sealed interface Action {
  record Receives(Message message, long delayNanos, boolean isDuplicate) implements Action {}

  /// It goes on handling a message that it has received before.
  record Continues(Message message) implements Action {}

  /// It handles a request, a completed sync, or the end of a connection.
  record Handles(Input input) implements Action {}

  /// It becomes the leader.
  ///
  /// @param isSeenLate whether it may have won in an earlier step
  record Wins(List<Integer> voters, boolean isSeenLate) implements Action {}

  /// It removes the end of its log.
  ///
  /// @param isSeenLate whether the log is only sampled, so that it may have changed earlier
  record Removes(long firstIndex, boolean isSeenLate) implements Action {}

  /// It appends entries.
  ///
  /// @param isSeenLate see [Removes]
  record Appends(long firstIndex, boolean isSeenLate) implements Action {}

  record Delivers(Moment.Delivery delivery) implements Action {}

  record Writes(Moment.Write write) implements Action {}

  record Sends(Message message) implements Action {}

  /// It responds to the message that it has received.
  record Responds(Message response, boolean isLater) implements Action {}

  record Replies(Output.Result result) implements Action {}

  /// An action whose details are in the states before and after the moment.
  enum Change implements Action {
    TIMEOUT,
    FIRST_REPORT,
    ROLE,
    TERM,
    VOTE_CLEARED,
    VOTE_CAST,
    OWN_VOTE_KEPT,
    SNAPSHOT_INSTALLED,
    SNAPSHOT_TAKEN,
    COMMIT_INDEX,
    READ,
    VOTERS,
    RULE_BROKEN
  }
}
