package dev.labrys.checker.run.liveness;

import java.util.Locale;

/// The ways in which a cluster fails to make progress.
enum LivenessFailure {
  /// There is no leader, and terms do not advance.
  NO_LEADER,
  /// Terms advance, but no leader is stable.
  ELECTION_LIVELOCK,
  /// The leader is stable, but does not commit its entries.
  LEADER_WITHOUT_COMMIT,
  /// Entries are committed, but not applied by all nodes.
  LAGGING_NODE,
  /// A running node does not report its status.
  UNRESPONSIVE_NODE,
  /// Entries are committed and applied, but clients receive no responses.
  CLIENT_STUCK;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
