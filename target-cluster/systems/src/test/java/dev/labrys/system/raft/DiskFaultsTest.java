package dev.labrys.system.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.history.Seed;
import dev.labrys.record.FaultPhase;
import dev.labrys.record.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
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

/// Tests disk faults on real servers: simulated by the server on any machine, and on real devices
/// as root. The latter tests are skipped without root.
@Tag("full")
@ParameterizedClass
@MethodSource("places")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
// The cluster is started before all tests.
@SuppressWarnings("NullAway.Init")
final class DiskFaultsTest {
  private static final Seed SEED = new Seed(20_267);
  private static final long MILLI = 1_000_000;
  private static final String LONG_VALUE = "x".repeat(500_000);

  @Parameter private Place place;

  /// Without Pre-Vote, an isolated server keeps persisting new terms, and so notices that its disk
  /// has failed.
  private static final List<String> WITHOUT_PRE_VOTE = List.of("--set", "pre-vote=false");

  @TempDir private static Path parent;
  private Path folder;
  private RealCluster three;
  private boolean isStarted;
  private List<NodeId> nodes;

  enum Place {
    PROCESSES(RealCluster.Deployment.PROCESSES, false),
    PROCESSES_WITH_DISKS(RealCluster.Deployment.PROCESSES, true),
    CONTAINERS(RealCluster.Deployment.CONTAINERS, false),
    CONTAINERS_WITH_DISKS(RealCluster.Deployment.CONTAINERS, true);

    private final RealCluster.Deployment deployment;
    private final boolean hasDisks;

    Place(RealCluster.Deployment deployment, boolean hasDisks) {
      this.deployment = deployment;
      this.hasDisks = hasDisks;
    }

    private Set<NodeProvision> provisions() {
      return hasDisks ? Set.of(NodeProvision.OWN_DISKS) : Set.of();
    }
  }

  /// Covers processes and containers, and both kinds of disks, once each; with
  /// `-Dnightly=containers`, all four combinations.
  static List<Place> places() {
    return RealCluster.isContainerNight()
        ? List.of(Place.values())
        : List.of(Place.PROCESSES, Place.CONTAINERS_WITH_DISKS);
  }

  @BeforeParameterizedClassInvocation
  void start() throws IOException {
    isStarted = false;
    folder = parent.resolve(place.name());
    three =
        RealCluster.start(
            place.deployment, folder, Links.direct(), place.provisions(), WITHOUT_PRE_VOTE);
    isStarted = true;
    nodes = three.members();
    if (place.hasDisks) {
      three.assume(Capability.LOSE_UNSYNCED_WRITES);
    }
    three.raft().write(nodes, 1);
  }

  @AfterParameterizedClassInvocation
  void end() throws IOException {
    if (isStarted) {
      three.close();
      if (place.hasDisks) {
        assertThat(Files.readString(Path.of("/proc/self/mountinfo")))
            .doesNotContain(folder.toString());
      }
    }
  }

  /// Skips the test on real disks: faults that the server simulates don't depend on them.
  private void assumeNoDisks() {
    Assumptions.assumeFalse(place.hasDisks, "independent of the kind of disk");
  }

  private void assertThatAllHave(int value) {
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
  private void assertThatAllEnd(String fault, String reason, int writes) throws IOException {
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
  void fullDiskStopsServersWithoutDataLoss() throws IOException {
    assertThatAllEnd("disk-full:target=all", "No space left on device", place.hasDisks ? 10 : 0);
  }

  @Test
  void failedSyncStopsServersWithoutDataLoss() throws IOException {
    assumeNoDisks();
    assertThatAllEnd("disk-error:target=all", "Input/output error", 0);
  }

  @Test
  void readOnlyDiskStopsServersWithoutDataLoss() throws IOException {
    assumeNoDisks();
    assertThatAllEnd("disk-read-only:target=all", "Read-only file system", 0);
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

  /// A stalled disk does not prevent killing or pausing a node.
  @Test
  void stallOverlapsWithOtherFaults() throws IOException {
    assumeNoDisks();
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      driver.play(
          "0s.. disk-stall:target=one", "100ms..1s pause:target=all", "1500ms..2s kill:target=all");
      driver.await(FaultPhase.HEALED, 2);
      driver.heal();
    }
    three.raft().write(nodes, 2);
    assertThatAllHave(2);
  }

  @Test
  void slowDiskDelaysWrites() throws IOException {
    assumeNoDisks();
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      // Short enough to allow elections, since a busy machine may depose the leader.
      driver.play("0s.. disk-slow:target=all,delay=100ms");
      driver.await(FaultPhase.IN_FORCE, 1);

      long start = System.nanoTime();
      three.raft().write(nodes, 2);
      assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(100 * MILLI);
      driver.heal();
    }
    assertThatAllHave(2);
  }

  @Test
  void acknowledgedWritesSurviveAClusterWidePowerLoss() throws IOException {
    three.assume(Capability.LOSE_UNSYNCED_WRITES);
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      IntStream.rangeClosed(2, 50).forEach(value -> three.raft().write(nodes, value));
      driver.play("0s..1s power-loss:target=all");
      driver.await(FaultPhase.HEALED, 1);
      assertThatAllHave(50);

      driver.heal();
    }
    three.raft().write(nodes, 51);
    assertThatAllHave(51);
  }
}
