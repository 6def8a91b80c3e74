package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.RandomFaults;
import dev.labrys.nemesis.proxy.EmbeddedProxies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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

/// Tests the nemesis on three labrys-raft servers, as processes and in containers, with proxies
/// between them. `-Dstress` runs more rounds of random faults.
@Tag("night-clusters")
@ParameterizedClass
@MethodSource("dev.labrys.raft.system.RealCluster#deployments")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(3600)
// The cluster is started before all tests.
@SuppressWarnings("NullAway.Init")
final class NemesisOnRealClustersTest {
  private static final int ROUNDS = Boolean.getBoolean("stress") ? 10 : 1;
  private static final long MILLI = 1_000_000;
  private static final Seed SEED = new Seed(20_261);

  private static final List<String> FAULTS =
      List.of(
          "isolate:target=leader,direction=both",
          "isolate:target=one,direction=inbound",
          "isolate:target=leader,direction=outbound",
          "split:layout=halves",
          "split:layout=bridge",
          "split:layout=majorities-ring",
          "cut-clients:target=leader",
          "kill:target=one",
          "kill:target=majority",
          "kill:target=all",
          "stop:target=leader",
          "pause:target=leader",
          "stall-timers:target=leader",
          "timer-drift:target=minority,rate=-20%",
          "transfer:target=one",
          "remove:target=one",
          "pause:target=minority",
          "latency:target=all,delay=30ms,jitter=30ms",
          "unreliable:target=all,drop=10%,duplicate=5%,reorder=20%,delay=0s..26ms",
          "latency:target=leader,delay=600ms,jitter=0s");

  @Parameter private RealCluster.Deployment deployment;
  @TempDir private static Path parent;
  private Path folder;
  private EmbeddedProxies proxies;
  private RealCluster three;
  private boolean isStarted;
  private Cluster cluster;
  private RaftNodes raft;
  private List<NodeId> nodes;

  @BeforeParameterizedClassInvocation
  void start() throws IOException {
    isStarted = false;
    folder = parent.resolve(deployment.name());
    proxies = NemesisDriver.proxies();
    three = RealCluster.start(deployment, folder, proxies, Set.of(NodeProvision.TRACERS));
    isStarted = true;
    cluster = three.cluster();
    raft = three.raft();
    nodes = three.members();
  }

  @AfterParameterizedClassInvocation
  void end() throws IOException {
    if (!isStarted) {
      return;
    }
    try {
      three.close();
    } finally {
      proxies.close();
    }
  }

  @Test
  void isolatedLeaderIsReplacedAndBecomesFollower() throws IOException {
    raft.write(nodes, 1);
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      driver.play("0s.. isolate:target=leader,direction=both");
      driver.await(FaultPhase.IN_FORCE, 1);
      NodeId old = driver.hitFirst();
      List<NodeId> rest = nodes.stream().filter(node -> !node.equals(old)).toList();

      raft.write(rest, 2);
      NodeId next = raft.leader(rest);
      long behind = raft.committed(old);
      assertThat(raft.committed(next)).isGreaterThan(behind);

      driver.heal();
      assertThat(raft.read(old)).isEqualTo(RaftNodes.found(2));
    }
  }

  @Test
  void pausedLeaderIsSilentUntilResumed() throws IOException {
    raft.write(nodes, 1);
    NodeId old = raft.leader(nodes);
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      // By name, because a busy machine may elect another leader in the meantime.
      driver.play("0s.. pause:target=" + old);
      driver.await(FaultPhase.IN_FORCE, 1);

      assertThat(cluster.status(old)).isEmpty();
      raft.write(nodes.stream().filter(node -> !node.equals(old)).toList(), 2);
      driver.heal();

      assertThat(raft.read(old)).isEqualTo(RaftNodes.found(2));
    }
  }

  @Test
  void responsiveLeaderWithStalledTimersIsReplaced() throws IOException {
    raft.write(nodes, 1);
    NodeId old = raft.leader(nodes);
    long term = RaftNodes.found("a status", () -> cluster.status(old)).term();
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      driver.play("0s.. stall-timers:target=leader");
      driver.await(FaultPhase.IN_FORCE, 1);

      RaftNodes.until(
          "it knows of another term",
          () -> cluster.status(old).filter(now -> now.term() > term).isPresent());
      driver.heal();
      raft.write(nodes, 2);
    }
  }

  @Test
  void timersRunAtConfiguredRate() throws IOException {
    NodeId n2 = nodes.get(1);
    assertThatTimersGo(n2, 1);
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      driver.play("0s.. timer-drift:target=n2,rate=-50%", "0s..500ms kill:target=n2");
      driver.await(FaultPhase.HEALED, 1);

      assertThatTimersGo(n2, 0.5);
      assertThatTimersGo(nodes.getLast(), 1);
      driver.heal();
    }
    assertThatTimersGo(n2, 1);
  }

  /// Compares two clock readings that are far enough apart to make their latency negligible.
  private void assertThatTimersGo(NodeId node, double rate) {
    ClockLook first = ClockLook.at(raft, node);
    ClockLook last =
        RaftNodes.found(
            "a look much later",
            () ->
                Optional.of(ClockLook.at(raft, node))
                    .filter(look -> look.minSince(first) > 0.9 * look.maxSince(first)));

    assertThat((double) last.shown() - first.shown())
        .isBetween(rate * last.minSince(first) - 1e6, rate * last.maxSince(first) + 1e6);
  }

  /// A reading of a node's timer clock, taken between two instants.
  private record ClockLook(long before, long shown, long after) {
    static ClockLook at(RaftNodes raft, NodeId node) {
      return RaftNodes.found(
          "the status of " + node,
          () -> {
            long before = System.nanoTime();
            Optional<String> status = raft.statusField(node, "timer");
            long after = System.nanoTime();
            return status.map(shown -> new ClockLook(before, Long.parseLong(shown), after));
          });
    }

    long minSince(ClockLook other) {
      return before - other.after;
    }

    long maxSince(ClockLook other) {
      return after - other.before;
    }
  }

  /// Handshakes and pings still pass, so the connections stay open.
  @Test
  void leaderWhoseMessagesAreLostIsReplaced() throws IOException {
    raft.write(nodes, 1);
    NodeId old = raft.leader(nodes);
    long term = RaftNodes.found("a status", () -> cluster.status(old)).term();
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      driver.play("0s.. unreliable:target=leader,drop=100%,duplicate=0%,reorder=0%,delay=0s..0s");
      driver.await(FaultPhase.IN_FORCE, 1);

      RaftNodes.until(
          "it hears of another term",
          () -> cluster.status(old).filter(now -> now.term() > term).isPresent());
      driver.heal();
      raft.write(nodes, 2);
    }
  }

  @Test
  void removedNodeRejoinsWhenHealed() throws IOException {
    raft.write(nodes, 1);
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      driver.play("0s.. remove:target=leader");
      driver.await(FaultPhase.IN_FORCE, 1);
      NodeId removed = driver.hitFirst();
      List<NodeId> rest = nodes.stream().filter(node -> !node.equals(removed)).toList();

      raft.write(rest, 2);
      RaftNodes.until("the rest is the cluster", () -> raft.voters(raft.leader(rest)).equals(rest));
      driver.heal();

      RaftNodes.until("all are the cluster", () -> raft.voters(raft.leader(nodes)).equals(nodes));
      assertThat(raft.read(removed)).isEqualTo(RaftNodes.found(2));
    }
  }

  @Test
  void transfersLeadershipToTarget() throws IOException {
    raft.write(nodes, 1);
    NodeId old = raft.leader(nodes);
    NodeId next = nodes.stream().filter(node -> !node.equals(old)).findFirst().orElseThrow();
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      driver.play(
          Plan.parse(
              """
              plan:
                # Again and again, as a cluster may refuse; once it leads there is nothing to do.
                - {fault: "transfer:target=%s", repeat: 1000, quiet: 500ms}
              """
                  .formatted(next)),
          () -> 0);

      RaftNodes.until(next + " leads", () -> raft.leader(nodes).equals(next));
      driver.await(FaultPhase.IN_FORCE, 1);
      driver.heal();
    }
  }

  /// A command needs a round trip to a follower.
  @Test
  void latencyDelaysCommands() throws IOException {
    raft.write(nodes, 1);
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      driver.play("0s.. latency:target=all,delay=40ms,jitter=0s");
      driver.await(FaultPhase.IN_FORCE, 1);

      long start = System.nanoTime();
      raft.write(nodes, 2);
      assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(40 * MILLI);
      driver.heal();
    }
  }

  @Test
  void randomFaultsAreHealedAndTheClusterServes() throws IOException {
    for (int round = 1; round <= ROUNDS; round++) {
      Seed seed = new Seed(SEED.number() + round);
      RandomFaults faults =
          new RandomFaults(
              "any",
              FAULTS.stream().map(Fault::parse).toList(),
              new TimeRange(MILLI, 400 * MILLI),
              new TimeRange(MILLI, 1_500 * MILLI));
      Plan schedule =
          Plan.of(RandomFaults.draw(List.of(faults, faults), seed::stream, 0, 3_000 * MILLI));
      try (NemesisDriver driver = new NemesisDriver(cluster, nodes, seed)) {
        driver.play(schedule);
        RaftNodes.until("it is over", () -> driver.nowNanos() > 2_500 * MILLI);
        driver.heal();
      }
      raft.write(nodes, round);
      for (NodeId node : nodes) {
        assertThat(raft.read(node)).isEqualTo(RaftNodes.found(round));
      }
    }
  }
}
