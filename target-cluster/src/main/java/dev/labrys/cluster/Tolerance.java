package dev.labrys.cluster;

import java.util.Locale;

/// A condition that a correct Raft need not tolerate. Hunts create it only for systems that declare
/// that they do.
public enum Tolerance {
  /// The majority stays available while a minority is down or connected in only one direction,
  /// however long that lasts. This requires PreVote and CheckQuorum.
  PARTIAL_PARTITIONS,

  /// Nodes can be removed and added again. A removed node keeps running, and must not disrupt the
  /// others.
  MEMBERSHIP_CHANGES,

  /// A simulated node that is not an initial voter starts with no log and no configuration, and can
  /// be added.
  NEW_NODES,

  /// All nodes catch up after a fault even if no client sends a request.
  IDLE_PERIODS,
  /// Safety does not depend on the nodes' clocks, as it does with leader leases.
  CLOCK_SKEW,
  /// A node may find a flipped bit in one of its files. It must not harm the others, but may refuse
  /// to start.
  CORRUPT_FILES;

  /// Returns the name in system files, such as `idle-periods`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
