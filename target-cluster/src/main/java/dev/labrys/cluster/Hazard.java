package dev.labrys.cluster;

import java.util.Locale;

/// An effect of faults that Raft is designed to tolerate, but that a system may declare
/// unsupported.
public enum Hazard {
  /// A node is killed and restarted, losing its volatile state.
  KILL,
  /// A node loses its unsynced writes.
  POWER_LOSS,
  /// A message between nodes arrives twice.
  DUPLICATES,
  /// A node or its timers are paused.
  PAUSE,
  /// A node's clock is skewed or paused, which a system that reads by lease need not survive.
  CLOCK,
  /// The disk of a node is slow, full or failing.
  DISK;

  /// Returns the name used in files and options, such as `power-loss`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
