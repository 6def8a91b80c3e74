package dev.labrys.checker.run.liveness;

/// The verdict on the progress of a cluster.
sealed interface LivenessVerdict {

  /// The cluster met the requirement.
  record Satisfied() implements LivenessVerdict {}

  /// The cluster did not meet the requirement in time.
  ///
  /// @param reason a description of the observations
  record Violated(LivenessFailure failure, String reason) implements LivenessVerdict {
    /// Returns whether there is a stable leader, and yet a node does not catch up.
    boolean isReplicationFailure() {
      return failure == LivenessFailure.LAGGING_NODE
          || failure == LivenessFailure.LEADER_WITHOUT_COMMIT
          || failure == LivenessFailure.UNRESPONSIVE_NODE;
    }

    String describe() {
      return failure + ": " + reason;
    }
  }

  /// The cluster was not observed long enough without gaps.
  record Undecided() implements LivenessVerdict {}
}
