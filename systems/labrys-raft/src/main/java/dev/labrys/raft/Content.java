package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;

/// The content of a log entry.
public sealed interface Content {

  /// A no-op. A leader appends one at the start of its term to learn which entries are committed
  /// (§8).
  record Noop() implements Content {}

  /// A state machine command, opaque to Raft.
  record Command(Bytes bytes) implements Content {}

  /// A new cluster configuration, which takes effect as soon as it is in a server's log (§6).
  record Membership(Configuration configuration) implements Content {}
}
