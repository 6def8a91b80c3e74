package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.cluster.host.TemporaryFolders;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A disk for one node: an ext4 file system on a loop device. Requires root. It can fill up, freeze
/// and lose unsynced data without affecting the host.
///
/// Faults are applied only through a [MountedDisk], so they fail if the disk is no longer mounted.
final class LoopDisk {

  /// The image is sparse and only takes up the space that was written.
  private static final long IMAGE_BYTES = 512L << 20;

  /// The mount options. Journal commits also flush unsynced data, so the commit interval is set
  /// very high.
  private static final String MOUNT_OPTIONS = "loop,noatime,commit=300";

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Path image;
  private final Path folder;
  private boolean isFrozen;
  private boolean isPoweredOff;
  private @Nullable DiskFiller filler;

  /// Creates the disk of a node without mounting it.
  ///
  /// @param parent the run folder, below which the disk is mounted under the name of the node
  LoopDisk(Path parent, NodeId node, RunTag run) {
    this.image = DiskDevice.image(parent, node, run);
    this.folder = parent.resolve(node.name());
  }

  /// Returns why loop disks are unavailable; empty if a probe of all faults succeeded.
  static Optional<String> unavailableReason() {
    try {
      Path probeFolder = new TemporaryFolders().create("probe");
      LoopDisk disk = new LoopDisk(probeFolder, NodeId.numbered(1), RunTag.next());
      try {
        verify(disk);
      } finally {
        Files.deleteIfExists(disk.image);
        Files.deleteIfExists(disk.folder);
        Files.delete(probeFolder);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "per-node disks require Linux, root, loop devices, mkfs.ext4 (e2fsprogs) and mount"
              + " (util-linux): "
              + e.getMessage());
    }
  }

  private static void verify(LoopDisk disk) throws IOException {
    disk.create();
    try {
      Path written = disk.folder.resolve("written");
      Files.writeString(written, "x");
      disk.losePower();
      if (Files.exists(written)) {
        throw new IOException("unsynced data survived a simulated power loss");
      }
      disk.freeze();
      disk.thaw();
    } finally {
      disk.remove();
    }
  }

  /// Creates the file system and mounts it.
  synchronized void create() throws IOException {
    Files.createDirectories(folder);
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(IMAGE_BYTES);
    }
    ExternalCommand.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
    mount();
    Files.deleteIfExists(folder.resolve("lost+found"));
  }

  private void mount() throws IOException {
    ExternalCommand.run("mount", "-o", MOUNT_OPTIONS, image.toString(), folder.toString());
  }

  /// Returns the mount point.
  Path folder() {
    return folder;
  }

  /// Opens the mounted disk, for requests that must not reach any other file system.
  ///
  /// @throws IOException if it is no longer mounted
  MountedDisk open() throws IOException {
    return MountedDisk.open(folder, image);
  }

  boolean isMounted() throws IOException {
    Optional<DiskDevice> device = DiskDevice.of(image);
    return device.isPresent() && device.get().folders().contains(folder.toRealPath());
  }

  /// Unmounts the file system. Its image remains.
  synchronized void remove() throws IOException {
    thaw();
    freeSpace();
    unmount();
  }

  /// Unmounts the disk. It retries, because a process that has just exited may still hold the file
  /// system.
  private void unmount() throws IOException {
    Await.retry(
        TIMEOUT,
        () -> {
          while (isMounted()) {
            ExternalCommand.run("umount", folder.toString());
          }
        });
  }

  /// Unmounts the file system lazily. Later faults fail.
  synchronized void detach() throws IOException {
    thaw();
    if (isMounted()) {
      ExternalCommand.run("umount", "--lazy", folder.toString());
    }
  }

  /// Fills the disk until [#freeSpace] is called or it loses power.
  synchronized void fill() throws IOException {
    try (MountedDisk disk = open()) {
      if (filler == null) {
        filler = new DiskFiller(disk);
      }
      filler.grow();
    }
  }

  /// Undoes [#fill].
  synchronized void freeSpace() throws IOException {
    if (filler != null) {
      filler.close();
      filler = null;
    }
  }

  /// Blocks all writes and syncs until [#thaw]. A blocked process cannot even be killed.
  synchronized void freeze() throws IOException {
    if (!isFrozen) {
      try (MountedDisk disk = open()) {
        disk.freeze();
        isFrozen = true;
      }
    }
  }

  synchronized void thaw() throws IOException {
    if (isFrozen) {
      // Cleared first, so that a failed thaw is not retried.
      isFrozen = false;
      try (MountedDisk disk = open()) {
        disk.thaw();
      }
    }
  }

  /// Blocks all further writes from reaching the disk, and releases processes that are waiting for
  /// it.
  synchronized void cutPower() throws IOException {
    if (!Files.exists(image)) {
      throw new IOException(
          "the disk image %s was deleted, so all its data would be lost".formatted(image));
    }
    isPoweredOff = true;
    try (MountedDisk disk = open()) {
      disk.shutDown();
    }
    // Thaw only after the shutdown; otherwise blocked syncs would succeed.
    thaw();
  }

  /// Discards all unsynced data. The disk must not be in use.
  synchronized void losePower() throws IOException {
    cutPower();
    freeSpace();
    unmount();
    awaitUnused();
    mount();
    isPoweredOff = false;
  }

  /// Checks that the disk is mounted, and completes a power loss that failed halfway.
  synchronized void require() throws IOException {
    if (isPoweredOff) {
      losePower();
    }
    open().close();
  }

  /// Waits until the shut-down file system is released. Otherwise mounting would reuse it.
  private void awaitUnused() throws IOException {
    // Newer mount namespaces have a copy of the mount, which removing the mount point detaches.
    Files.delete(folder);
    Files.createDirectory(folder);
    if (!Await.untilUninterruptibly(TIMEOUT, () -> DiskDevice.of(image).isEmpty())) {
      throw new IOException(
          "the disk %s that lost power is still in use: `losetup -j %s` names its device"
              .formatted(folder, image));
    }
  }
}
