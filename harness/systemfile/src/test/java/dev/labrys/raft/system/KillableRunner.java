package dev.labrys.raft.system;

import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.process.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;

/// A runner that starts a cluster, writes a value, pauses a node, and waits to be killed.
final class KillableRunner {

  /// The value that is written.
  static final int VALUE = 7;

  private KillableRunner() {}

  public static void main(String... arguments) throws IOException {
    ProcessCluster cluster =
        RaftInProcessesTest.start(RaftInProcessesTest.options(Path.of(arguments[0]), 3));
    RaftInProcessesTest.over(cluster).write(cluster.nodes(), VALUE);
    cluster.act(NodeAction.PAUSE, NodeId.numbered(2));
    System.out.println("RUNNING");
    System.out.flush();
    if (System.in.read() >= 0) {
      throw new IOException("unexpected input");
    }
  }
}
