package dev.labrys.cluster.host;

/// Selects the runs whose resources a cleanup removes.
public enum RunsToClean {
  /// Runs whose runner is known to have exited.
  ORPHANS,
  /// All runs, including those in progress.
  ALL
}
