package dev.labrys.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests power loss with an arbitrary program on a loop device. Skipped where those are
/// unavailable.
@Tag("night-clusters")
@Timeout(120)
final class PowerLossTest {
  private static final NodeId N1 = NodeId.numbered(1);

  /// A program that syncs only some of its writes.
  private static final Sleeper WRITER =
      new Sleeper(
          """
          echo start >>starts; sync starts
          echo kept >kept; sync kept; sync .
          echo lost >lost
          echo READY; exec sleep 1000
          """);

  @TempDir private Path folder;

  private ProcessCluster start() throws IOException {
    ProcessCluster cluster =
        ProcessCluster.start(
            ProcessOptions.of(folder.resolve("run"), 2).providing(Set.of(NodeProvision.OWN_DISKS)),
            WRITER);
    Optional<String> reason =
        cluster.capabilities().unsupportedReason(Capability.LOSE_UNSYNCED_WRITES);
    if (reason.isPresent()) {
      cluster.close();
      Assumptions.abort(reason.get());
    }
    return cluster;
  }

  @Test
  void powerLossDiscardsExactlyUnsyncedData() throws IOException {
    try (ProcessCluster cluster = start()) {
      Path data = cluster.data(N1).orElseThrow();

      cluster.act(NodeAction.CUT_POWER, N1);

      assertThat(cluster.state(N1)).isEqualTo(NodeState.STOPPED);
      assertThat(data.resolve("kept")).hasContent("kept");
      assertThat(data.resolve("lost")).doesNotExist();
      cluster.act(NodeAction.START, N1);
      assertThat(data.resolve("starts")).hasContent("start\nstart");
      assertThat(cluster.data(NodeId.numbered(2)).orElseThrow().resolve("lost")).hasContent("lost");
    }
  }

  @Test
  void killLosesNothing() throws IOException {
    try (ProcessCluster cluster = start()) {
      Path data = cluster.data(N1).orElseThrow();

      cluster.act(NodeAction.KILL, N1);

      assertThat(data.resolve("lost")).hasContent("lost");
    }
  }

  @Test
  void diskStaysFullAcrossPowerLoss() throws IOException {
    try (ProcessCluster cluster = start()) {
      Path data = cluster.data(N1).orElseThrow();
      cluster.setConditions(N1, NodeConditions.DEFAULT.with(NodeConditions.Disk.FULL));

      cluster.act(NodeAction.CUT_POWER, N1);

      assertThat(Files.getFileStore(data).getUsableSpace()).isLessThan(1 << 16);
      cluster.setConditions(N1, NodeConditions.DEFAULT);
      assertThat(Files.getFileStore(data).getUsableSpace()).isGreaterThan(1 << 20);
    }
  }
}
