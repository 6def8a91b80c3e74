package dev.labrys.history.record;

import java.util.Locale;

/// Something that a server rarely does, and that a hunt should make it do.
public enum ServerMilestone {
  /// A node installs a snapshot from another node.
  SNAPSHOT_TRANSFER,
  /// A node discards the start of its log.
  COMPACTION,
  /// The removal or addition of a member is confirmed.
  MEMBERSHIP_CHANGE;

  /// Returns the name in system files, such as `snapshot-transfer`.
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns the name in sentences, such as `snapshot transfer`.
  public String noun() {
    // A store may also compact its revisions.
    return this == COMPACTION ? "log compaction" : key().replace('-', ' ');
  }
}
