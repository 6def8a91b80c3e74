package dev.labrys.history.record;

import java.util.Locale;

/// A condition that a correct Raft need not tolerate. Hunts create it only for systems that declare
/// that they do.
public enum Tolerance {
  PARTIAL_PARTITIONS(
      "The cluster stays available while a majority is fully connected, whichever other links are"
          + " cut, lossy or flapping. This requires PreVote and CheckQuorum."),
  STALLED_DISKS(
      "A leader whose disk hangs is replaced, and a follower whose disk hangs holds nobody up."),

  MEMBERSHIP_CHANGES(
      "Nodes can be removed, and may be added again. A removed node keeps running, and must not"
          + " disrupt the others."),

  NEW_NODES(
      "A simulated node that is not an initial voter starts with no log and no configuration, and"
          + " can be added. Hunts also need `membership-changes` or `replacements`."),
  REPLACEMENTS(
      "With `new-nodes`, a simulated node can be removed for good, and another added under a new"
          + " identity. The removed one keeps running, and must not disrupt the others."),

  DOWNGRADES(
      "A cluster that has been upgraded can return to the older version, one node at a time, with"
          + " the steps under `downgrade`."),
  IDLE_PERIODS("All nodes catch up after a fault even if no client sends a request."),

  CORRUPT_FILES(
      "A node may find a flipped bit in one of its files. It may refuse to start or repair itself,"
          + " but must not serve different data or harm the others. A server must declare its"
          + " `files`."),
  TRUNCATED_FILES(
      "Like `corrupt-files`, but half of a file may be missing. Raft alone does not ensure this.");

  private final String description;

  Tolerance(String description) {
    this.description = description;
  }

  /// Returns what a system promises by declaring this tolerance.
  public String description() {
    return description;
  }

  /// Returns the name in system files, such as `idle-periods`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
