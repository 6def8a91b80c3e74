package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.node.Observer;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.raft.sim.SimulatedRaft;
import dev.labrys.simulator.SimClient;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Tests plans on simulated clusters of labrys-raft, with clients.
final class PlanOnClusterTest {
  private static final long SECOND = 1_000_000_000L;

  @Test
  void fixedPlanMatchesItsSchedule() {
    String yaml =
        """
        plan:
          - wait: 1s..2s
          - fault: latency:target=all,delay=20ms,jitter=20ms
            for: 10s
            during:
              - faults: partition,kill,pause,interval=500ms,duration=1s..2s
                for: 8s
          - mix:
              - {fault: split:layout=bridge, for: 1s}
              - {weight: 2, fault: kill:target=minority, for: 1s..2s}
            repeat: 4
            quiet: 1s
        end:
          permanent: pause:target=one
        """;
    Trial played = new Trial(4, yaml).run(30);

    Plan schedule = ScheduleRecorder.record(Plan.parse(yaml), new Seed(4));
    Trial scheduled = new Trial(4, "plan: [{wait: 1000s}]");
    Nemesis nemesis =
        new Nemesis(
            scheduled.cluster,
            scheduled.cluster.nodes(),
            new SimTimeline(scheduled.simulation),
            new Seed(4).stream("nemesis"),
            _ -> {},
            scheduled.incidents::add);
    nemesis.play(schedule, new Seed(1), () -> 0, () -> {});
    scheduled.run(30);

    assertThat(played.times(FaultPhase.BEGINS)).hasSizeGreaterThan(6);
    assertThat(scheduled.text()).isEqualTo(played.text());
    assertThat(played.ends).hasSize(1);
    assertThat(played.incidents.getLast().fault().toString()).startsWith("pause:target=n");
    played.assertHealed();
  }

  @Test
  void situationEndsPlanAndLosesItsActor() {
    Trial trial =
        new Trial(
                5,
                """
                plan: [{fault: "isolate:target=leader,direction=both", at: 2s, for: 20s}]
                end: {at: 10s, from: 2s, when: [handover, new-leader], permanent: "kill:target=actor"}
                """)
            .run(12);

    assertThat(trial.ends).hasSize(1).allMatch(end -> end > 2 * SECOND && end < 4 * SECOND);
    assertThat(trial.times(FaultPhase.IN_FORCE)).containsExactly(2 * SECOND, trial.ends.getFirst());
  }

  @Test
  void planEndsOnTimeWithoutItsSituation() {
    Trial trial =
        new Trial(
                5,
                """
                plan: [{wait: 1s}]
                end: {at: 3s, when: handover, permanent: "kill:target=actor"}
                """)
            .run(5);

    assertThat(trial.times(FaultPhase.IN_FORCE)).containsExactly(3 * SECOND);
  }

  @Test
  void detectsElection() {
    Trial trial =
        new Trial(
            5,
            """
            plan:
              - when: election
                fault: kill:target=leader
                for: 2s
                repeat: 3
            """);

    trial.run(15);

    assertThat(trial.times(FaultPhase.IN_FORCE)).hasSize(3);
    assertThat(trial.times(FaultPhase.MISSED)).isEmpty();
    assertThat(trial.times(FaultPhase.BEGINS).getFirst()).isLessThan(SECOND);
    assertThat(trial.ends).containsExactly(trial.times(FaultPhase.HEALED).getLast());
    assertThat(trial.recorded).filteredOn(Entry.ConditionMet.class::isInstance).hasSize(3);
    trial.assertHealed();
  }

  @Test
  void detectsUncommittedTail() {
    Trial trial =
        new Trial(
            6,
            """
            plan:
              - at: 5s
                fault: isolate:target=leader,direction=inbound
                during:
                  - when: uncommitted=2
                    fault: kill:target=n1+n2+n3+n4+n5
                    for: 2s
            """);
    List<Long> tails = new ArrayList<>();
    trial.simulation.runUntil(
        () -> {
          boolean isKilled =
              trial.incidents.stream().anyMatch(each -> each.fault().toString().startsWith("kill"));
          if (!isKilled) {
            trial
                .cluster
                .leader()
                .flatMap(trial.cluster::status)
                .ifPresent(status -> tails.add(tail(status)));
          }
          return isKilled;
        },
        30 * SECOND);

    assertThat(tails.getLast()).isGreaterThanOrEqualTo(2);
    trial.run(30);
    assertThat(trial.times(FaultPhase.HEALED)).hasSize(2);
    trial.assertHealed();
  }

  private static long tail(NodeStatus leader) {
    return leader.log().last() - leader.log().committed();
  }

  @Test
  void detectsOperationsAndSnapshots() {
    Trial trial =
        new Trial(
            7,
            """
            plan:
              - {when: operations=100, fault: pause:target=one, for: 1s, repeat: 2}
              - {when: snapshot, fault: kill:target=one, for: 1s}
              - fault: pause:target=n1+n2+n3
                for: 3s
                during:
                  - {when: leaderless, fault: stop:target=n4, for: 1s}
            """);
    List<Long> completed = new ArrayList<>();
    trial.simulation.runUntil(
        () -> {
          if (completed.size() < trial.times(FaultPhase.BEGINS).size()) {
            completed.add(trial.succeeded);
          }
          return completed.size() == 3;
        },
        60 * SECOND);

    assertThat(completed.getFirst()).isBetween(100L, 110L);
    assertThat(completed.get(1)).isGreaterThanOrEqualTo(200);
    assertThat(trial.simulation.nodes())
        .anyMatch(
            node -> node.status().filter(status -> status.log().snapshot() >= 200).isPresent());
    trial.run(15);
    assertThat(trial.times(FaultPhase.BEGINS)).hasSize(5);
    trial.assertHealed();
  }

  @Test
  void clusterSettlesOnlyWhenEveryNodeHasCaughtUp() {
    Trial trial =
        new Trial(
            7,
            """
            plan:
              - together:
                  - {at: 1s, fault: isolate:target=n1, for: 4s}
                  - {at: 3s, fault: cut-clients:target=all, for: 8s}
                  - {at: 3s, when: settled, fault: pause:target=n2, for: 1s}
            """);
    trial.run(15);

    assertThat(trial.times(FaultPhase.BEGINS)).hasSize(3);
    assertThat(trial.times(FaultPhase.BEGINS).getLast()).isBetween(5 * SECOND, 7 * SECOND);
  }

  @Test
  void conditionTimeoutSkipsOnlyItsStep() {
    Trial trial =
        new Trial(
            8,
            """
            plan:
              - when: operations=1000000
                within: 3s
                fault: kill:target=all
                for: 1s
                repeat: 10
              - fault: pause:target=n1
                for: 1s
              - {when: operations=1000000, until: 6s, fault: kill:target=n2, for: 1s}
              - {fault: pause:target=n3, for: 1s}
            """);

    trial.run(10);

    assertThat(trial.text().lines())
        .containsExactly(
            new FaultIncident(
                    3 * SECOND,
                    0,
                    FaultPhase.MISSED,
                    Fault.parse("kill:target=all"),
                    "operations=1000000 was not observed within 3s")
                .toString(),
            new FaultIncident(3 * SECOND, 1, FaultPhase.BEGINS, Fault.parse("pause:target=n1"), "")
                .toString(),
            new FaultIncident(
                    3 * SECOND, 1, FaultPhase.IN_FORCE, Fault.parse("pause:target=n1"), "")
                .toString(),
            new FaultIncident(4 * SECOND, 1, FaultPhase.HEALING, Fault.parse("pause:target=n1"), "")
                .toString(),
            new FaultIncident(4 * SECOND, 1, FaultPhase.HEALED, Fault.parse("pause:target=n1"), "")
                .toString(),
            new FaultIncident(6 * SECOND, 2, FaultPhase.BEGINS, Fault.parse("pause:target=n3"), "")
                .toString(),
            new FaultIncident(
                    6 * SECOND, 2, FaultPhase.IN_FORCE, Fault.parse("pause:target=n3"), "")
                .toString(),
            new FaultIncident(7 * SECOND, 2, FaultPhase.HEALING, Fault.parse("pause:target=n3"), "")
                .toString(),
            new FaultIncident(7 * SECOND, 2, FaultPhase.HEALED, Fault.parse("pause:target=n3"), "")
                .toString());
    assertThat(trial.ends).containsExactly(7 * SECOND);
  }

  private static final String ALL =
      """
      plan:
        - together:
            - when: election
              mix:
                - {weight: 3, fault: "isolate:target=leader,direction=both", for: 1s..2s}
                - {fault: pause:target=leader, for: 100ms..900ms}
                - {when: uncommitted, within: 2s, fault: kill:target=leader, for: 1s}
              repeat: 1000
            - {when: operations=50, fault: stop:target=one, for: 1s..3s, until: 50s}
            - {faults: "partition,power-loss,stall-timers,interval=1s..9s", for: 50s}
            - {when: snapshot, within: 20s, fault: kill:target=minority, for: 1s}
      end: {at: 55s}
      """;

  @Test
  void isDeterministic() {
    for (int seed = 0; seed < 2; seed++) {
      Trial one = new Trial(seed, ALL).run(60);
      Trial other = new Trial(seed, ALL).run(60);

      assertThat(one.times(FaultPhase.BEGINS)).hasSizeGreaterThan(10);
      assertThat(one.text()).isEqualTo(other.text());
      assertThat(one.recorded).isEqualTo(other.recorded);
      assertThat(one.stepsHash).isEqualTo(other.stepsHash);
      assertThat(one.ends).containsExactly(55 * SECOND);
    }
  }

  @Test
  void healsCompletelyAfterAnyPrefix() {
    for (int seconds = 0; seconds < 60; seconds += 11) {
      Trial trial = new Trial(9, ALL).run(seconds);
      trial.assertHealed();
      int told = trial.incidents.size();
      trial.run(10);
      assertThat(trial.incidents).hasSize(told);
      assertThat(trial.cluster.leader()).isPresent();
    }
  }

  /// A cluster that runs under the faults of a plan.
  private static final class Trial {
    private final List<FaultIncident> incidents = new ArrayList<>();
    private final List<Long> ends = new ArrayList<>();
    private final Simulation simulation;
    private final UnreliableCluster cluster;
    private final List<Entry> recorded = new ArrayList<>();
    private final Nemesis nemesis;
    private long succeeded;
    private long stepsHash;

    Trial(long seed, String yaml) {
      SimulatedRaft raft = Simulations.raft("snapshot-entries=200");
      simulation = Simulations.start(raft, 5, 5, new Seed(seed));
      simulation.observe(
          new Observer() {
            @Override
            public void stepped(long nanos, int node) {
              stepsHash = 31 * (31 * stepsHash + nanos) + node;
            }
          });
      cluster = new UnreliableCluster(new SimCluster(simulation));

      for (int client = 0; client < 4; client++) {
        call(
            new SimClient(
                simulation, raft, SupportedOperations.KEY_VALUE, client + 1, false, 5 * SECOND),
            client);
      }
      nemesis =
          new Nemesis(
              cluster,
              cluster.nodes(),
              new SimTimeline(simulation),
              new Seed(seed).stream("nemesis"),
              recorded::add,
              incidents::add);
      LongSupplier completed = () -> succeeded;
      nemesis.play(
          Plan.parse(yaml), new Seed(seed), completed, () -> ends.add(simulation.nowNanos()));
    }

    private void call(SimClient client, int number) {
      client.invoke(
          new Action("counter", "increment", Value.of(number), Value.nil()),
          reply -> {
            succeeded += reply.outcome() instanceof Outcome.Ok ? 1 : 0;
            simulation.after(100_000_000, () -> call(client, number));
          });
    }

    Trial run(long seconds) {
      simulation.run(seconds * SECOND);
      return this;
    }

    List<Long> times(FaultPhase phase) {
      return incidents.stream()
          .filter(each -> each.phase() == phase)
          .map(FaultIncident::timeNanos)
          .toList();
    }

    String text() {
      return incidents.stream().map(FaultIncident::toString).collect(Collectors.joining("\n"));
    }

    void assertHealed() {
      List<List<String>> told = new ArrayList<>();
      nemesis.healAll(told::add);
      assertThat(told).containsExactly(List.of());
      assertThat(cluster.nodes()).allMatch(node -> cluster.state(node) == NodeState.RUNNING);
      assertThat(cluster.links()).isEmpty();
      assertThat(times(FaultPhase.HEALED)).hasSameSizeAs(times(FaultPhase.BEGINS));
    }
  }
}
