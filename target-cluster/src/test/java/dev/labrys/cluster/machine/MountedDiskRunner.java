package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.HostLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A [KillableRunner] with a mounted disk.
final class MountedDiskRunner {

  private MountedDiskRunner() {}

  public static void main(String... arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    LoopDisk disk =
        new LoopDisk(new NodeHostLocation(HostLease.local(), folder), NodeId.numbered(1));
    disk.create();
    KillableRunner.awaitKill();
  }
}
