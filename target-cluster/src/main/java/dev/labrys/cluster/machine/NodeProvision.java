package dev.labrys.cluster.machine;

import dev.labrys.cluster.Capability;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;

/// A setup step that must precede node startup to enable certain faults. It has a cost even if
/// unused, so it is opt-in.
public enum NodeProvision {
  /// The hosts are probed for a way to trace the nodes, which changes their clocks and disks.
  TRACERS,
  /// Each node has its own file system. Requires root.
  OWN_DISKS,
  /// The files of each node are backed up before each start.
  BACKUPS;

  /// Describes how nodes are started without this step.
  String absence() {
    return switch (this) {
      case TRACERS -> "without tracers";
      case OWN_DISKS -> "without their own disks";
      case BACKUPS -> "without backups";
    };
  }

  public Set<Capability> enables() {
    return switch (this) {
      case TRACERS ->
          EnumSet.of(
              Capability.SHIFT_CLOCK,
              Capability.STALL_TIMERS,
              Capability.SLOW_TIMERS,
              Capability.STALL_DISK,
              Capability.PROTECT_DISK,
              Capability.FAIL_SYNCS,
              Capability.DELAY_SYNCS);
      case OWN_DISKS -> EnumSet.of(Capability.LOSE_UNSYNCED_WRITES, Capability.FILL_DISK);
      case BACKUPS -> EnumSet.of(Capability.ROLL_BACK_FILES);
    };
  }

  /// Returns the provisions that the `desired` capabilities require.
  public static Set<NodeProvision> forAll(Collection<Capability> desired) {
    EnumSet<NodeProvision> all = EnumSet.noneOf(NodeProvision.class);
    for (NodeProvision provision : values()) {
      if (desired.stream().anyMatch(provision.enables()::contains)) {
        all.add(provision);
      }
    }
    return all;
  }
}
