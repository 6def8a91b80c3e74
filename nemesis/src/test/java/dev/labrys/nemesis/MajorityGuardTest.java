package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the nemesis on a simulated cluster of three nodes that must keep its majority.
final class MajorityGuardTest {
  private static final long SECOND = 1_000_000_000L;
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N3 = NodeId.numbered(3);

  private final Simulation simulation = Simulations.start(3, new Seed(3));
  private final UnreliableCluster cluster = new UnreliableCluster(new SimCluster(simulation));
  private final List<FaultIncident> incidents = new ArrayList<>();

  private void play(String... lines) {
    cluster.protectMajority();
    new Nemesis(
            cluster,
            cluster.nodes(),
            new SimTimeline(simulation),
            new Seed(8).stream("nemesis"),
            _ -> {},
            incidents::add)
        .play(Plan.parse(String.join("\n", lines)), new Seed(1), () -> 0, () -> {});
  }

  private List<String> missed() {
    return incidents.stream()
        .filter(incident -> incident.phase() == FaultPhase.MISSED)
        .map(FaultIncident::detail)
        .toList();
  }

  @Test
  void injectsNothingWhileANodeIsDownOnItsOwn() throws IOException {
    play("5s..6s kill:target=n1", "20s..30s kill:target=n1");
    simulation.run(4 * SECOND);

    cluster.act(NodeAction.KILL, N3);
    // The first fault waits for half a minute, which also postpones the second.
    simulation.run(28 * SECOND);
    assertThat(incidents).extracting(FaultIncident::phase).containsExactly(FaultPhase.MISSED);
    assertThat(missed()).containsExactly("n3 does not answer");

    cluster.act(NodeAction.START, N3);
    simulation.run(16 * SECOND);
    assertThat(cluster.state(N1)).isEqualTo(NodeState.STOPPED);
  }

  @Test
  void healsAtOnceIfANodeThatMustRemainFallsSilent() throws IOException {
    play("5s..50s pause:target=n1");
    simulation.run(10 * SECOND);
    assertThat(cluster.state(N1)).isEqualTo(NodeState.PAUSED);

    cluster.act(NodeAction.KILL, N3);
    simulation.run(SECOND / 2);

    assertThat(cluster.state(N1)).isEqualTo(NodeState.RUNNING);
  }

  @Test
  void refusesAFaultThatWouldTakeTheMajorityTogetherWithAnother() {
    play("5s..20s pause:target=n1", "6s..7s kill:target=n2");
    simulation.run(10 * SECOND);

    assertThat(missed()).singleElement().asString().contains("fewer than 2 healthy nodes");
  }

  @Test
  void randomFaultsTakeTurnsSoThatNoneIsSkipped() {
    play("plan: [{faults: 'kill:target=one,pause:target=one', for: 60s}]");
    simulation.run(90 * SECOND);

    assertThat(missed()).isEmpty();
    assertThat(incidents)
        .filteredOn(incident -> incident.phase() == FaultPhase.HEALED)
        .hasSizeGreaterThan(3);
  }
}
