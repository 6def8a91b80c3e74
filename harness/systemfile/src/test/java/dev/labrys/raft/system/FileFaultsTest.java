package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeAction;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests changes to the files of real servers while they are down. Skipped if the user may not
/// modify the engine's volumes.
@Tag("night-clusters")
@ParameterizedClass
@MethodSource("dev.labrys.raft.system.RealCluster#deployments")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
// The cluster is started before all tests.
@SuppressWarnings("NullAway.Init")
final class FileFaultsTest {
  private static final Seed SEED = new Seed(20_269);
  private static final NodeId N2 = NodeId.numbered(2);

  @Parameter private RealCluster.Deployment deployment;
  @TempDir private static Path parent;
  private Path folder;
  private RealCluster three;
  private boolean isStarted;
  private List<NodeId> nodes;

  @BeforeParameterizedClassInvocation
  void start() throws IOException {
    isStarted = false;
    folder = parent.resolve(deployment.name());
    three = RealCluster.start(deployment, folder, Links.direct(), Set.of(NodeProvision.BACKUPS));
    isStarted = true;
    three.assume(Capability.DAMAGE_FILES);
    nodes = three.members();
    for (int value = 1; value <= 5; value++) {
      three.raft().write(nodes, value);
    }
    assertThat(three.raft().read(N2)).isEqualTo(RaftNodes.found(5));
  }

  @AfterParameterizedClassInvocation
  void end() throws IOException {
    if (isStarted) {
      three.close();
      try (Stream<Path> left = Files.list(folder.resolve("run"))) {
        assertThat(left.map(file -> file.getFileName().toString()))
            .allMatch(name -> name.matches("n[1-4](.log|.events)?"));
      }
    }
  }

  private String said() throws IOException {
    return Files.readString(three.cluster().log(N2).orElseThrow());
  }

  private String lastStart() throws IOException {
    return said().lines().filter(line -> line.contains("\"event\":\"start\"")).toList().getLast();
  }

  /// Injects a fault that stops n2, heals it, and waits until n2 serves again.
  ///
  /// @return the details of the healing
  private String driver(String fault) throws IOException {
    return driver(fault, () -> {});
  }

  /// An action to run after the nemesis has finished.
  private interface Afterwards {
    void happens() throws IOException;
  }

  /// A leader does not resend entries that a follower has already acknowledged.
  private void changeTheLeader() throws IOException {
    NodeId old = three.raft().leader(nodes);
    three.cluster().act(NodeAction.KILL, old);
    three.raft().write(nodes, 6);
    three.cluster().act(NodeAction.START, old);
  }

  private String driver(String fault, Afterwards afterwards) throws IOException {
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      driver.play("0s.. " + fault);
      driver.await(FaultPhase.IN_FORCE, 1);
      assertThat(three.cluster().state(N2)).isEqualTo(NodeState.STOPPED);
      three.raft().write(nodes, 6);

      driver.heal();
      afterwards.happens();
      assertThat(three.raft().read(N2)).isEqualTo(RaftNodes.found(6));
      return driver.details(FaultPhase.HEALED).getFirst();
    }
  }

  private void assertThatRefuses(String fault, String reason) throws IOException {
    assertThat(driver(fault)).contains("restored the original files");
    assertThat(three.cluster().log(N2).orElseThrow()).content().contains(reason);
  }

  @Test
  void rejectsAnyBitFlipAndServesOnceRestored() throws IOException {
    assertThatRefuses(
        "corrupt:target=n2,file=log,how=bit-flip", "checksum mismatch in the log file");
    assertThatRefuses(
        "corrupt:target=n2,file=vote,how=bit-flip", "checksum mismatch in the vote file");
    assertThatRefuses(
        "corrupt:target=n2,file=snapshot,how=bit-flip", "checksum mismatch in the snapshot file");
  }

  @Test
  void rejectsTruncatedFile() throws IOException {
    assertThatRefuses(
        "corrupt:target=n2,file=snapshot,how=truncate", "the snapshot file has the wrong length");
  }

  @Test
  void truncatesTornLastWrite() throws IOException {
    assertThat(driver("corrupt:target=n2,file=log,how=torn-write")).isEmpty();

    // Later records would be unreadable if they had been appended behind the torn one.
    three.cluster().act(NodeAction.KILL, N2);
    three.cluster().act(NodeAction.START, N2);
    assertThat(three.raft().read(N2)).isEqualTo(RaftNodes.found(6));
  }

  @Test
  void wipedNodeCatchesUpFromTheNextLeader() throws IOException {
    assertThat(driver("wipe:target=n2", this::changeTheLeader)).isEmpty();

    assertThat(lastStart()).contains("\"stored-term\":0", "\"entries\":0");
  }

  @Test
  void rollbackRestoresFilesOfLastStart() throws IOException {
    three.cluster().act(NodeAction.KILL, N2);
    three.cluster().act(NodeAction.START, N2);
    assertThat(driver("roll-back:target=n2", this::changeTheLeader)).isEmpty();

    assertThat(lastStart()).doesNotContain("\"stored-term\":0");
  }

  /// The first damage wins, and the files from before it are the ones that are preserved.
  @Test
  void damageOverlapsWithOtherFaults() throws IOException {
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      driver.play(
          "0s..600ms corrupt:target=n2,file=vote,how=bit-flip",
          "200ms..1s corrupt:target=n2,file=log,how=bit-flip",
          "300ms..800ms kill:target=n2",
          "400ms..900ms pause:target=n2");
      driver.await(FaultPhase.HEALED, 4);
      driver.heal();
    }
    three.raft().write(nodes, 6);
    assertThat(three.raft().read(N2)).isEqualTo(RaftNodes.found(6));
  }
}
