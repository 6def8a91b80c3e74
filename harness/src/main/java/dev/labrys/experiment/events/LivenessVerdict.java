package dev.labrys.experiment.events;

import dev.labrys.cluster.NodeId;

/// The verdict on the progress of a cluster.
public sealed interface LivenessVerdict {

  /// The cluster met the requirement.
  ///
  /// @param leader the leader at the end
  /// @param nanos the time taken, measured from the start of the requirement
  record Satisfied(NodeId leader, long term, long nanos) implements LivenessVerdict {}

  /// The cluster did not meet the requirement in time.
  ///
  /// @param reason a description of the observations
  record Violated(LivenessFailure failure, String reason) implements LivenessVerdict {
    /// Returns whether there is a stable leader, and yet a node does not catch up.
    public boolean isReplicationFailure() {
      return failure == LivenessFailure.COMMIT_WITHOUT_APPLY
          || failure == LivenessFailure.LEADER_WITHOUT_COMMIT;
    }

    public String describe() {
      return failure + ": " + reason;
    }
  }

  /// The cluster was not observed long enough without gaps.
  record Undecided(String reason) implements LivenessVerdict {}
}
