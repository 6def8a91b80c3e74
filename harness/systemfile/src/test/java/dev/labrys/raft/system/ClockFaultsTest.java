package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultPhase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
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

/// Tests clock faults on real servers, as the servers observe them.
@Tag("night-clusters")
@ParameterizedClass
@MethodSource("dev.labrys.raft.system.RealCluster#deployments")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
// The cluster is started before all tests.
@SuppressWarnings("NullAway.Init")
final class ClockFaultsTest {
  private static final Seed SEED = new Seed(20_265);
  private static final NodeId N2 = NodeId.numbered(2);

  /// The apparent skew of a correct clock, due to the latency of the response.
  private static final long SLACK = 10_000;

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
    three = RealCluster.start(deployment, folder, Links.direct(), Set.of(NodeProvision.TRACERS));
    isStarted = true;
    nodes = three.members();
  }

  @AfterParameterizedClassInvocation
  void end() throws IOException {
    if (isStarted) {
      three.close();
    }
  }

  /// How far `node` is ahead of this machine, in milliseconds.
  private long ahead(NodeId node) {
    long shown =
        RaftNodes.found(
            "the clock of " + node,
            () -> three.raft().statusField(node, "clock").map(Long::valueOf));
    return shown - System.currentTimeMillis();
  }

  private void assertThatAllAreRight() {
    for (NodeId each : nodes) {
      assertThat(ahead(each)).isBetween(-SLACK, SLACK);
    }
  }

  @Test
  void clockJumpAffectsOnlyItsNode() throws IOException {
    assertThatAllAreRight();
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      driver.play("0s.. clock-jump:target=n2,offset=-1h", "0s.. clock-jump:target=n3,offset=2h");
      driver.await(FaultPhase.IN_FORCE, 2);

      assertThat(ahead(N2)).isBetween(-3_600_000 - SLACK, -3_600_000 + SLACK);
      assertThat(ahead(nodes.getLast())).isBetween(7_200_000 - SLACK, 7_200_000 + SLACK);
      assertThat(ahead(nodes.getFirst())).isBetween(-SLACK, SLACK);
      three.raft().write(nodes, 1);
      driver.heal();
    }
    assertThatAllAreRight();
    three.raft().write(nodes, 2);
  }

  /// The fault also applies to a node that starts during it, or that is paused when it begins.
  @Test
  void clockSkewSurvivesRestartAndPause() throws IOException {
    NodeId n3 = nodes.getLast();
    three.cluster().act(NodeAction.PAUSE, n3);
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      driver.play("0s.. clock-jump:target=n2+n3,offset=1h", "0s..1s kill:target=n2");
      driver.await(FaultPhase.HEALED, 1);
      three.cluster().act(NodeAction.RESUME, n3);

      assertThat(ahead(N2)).isBetween(3_600_000 - SLACK, 3_600_000 + SLACK);
      assertThat(ahead(n3)).isBetween(3_600_000 - SLACK, 3_600_000 + SLACK);
      driver.heal();
    }
    assertThatAllAreRight();
  }

  @Test
  void clockDriftGrowsUntilHealed() throws IOException {
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      driver.play("0s.. clock-drift:target=n2,rate=99%");
      driver.await(FaultPhase.IN_FORCE, 1);

      long first = ahead(N2);
      RaftNodes.until("it has drifted", () -> ahead(N2) > first + 1_500);
      driver.heal();
    }
    assertThatAllAreRight();
  }

  @Test
  void clockStrobeAlternates() throws IOException {
    try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
      driver.play("0s.. clock-strobe:target=n2,offset=1h,period=400ms");
      driver.await(FaultPhase.IN_FORCE, 1);

      for (int jumps = 0; jumps < 3; jumps++) {
        RaftNodes.until("it is ahead", () -> ahead(N2) > 1_800_000);
        RaftNodes.until("it is right", () -> ahead(N2) < 1_800_000);
      }
      driver.heal();
    }
    assertThatAllAreRight();
  }
}
