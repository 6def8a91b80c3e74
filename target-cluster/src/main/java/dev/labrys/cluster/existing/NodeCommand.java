package dev.labrys.cluster.existing;

import java.util.Locale;

/// A node command that a [ClusterFile] can define.
enum NodeCommand {
  KILL,
  START,
  STOP,
  PAUSE,
  RESUME,
  PID,
  LOG;

  /// Returns the field name, such as `kill`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
