package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests labrys-raft in network namespaces. Skipped where they cannot be created.
@Tag("night-clusters")
@Timeout(300)
final class RaftInNamespacesTest {
  @TempDir private Path folder;

  private ProcessCluster start() throws IOException {
    ProcessOptions options =
        ProcessOptions.of(folder.resolve("run"), 3).in(ProcessOptions.Network.NAMESPACES);
    try {
      return ProcessCluster.start(options, RaftNodes.program());
    } catch (UnsupportedOperationException reason) {
      return Assumptions.abort(String.valueOf(reason.getMessage()));
    }
  }

  @Test
  void serversReachPeersAndClients() throws IOException {
    try (ProcessCluster cluster = start()) {
      RaftNodes raft = RaftInProcessesTest.over(cluster);
      List<NodeId> all = cluster.nodes();
      raft.write(all, 1);
      NodeId first = raft.leader(all);
      cluster.act(NodeAction.KILL, first);
      raft.write(all, 2);
      cluster.act(NodeAction.START, first);

      assertThat(raft.read(first)).isEqualTo(RaftNodes.found(2));
    }
  }
}
