package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.cluster.host.ShutdownCleanup;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The [LoopDisk]s of a cluster's nodes, which hold their data.
final class NodeDisks implements Closeable {

  private final Path folder;
  private final RunTag run = RunTag.next();
  private final Map<NodeId, LoopDisk> disks = new ConcurrentHashMap<>();
  private final Map<NodeId, NodeConditions.Disk> desired = new ConcurrentHashMap<>();
  private final ShutdownCleanup shutdownCleanup =
      new ShutdownCleanup("a disk is left behind", this::detachAll);

  /// @param folder the run folder
  NodeDisks(Path folder) {
    this.folder = folder;
    shutdownCleanup.register();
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
      Files.createDirectories(folder);
      disk = new LoopDisk(folder, node, run);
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

  private void detachAll() throws IOException {
    BestEffort.forEach(disks.values(), LoopDisk::detach);
  }

  /// Unmounts all disks, after the nodes have exited.
  @Override
  public void close() throws IOException {
    BestEffort.forEach(disks.values(), LoopDisk::remove);
    shutdownCleanup.close();
  }
}
