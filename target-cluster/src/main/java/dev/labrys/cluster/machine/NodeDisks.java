package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.BestEffort;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// The [LoopDisk]s of a cluster's nodes, which hold their data.
final class NodeDisks implements Closeable {

  private final Function<NodeId, NodeHome> homes;
  private final Map<NodeId, LoopDisk> disks = new ConcurrentHashMap<>();
  private final Map<NodeId, NodeConditions.Disk> desired = new ConcurrentHashMap<>();

  NodeDisks(Function<NodeId, NodeHome> homes) {
    this.homes = homes;
  }

  /// Returns whether a loop disk can produce this state. The program has to simulate the others.
  static boolean supports(NodeConditions.Disk disk) {
    return switch (disk) {
      case HEALTHY, FULL, STALLED -> true;
      case READ_ONLY, FAILING -> false;
    };
  }

  /// Returns the disk of a node, which is created on the first call.
  LoopDisk diskFor(NodeId node) throws IOException {
    LoopDisk disk = disks.get(node);
    if (disk == null) {
      disk = new LoopDisk(homes.apply(node), node);
      disks.put(node, disk);
      disk.create();
    }
    return disk;
  }

  /// Sets the condition of a node's disk. It is frozen only while its node [runs][#begin].
  void set(NodeId node, NodeConditions.Disk disk) throws IOException {
    desired.put(node, disk);
    diskFor(node).thaw();
    applyFill(node);
  }

  private void applyFill(NodeId node) throws IOException {
    if (desired.get(node) == NodeConditions.Disk.FULL) {
      diskFor(node).fill();
    } else {
      diskFor(node).freeSpace();
    }
  }

  /// Records that a node is running.
  void begin(NodeId node) throws IOException {
    if (desired.get(node) == NodeConditions.Disk.STALLED) {
      diskFor(node).freeze();
    }
  }

  /// Discards the unsynced data of a node that has exited.
  void losePower(NodeId node) throws IOException {
    diskFor(node).losePower();
    applyFill(node);
  }

  /// Unmounts all disks, after the nodes have exited.
  @Override
  public void close() throws IOException {
    BestEffort.forEachInParallel(disks.values(), LoopDisk::remove);
  }
}
