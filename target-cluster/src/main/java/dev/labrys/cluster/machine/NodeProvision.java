package dev.labrys.cluster.machine;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.host.HostLease;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// A setup step that must precede node startup to enable certain faults. It has a cost even if
/// unused, so it is opt-in.
public enum NodeProvision {
  /// Nodes read the time through a library that can change it.
  ADJUSTABLE_CLOCKS,
  /// Each node has its own file system. Requires root.
  OWN_DISKS,
  /// The files of each node are backed up before each start.
  BACKUPS;

  /// Returns why a host cannot perform this step; empty if a probe succeeded.
  Optional<String> unavailableReason(HostLease lease) {
    return switch (this) {
      case ADJUSTABLE_CLOCKS ->
          lease.host().isLocal()
              ? Faketime.unavailableReason()
              : Optional.of("this needs nodes on this machine: omit --hosts");
      case OWN_DISKS -> LoopDisk.unavailableReason(lease);
      case BACKUPS -> Optional.empty();
    };
  }

  /// Describes how nodes are started without this step.
  String absence() {
    return switch (this) {
      case ADJUSTABLE_CLOCKS -> "with the machine's clock";
      case OWN_DISKS -> "without their own disks";
      case BACKUPS -> "without backups";
    };
  }

  Set<Capability> enables() {
    return switch (this) {
      case ADJUSTABLE_CLOCKS -> EnumSet.of(Capability.SHIFT_CLOCK);
      case OWN_DISKS ->
          EnumSet.of(Capability.LOSE_UNSYNCED_WRITES, Capability.FILL_DISK, Capability.STALL_DISK);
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
