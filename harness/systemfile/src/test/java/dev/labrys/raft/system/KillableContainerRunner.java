package dev.labrys.raft.system;

import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.container.ContainerCluster;
import dev.labrys.cluster.container.Engine;
import java.io.IOException;
import java.nio.file.Path;

/// A runner that starts a cluster of containers, pauses a node, prints its run ID, and waits to be
/// killed.
final class KillableContainerRunner {

  private KillableContainerRunner() {}

  public static void main(String... arguments) throws IOException {
    ContainerCluster cluster = RaftContainers.start(Engine.find(), Path.of(arguments[0]));
    cluster.act(NodeAction.PAUSE, NodeId.numbered(2));
    System.out.println(cluster.run());
    System.out.flush();
    if (System.in.read() >= 0) {
      throw new IOException("unexpected input");
    }
  }

  /// Starts a runner in a separate process.
  static Process start(Path folder) throws IOException {
    return new ProcessBuilder(
            ProcessHandle.current().info().command().orElseThrow(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            KillableContainerRunner.class.getName(),
            folder.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }
}
