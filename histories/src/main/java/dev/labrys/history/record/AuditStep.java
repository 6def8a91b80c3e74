package dev.labrys.history.record;

/// A step of the audit that ends a run.
public enum AuditStep {
  /// The final reads are sent to any node that serves them.
  CLUSTER,
  /// Reads are sent to one node. It may forward them, so they show only that it responds.
  PROBE,
  /// A node answers reads from its own replica.
  LOCAL,
  /// A node is made the leader. This step is recorded only if it fails.
  TRANSFER,
  /// Reads are sent to a node that leads the same term before and after them.
  LEADER,
  /// A node is asked for the hash of its replica.
  HASH
}
