package dev.labrys.raft;

import java.util.List;

/// One server of a cluster, as a deterministic function of its inputs.
///
/// It owns no thread, clock, socket or file. Its caller, the shell, delivers inputs one at a time
/// or [in batches][Input.Batch], and performs the returned effects in the order that [Effect]
/// specifies. Two replicas that receive the same inputs at the same times behave identically.
public interface Replica {

  /// Handles an input.
  ///
  /// @param nowNanos the server's monotonic clock; only differences matter
  /// @return the effects to perform, in order
  List<Effect> step(long nowNanos, Input input);

  /// Returns the externally visible state.
  Status status();

  /// Returns the log as of the last step.
  LogView log();
}
