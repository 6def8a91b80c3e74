package dev.labrys.cluster;

import dev.labrys.history.record.NodeState;

/// A lifecycle action on a node.
///
/// Actions are idempotent, and an action that does not apply has no effect. Faults can therefore be
/// healed without knowing the state of the node.
public enum NodeAction {
  /// Starts a stopped node.
  START,
  /// Shuts a node down gracefully and waits for it to exit. A paused node is resumed first.
  STOP,
  /// Kills a node immediately.
  KILL,
  /// Kills a node and discards its unsynced writes, as a power failure does.
  CUT_POWER,
  /// Deletes the pod of a node, which its controller replaces.
  DELETE,
  /// Suspends a running node.
  PAUSE,
  /// Resumes a paused node.
  RESUME;

  /// Returns the state of a node after this action, given its state `before`.
  public NodeState after(NodeState before) {
    return switch (this) {
      case START -> before == NodeState.STOPPED ? NodeState.RUNNING : before;
      case STOP, KILL, CUT_POWER, DELETE -> NodeState.STOPPED;
      case PAUSE -> before == NodeState.RUNNING ? NodeState.PAUSED : before;
      case RESUME -> before == NodeState.PAUSED ? NodeState.RUNNING : before;
    };
  }
}
