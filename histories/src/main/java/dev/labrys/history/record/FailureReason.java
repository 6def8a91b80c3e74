package dev.labrys.history.record;

/// Why a request was not served.
public enum FailureReason {
  /// The node leaves such requests to its leader, and the client has not tried another.
  REDIRECTED,
  /// The node has no state machine, as a witness does, and the client has not tried another.
  NO_STATE_MACHINE,
  /// The client has tried all nodes, and found none that would serve it.
  NO_LEADER,
  /// The client could not connect to the node.
  UNREACHABLE,
  /// The node has rolled a transaction back, and the connection is intact.
  ABORTED,
  /// The client knows no more than the outcome, or the request was served.
  UNSPECIFIED
}
