package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests leadership transfers and temporary membership changes in simulation.
final class MembersTest {
  private static final long SECOND = 1_000_000_000L;

  private final Simulations.Voters voters = new Simulations.Voters();
  private final Simulation simulation = Simulations.start(5, new Seed(11), voters);
  private final SimCluster cluster = new SimCluster(simulation);
  private final List<FaultIncident> incidents = new ArrayList<>();
  private final Nemesis nemesis =
      new Nemesis(
          cluster,
          cluster.nodes(),
          new SimTimeline(simulation),
          new Seed(12).stream("nemesis"),
          _ -> {},
          incidents::add);

  private List<FaultPhase> phases() {
    return incidents.stream().map(FaultIncident::phase).toList();
  }

  private void play(String... lines) {
    nemesis.play(Plan.parse(String.join("\n", lines)), new Seed(1), () -> 0, () -> {});
  }

  private NodeId leader() {
    return cluster.leader().orElseThrow();
  }

  @Test
  void transfersLeadership() {
    play("5s..6s transfer:target=one");

    simulation.run(5 * SECOND - 1);
    NodeId before = leader();
    simulation.run(SECOND);

    assertThat(phases()).containsExactly(FaultPhase.BEGINS, FaultPhase.IN_FORCE, FaultPhase.HEALED);
    assertThat(incidents.getFirst().fault().toString()).isEqualTo("transfer:target=" + leader());
    assertThat(leader()).isNotEqualTo(before);
  }

  @Test
  void leadershipIsNotTransferredToTheLeader() {
    simulation.run(5 * SECOND);
    play("5s.. transfer:target=leader", "6s.. transfer:target=" + leader());

    simulation.run(2 * SECOND);

    assertThat(phases()).containsExactly(FaultPhase.MISSED, FaultPhase.MISSED);
  }

  @Test
  void removedNodeRejoinsWhenHealed() {
    play("5s..15s remove:target=n1+n2", "8s..12s remove:target=leader");

    simulation.run(7 * SECOND);
    assertThat(voters.seenBy(leader())).containsExactly(3, 4, 5);
    NodeId removed = leader();
    simulation.run(4 * SECOND);
    assertThat(voters.seenBy(leader()))
        .hasSize(2)
        .doesNotContain(1, 2, cluster.nodes().indexOf(removed) + 1);
    simulation.run(3 * SECOND);
    assertThat(voters.seenBy(leader())).containsExactly(3, 4, 5);
    simulation.run(6 * SECOND);

    assertThat(phases()).filteredOn(FaultPhase.IN_FORCE::equals).hasSize(2);
    assertThat(phases()).filteredOn(FaultPhase.HEALED::equals).hasSize(2);
    for (NodeId each : cluster.nodes()) {
      assertThat(voters.seenBy(each)).containsExactly(1, 2, 3, 4, 5);
    }
  }

  @Test
  void neverRemovesAllMembers() {
    play("5s.. remove:target=n1+n2+n3", "8s.. remove:target=n4+n5", "9s.. remove:target=all");

    simulation.run(15 * SECOND);

    assertThat(phases())
        .containsExactly(
            FaultPhase.BEGINS, FaultPhase.IN_FORCE, FaultPhase.MISSED, FaultPhase.MISSED);
    assertThat(voters.seenBy(leader())).containsExactly(4, 5);
  }

  @Test
  void changeCompletesOnceQuorumReturns() {
    play(
        "5s..30s remove:target=n1",
        "5s..20s isolate:target=n2+n3+n4,direction=both",
        "5s..20s cut:links=n2<>n3+n2<>n4+n3<>n4");

    simulation.run(15 * SECOND);
    assertThat(phases()).filteredOn(FaultPhase.IN_FORCE::equals).hasSize(2);
    simulation.run(10 * SECOND);
    assertThat(phases()).filteredOn(FaultPhase.IN_FORCE::equals).hasSize(3);
    assertThat(voters.seenBy(leader())).containsExactly(2, 3, 4, 5);
    simulation.run(10 * SECOND);

    assertThat(phases()).filteredOn(FaultPhase.HEALED::equals).hasSize(3);
    assertThat(voters.seenBy(leader())).containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void missesChangeThatCannotCompleteInTime() {
    play("5s..30s pause:target=n2+n3+n4", "6s..9s remove:target=n1");
    simulation.run(15 * SECOND);
    assertThat(phases())
        .containsExactly(
            FaultPhase.BEGINS, FaultPhase.IN_FORCE, FaultPhase.BEGINS, FaultPhase.HEALING);
    simulation.run(20 * SECOND);

    assertThat(phases().subList(4, phases().size()))
        .contains(FaultPhase.MISSED, FaultPhase.HEALED)
        .doesNotContain(FaultPhase.FAILED, FaultPhase.IN_FORCE);
    assertThat(voters.seenBy(leader())).containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void restoresFullMembershipAtEnd() {
    play("5s.. remove:target=minority", "6s.. kill:target=majority");
    simulation.run(10 * SECOND);
    List<List<String>> told = new ArrayList<>();

    nemesis.healAll(told::add);
    assertThat(told).isEmpty();
    simulation.run(20 * SECOND);

    assertThat(told).containsExactly(List.of());
    assertThat(phases()).filteredOn(FaultPhase.HEALED::equals).hasSize(2);
    assertThat(voters.seenBy(leader())).containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void changeFailsEarlyIfLeaderIsOverdue() {
    play("5s..200s kill:target=all", "6s..190s remove:target=n1");
    simulation.run(10 * SECOND);

    nemesis.setLeaderTimeout(3 * SECOND);

    simulation.run(2 * SECOND);
    assertThat(phases()).doesNotContain(FaultPhase.FAILED);
    simulation.run(2 * SECOND);
    assertThat(phases()).endsWith(FaultPhase.FAILED);
  }

  @Test
  void changeTimesOutAfterOneMinute() {
    play("5s..200s pause:target=n2+n3+n4", "6s..190s remove:target=n1");
    simulation.run(100 * SECOND);

    assertThat(phases())
        .containsExactly(
            FaultPhase.BEGINS, FaultPhase.IN_FORCE, FaultPhase.BEGINS, FaultPhase.FAILED);
    simulation.run(110 * SECOND);
    assertThat(voters.seenBy(leader())).containsExactly(1, 2, 3, 4, 5);
  }
}
