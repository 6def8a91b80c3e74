package dev.labrys.history.record;

/// A promise of a deployment about its runs. Code above the drivers asks for the one that it relies
/// on.
public enum Guarantee {
  /// Time passes only while all nodes wait. The host cannot delay a node, so one that is silent is
  /// stuck. A run costs only processor time.
  VIRTUAL_TIME,

  /// The seed decides all that happens around the nodes, so a deterministic system repeats its run.
  REPEATABLE,

  /// The record has the exact effect of each fault, and the exact time of each output of a node.
  EXACT_RECORD
}
