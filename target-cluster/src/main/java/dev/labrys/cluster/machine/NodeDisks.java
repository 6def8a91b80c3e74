package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.TryAll;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// The [LoopDisk]s of a cluster's nodes, which hold their data.
final class NodeDisks implements Closeable {

  private final Function<NodeId, NodeHostLocation> homes;
  private final Map<NodeId, LoopDisk> disks = new ConcurrentHashMap<>();
  private final Set<NodeId> full = ConcurrentHashMap.newKeySet();

  NodeDisks(Function<NodeId, NodeHostLocation> homes) {
    this.homes = homes;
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

  /// Fills the disk of a node, or frees its space.
  void setFull(NodeId node, boolean isFull) throws IOException {
    if (isFull) {
      full.add(node);
    } else {
      full.remove(node);
    }
    applyFill(node);
  }

  private void applyFill(NodeId node) throws IOException {
    if (full.contains(node)) {
      diskFor(node).fill();
    } else {
      diskFor(node).freeSpace();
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
    TryAll.forEachInParallel(disks.values(), LoopDisk::remove);
  }
}
