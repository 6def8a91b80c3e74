package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;

/// The state that results from applying the log up to `last` (§7).
///
/// @param last the last entry included in the snapshot
/// @param configuration the configuration as of that entry
/// @param state the serialized state machine
public record Snapshot(LogPosition last, Configuration configuration, Bytes state) {

  /// Returns the empty snapshot that a new cluster with `configuration` starts from.
  public static Snapshot initial(Configuration configuration) {
    return new Snapshot(LogPosition.ZERO, configuration, Bytes.EMPTY);
  }
}
