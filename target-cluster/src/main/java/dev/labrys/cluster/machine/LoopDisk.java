package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.Host;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.Script;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A disk for one node: an ext4 file system on a loop device of its host. Requires root there.
///
/// It can fill up and lose unsynced data without affecting the host. Faults fail if the disk is no
/// longer mounted. The lease of the host unmounts it if the runner dies.
final class LoopDisk {
  private static final Script DISK = Script.of(LoopDisk.class, "disk.sh");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final HostLease lease;
  private final Path image;
  private final Path folder;
  private final HostLease.Change mount;

  private boolean isFull;

  /// Creates the disk of a node without mounting it. It is mounted in the folder of `home`, under
  /// the name of the node.
  LoopDisk(NodeHostLocation home, NodeId node) {
    this.lease = home.lease();
    this.image = home.folder().resolve("%s.%s.labrys-disk".formatted(node, OwnerTag.next()));
    this.folder = home.folder().resolve(node.name());
    this.mount = new HostLease.Change(NodeHostLocation.NODES, "mount " + image);
  }

  /// Returns why a host can't have such disks; empty if a probe has succeeded there.
  static Optional<String> unavailableReason(HostLease lease) {
    LoopDisk disk = new LoopDisk(new NodeHostLocation(lease, lease.folder()), new NodeId("probe"));
    try {
      disk.run("prerequisites");
      try (Closeable _ = disk::remove) {
        disk.create();
        lease.host().write(disk.folder.resolve("unsynced"), "x");
        disk.losePower();
        if (!lease.host().run(Host.FILES.command("list", disk.folder)).isEmpty()) {
          throw new IOException("unsynced data survived a simulated power loss");
        }
        disk.fill();
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "a node on %s can't have a loop device as its disk: %s"
              .formatted(lease.host().name(), ExternalCommand.cause(e)));
    }
  }

  private List<String> command(String action, Object... arguments) {
    return lease.host().asRoot(DISK.command(action, image, folder, List.of(arguments)));
  }

  private void run(String action) throws IOException {
    lease.command(command(action)).output();
  }

  /// Creates the file system and mounts it. It belongs to the owner of the lease.
  synchronized void create() throws IOException {
    lease.injection(mount, command("create", lease.folder()), command("remove")).output();
  }

  /// Returns the mount point.
  Path folder() {
    return folder;
  }

  /// Checks that the disk is mounted.
  synchronized void require() throws IOException {
    run("enter");
  }

  /// Unmounts the file system. Its image remains.
  synchronized void remove() throws IOException {
    lease.heal(mount, TIMEOUT);
  }

  /// Fills the disk until [#freeSpace] is called or it loses power.
  synchronized void fill() throws IOException {
    isFull = true;
    run("fill");
  }

  synchronized void freeSpace() throws IOException {
    if (isFull) {
      run("free");
      isFull = false;
    }
  }

  /// Prepares to suspend the given process groups, and to block all further writes from reaching
  /// the disk. The disk can't be unmounted until the result is closed.
  PreparedHostAction preparePowerCut(List<Long> groups) throws IOException {
    Process helper = lease.host().start(command("cut_power", groups.toArray()));
    awaitLine(helper, "armed");
    return new PreparedHostAction() {
      private volatile boolean hasFired;

      @Override
      public void fire() throws IOException {
        hasFired = true;
        helper.getOutputStream().write('\n');
        helper.getOutputStream().flush();
      }

      @Override
      public void close() throws IOException {
        helper.getOutputStream().close();
        if (hasFired) {
          awaitLine(helper, "fired");
        }
      }
    };
  }

  private void awaitLine(Process helper, String expected) throws IOException {
    BufferedReader output = helper.inputReader();
    while (Await.untilUninterruptibly(TIMEOUT, () -> output.ready() || !helper.isAlive())
        && output.ready()) {
      if (expected.equals(output.readLine())) {
        return;
      }
    }
    InputStream errors = helper.getErrorStream();
    String cause = new String(errors.readNBytes(errors.available()), StandardCharsets.UTF_8);
    helper.destroy();
    throw new IOException(
        "can't cut the power of a disk on %s: %s".formatted(lease.host().name(), cause.strip()));
  }

  /// Blocks all further writes from reaching the disk.
  synchronized void cutPower() throws IOException {
    try (PreparedHostAction cut = preparePowerCut(List.of())) {
      cut.fire();
    }
  }

  /// Discards all unsynced data. The disk must not be in use.
  synchronized void losePower() throws IOException {
    cutPower();
    run("remount");
    isFull = false;
  }
}
