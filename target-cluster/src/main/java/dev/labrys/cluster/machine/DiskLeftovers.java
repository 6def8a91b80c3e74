package dev.labrys.cluster.machine;

import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.CleanupScope;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.TemporaryFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Mounted disks of nodes whose runner has exited. The image files belong to the run and are kept;
/// disks whose image was deleted are found as well.
public final class DiskLeftovers implements Leftovers {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Path folder;

  /// Finds the disks of all runs.
  public DiskLeftovers() {
    this(Path.of("/"));
  }

  /// Finds the disks whose images are or were below `folder`.
  public DiskLeftovers(Path folder) {
    this.folder = folder;
  }

  @Override
  public List<Leftover> list(CleanupScope scope) throws IOException {
    return disks(scope).stream()
        .map(disk -> new Leftover(name(disk), disk.run(), () -> unmount(disk)))
        .toList();
  }

  /// Thaws frozen disks, because processes that are blocked on one cannot be killed.
  public void thaw(CleanupScope scope) throws IOException {
    BestEffort.forEach(disks(scope), DiskLeftovers::thaw);
  }

  private static void unmount(DiskDevice disk) throws IOException {
    thaw(disk);
    for (Path mounted : disk.folders()) {
      ExternalCommand.run("umount", "--lazy", mounted.toString());
    }
    awaitUnused(disk);
  }

  private static void thaw(DiskDevice disk) throws IOException {
    List<Path> folders = disk.folders();
    try {
      if (folders.isEmpty()) {
        thawUnmounted(disk);
      } else {
        thaw(disk, folders.getFirst());
      }
    } catch (IOException e) {
      if (DiskDevice.all().contains(disk)) {
        throw e;
      }
      // The device has been released in the meantime.
    }
  }

  private static void thaw(DiskDevice disk, Path mounted) throws IOException {
    try (MountedDisk opened = MountedDisk.open(mounted, disk.image())) {
      opened.thaw();
    }
  }

  /// Thaws a disk that was unmounted while frozen, which would otherwise keep its device forever.
  /// Remounting it makes the same file system instance accessible again.
  private static void thawUnmounted(DiskDevice disk) throws IOException {
    Path mounted = new TemporaryFolders().create("thaw");
    try {
      ExternalCommand.run("mount", disk.file().toString(), mounted.toString());
      try {
        thaw(disk, mounted);
      } finally {
        // Lazily, because another process may have the disk open for a moment.
        ExternalCommand.run("umount", "--lazy", mounted.toString());
      }
    } finally {
      Files.delete(mounted);
    }
  }

  private static void awaitUnused(DiskDevice disk) throws IOException {
    if (!Await.untilUninterruptibly(TIMEOUT, () -> !DiskDevice.all().contains(disk))) {
      throw new IOException(
          "the %s is still in use; it is released when the processes that use it exit"
              .formatted(name(disk)));
    }
  }

  private List<DiskDevice> disks(CleanupScope scope) throws IOException {
    return DiskDevice.all().stream()
        .filter(disk -> disk.image().startsWith(folder) && disk.run().isIn(scope))
        .toList();
  }

  private static String name(DiskDevice disk) {
    return "disk " + disk.image();
  }
}
