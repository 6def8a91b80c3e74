package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

/// Tests the disk faults on a device of the node's own, and on that of the host.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
// The cluster is started before all tests.
@SuppressWarnings("NullAway.Init")
abstract class DiskFaultsContract {
  static final Seed SEED = new Seed(20_267);

  private static final String LONG_VALUE = "x".repeat(500_000);

  @Parameter private RealCluster.Deployment deployment;

  /// Without Pre-Vote, an isolated server keeps persisting new terms, and so notices that its disk
  /// has failed.
  private static final List<String> WITHOUT_PRE_VOTE = List.of("--set", "pre-vote=false");

  private Path folder;
  RealCluster three;
  private boolean isStarted;
  List<NodeId> nodes;

  /// Returns whether each node has a device of its own.
  abstract boolean hasDisks();

  @BeforeParameterizedClassInvocation(injectArguments = false)
  void start(@TempDir Path parent) throws IOException {
    isStarted = false;
    folder = parent.resolve(deployment.name());
    Set<NodeProvision> provisions =
        hasDisks()
            ? Set.of(NodeProvision.OWN_DISKS, NodeProvision.TRACERS)
            : Set.of(NodeProvision.TRACERS);
    three = RealCluster.start(deployment, folder, Links.direct(), provisions, WITHOUT_PRE_VOTE);
    isStarted = true;
    nodes = three.members();
    if (hasDisks()) {
      three.assume(Capability.LOSE_UNSYNCED_WRITES);
    }
    three.raft().write(nodes, 1);
  }

  @AfterParameterizedClassInvocation
  void end() throws IOException {
    if (isStarted) {
      three.close();
      if (hasDisks()) {
        assertThat(Files.readString(Path.of("/proc/self/mountinfo")))
            .doesNotContain(folder.toString());
      }
    }
  }

  void assertThatAllHave(int value) {
    for (NodeId each : nodes) {
      assertThat(three.raft().read(each)).isEqualTo(RaftNodes.found(value));
    }
  }

  private boolean isAcknowledged() {
    // Try every node, because the leader may not be known yet.
    return nodes.stream().filter(node -> three.raft().isWritten(node, LONG_VALUE)).count() > 0;
  }

  /// Asserts that all servers exit with the reason on their next write, and acknowledge nothing.
  ///
  /// @param writes the number of writes that may still fit in preallocated space
  void assertThatAllEnd(String fault, String reason, int writes) throws IOException {
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      driver.play("0s.. " + fault);
      driver.await(FaultPhase.IN_FORCE, 1);

      int acknowledged = 0;
      while (isAcknowledged()) {
        acknowledged++;
      }
      assertThat(acknowledged).isLessThanOrEqualTo(writes);
      // Elections continue until every server has had to write.
      for (NodeId each : nodes) {
        RaftNodes.until(
            each + " has ended", () -> three.cluster().state(each) == NodeState.STOPPED);
        assertThat(three.cluster().log(each).orElseThrow())
            .content()
            .contains("storage-failed", reason);
      }
      driver.heal();
    }
    three.raft().write(nodes, 3);
    assertThatAllHave(3);
  }

  @Test
  void acknowledgesNothingWhileMajorityOfDisksStall() throws IOException {
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      driver.play("0s.. disk-stall:target=majority");
      driver.await(FaultPhase.IN_FORCE, 1);

      assertThat(isAcknowledged()).isFalse();
      assertThat(nodes.stream().map(three.cluster()::state))
          .allMatch(state -> state == NodeState.RUNNING);
      driver.heal();
    }
    three.raft().write(nodes, 3);
    assertThatAllHave(3);
  }
}
