package dev.labrys.history.record.node;

/// A limit that no working node reaches in simulation.
public enum RunawayLimit {
  /// The inputs of all nodes in a short span of virtual time.
  INPUTS,
  /// The outputs of one step.
  OUTPUTS,
  /// The real time of one step.
  STEP_TIME,
  /// The pending timers of one node.
  TIMERS,
  /// The memory, files and threads of the process that hosts the nodes.
  RESOURCES
}
