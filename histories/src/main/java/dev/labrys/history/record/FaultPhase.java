package dev.labrys.history.record;

/// The phase of a fault.
public enum FaultPhase {
  /// The fault was skipped, because no node matches its target or the cluster does not support it.
  MISSED,
  /// The fault is being injected.
  BEGINS,
  /// The fault is in force.
  IN_FORCE,
  /// The fault is being healed.
  HEALING,
  /// The fault is healed completely.
  HEALED,
  /// The fault could not be fully injected or healed.
  FAILED
}
