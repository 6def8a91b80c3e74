package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultPhase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests power loss on real servers, which requires root.
@Tag("night-clusters")
@Timeout(600)
// Each test starts its own cluster first.
@SuppressWarnings("NullAway.Init")
final class UnsyncedWritesTest {
  private static final NodeFiles FLIPPED =
      new NodeFiles.Damaged(NodeFiles.Part.LOG, NodeFiles.DamageType.BIT_FLIP);

  @TempDir private Path folder;
  private RealCluster three;
  private List<NodeId> nodes;

  private void start(String... options) throws IOException {
    three =
        RealCluster.start(
            RealCluster.Deployment.PROCESSES,
            folder,
            Links.direct(),
            Set.of(NodeProvision.OWN_DISKS),
            List.of(options));
    three.assume(Capability.LOSE_UNSYNCED_WRITES);
    nodes = three.members();
  }

  @AfterEach
  void end() throws IOException {
    if (three != null) {
      three.close();
    }
  }

  private void actOnAll(NodeAction action) throws IOException {
    for (NodeId each : nodes) {
      three.cluster().act(action, each);
    }
  }

  private void assertThatAllHave(String answer) {
    for (NodeId each : nodes) {
      assertThat(three.raft().read(each)).isEqualTo(answer);
    }
  }

  @Test
  void losesAcknowledgedWritesWithoutFsync() throws IOException {
    start("--set", "fsync=never");
    three.raft().write(nodes, 1);
    actOnAll(NodeAction.CUT_POWER);
    actOnAll(NodeAction.START);

    assertThatAllHave(RaftNodes.NOTHING);
  }

  @Test
  void powerLossUndoesHealedDamage() throws IOException {
    start();
    NodeId down = nodes.getLast();
    three.raft().write(nodes, 1);
    three.cluster().act(NodeAction.KILL, down);
    three.cluster().setConditions(down, NodeConditions.DEFAULT.with(FLIPPED));
    three.cluster().setConditions(down, NodeConditions.DEFAULT);
    assertThat(three.cluster().takeRemarks()).isEmpty();

    three.cluster().act(NodeAction.CUT_POWER, down);

    assertThat(three.cluster().takeRemarks())
        .containsExactly(
            down
                + " lost power before it started with its damaged files, which may have"
                + " undone the damage");
    three.cluster().act(NodeAction.START, down);
    assertThat(three.raft().read(down)).isEqualTo(RaftNodes.found(1));
    assertThat(three.cluster().takeRemarks()).isEmpty();

    // Active damage is reapplied after a power loss.
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, new Seed(20_270))) {
      driver.play(
          "0s.. corrupt:target=%s,file=log,how=bit-flip".formatted(down),
          "1ms.. power-loss:target=%s".formatted(down));
      driver.await(FaultPhase.IN_FORCE, 2);

      driver.heal();

      assertThat(driver.details(FaultPhase.HEALED))
          .anySatisfy(detail -> assertThat(detail).contains("restored the original files"));
    }
    assertThat(three.raft().read(down)).isEqualTo(RaftNodes.found(1));
  }
}
