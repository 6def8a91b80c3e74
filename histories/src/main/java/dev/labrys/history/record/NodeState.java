package dev.labrys.history.record;

/// The lifecycle state of a node.
public enum NodeState {
  /// The node has no process; its files remain.
  STOPPED,
  /// The node is running.
  RUNNING,
  /// The node's process is suspended: it keeps its memory and its connections.
  PAUSED
}
