package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Setup;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.RandomFaults;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the nemesis on simulated clusters of labrys-raft.
final class NemesisTest {
  private static final long SECOND = 1_000_000_000L;
  private static final NodeId N2 = NodeId.numbered(2);

  private static final List<String> ALL =
      List.of(
          "isolate:target=one,direction=both",
          "isolate:target=leader,direction=inbound",
          "isolate:target=majority-with-leader,direction=outbound",
          "split:layout=halves",
          "split:layout=bridge",
          "split:layout=majorities-ring",
          "split:layout=chain",
          "split:layout=star",
          "cut:links=n1<>n2+n3>n1",
          "cut-clients:target=leader",
          "kill:target=minority",
          "kill:target=all",
          "stop:target=one",
          "pause:target=leader",
          "pause:target=majority",
          "stall-timers:target=leader",
          "stall-timers:target=all",
          "latency:target=all,delay=50ms,jitter=50ms",
          "latency:target=leader,delay=2s,jitter=0s",
          "stall-timers:target=one",
          "power-loss:target=majority",
          "disk-full:target=leader",
          "disk-stall:target=one",
          "disk-stall:target=leader",
          "disk-error:target=leader",
          "disk-read-only:target=one",
          "disk-slow:target=all,delay=100ms",
          "transfer:target=one",
          "transfer:target=minority",
          "remove:target=leader",
          "remove:target=minority",
          "disk-full:target=followers");

  private final Simulation simulation = Simulations.start(5, new Seed(3));
  private final UnreliableCluster cluster = new UnreliableCluster(new SimCluster(simulation));
  private final List<FaultIncident> incidents = new ArrayList<>();
  private final List<Entry> recorded = new ArrayList<>();
  private final Nemesis nemesis = nemesis(cluster);

  private Nemesis nemesis(Cluster target) {
    return new Nemesis(
        target,
        target.nodes(),
        new SimTimeline(simulation),
        new Seed(8).stream("nemesis"),
        recorded::add,
        incidents::add);
  }

  private static List<Entry.FaultChanged> changes(List<Entry> entries) {
    return entries.stream()
        .filter(Entry.FaultChanged.class::isInstance)
        .map(Entry.FaultChanged.class::cast)
        .toList();
  }

  private List<FaultPhase> phases() {
    return incidents.stream().map(FaultIncident::phase).toList();
  }

  private void play(String... lines) {
    nemesis.play(Plan.parse(String.join("\n", lines)), new Seed(1), () -> 0, () -> {});
  }

  /// A timeline on which each action takes eight seconds to complete.
  private record SlowTimeline(Timeline timeline) implements Timeline {
    @Override
    public long nowNanos() {
      return timeline.nowNanos();
    }

    @Override
    public void at(long timeNanos, Runnable task) {
      timeline.at(timeNanos, task);
    }

    @Override
    public void perform(String lane, long timeout, Work work, Consumer<Optional<Exception>> then) {
      at(nowNanos() + 8 * SECOND, () -> timeline.perform(lane, timeout, work, then));
    }
  }

  @Test
  void healsBeforeInjectingAtSameTime() {
    play("1s..2s kill:target=n1", "2s..3s kill:target=n1");
    simulation.run(4 * SECOND);

    assertThat(incidents).extracting(FaultIncident::entry).contains(0L, 1L).isSorted();
  }

  @ParameterizedTest
  @CsvSource({"kill:target=n1, pause:target=n1", "isolate:target=n1, cut:links=n1<>n2"})
  void aFaultThatAnotherHidesIsNotInForceBeforeThatOne(String first, String second) {
    new Nemesis(
            cluster,
            cluster.nodes(),
            new SlowTimeline(new SimTimeline(simulation)),
            new Seed(8).stream("nemesis"),
            recorded::add,
            incidents::add)
        .play(
            Plan.parse("1s..30s %s\n2s..30s %s".formatted(first, second)),
            new Seed(1),
            () -> 0,
            () -> {});

    simulation.run(20 * SECOND);

    assertThat(incidents)
        .filteredOn(incident -> incident.phase() == FaultPhase.IN_FORCE)
        .hasSize(2)
        .allMatch(incident -> incident.timeNanos() >= 9 * SECOND);
  }

  @Test
  void faultsDoNotPileUpBehindASlowRestart() {
    Timeline slow = new SlowTimeline(new SimTimeline(simulation));
    new Nemesis(
            cluster,
            cluster.nodes(),
            slow,
            new Seed(8).stream("nemesis"),
            recorded::add,
            incidents::add)
        .play(
            Plan.parse(
                """
                1s..2s kill:target=n1
                11s..12s kill:target=n1
                16s..17s kill:target=n1
                16s..17s kill:target=n2
                35s..36s kill:target=n1
                """),
            new Seed(1),
            () -> 0,
            () -> {});

    simulation.run(40 * SECOND);

    assertThat(incidents)
        .filteredOn(incident -> incident.phase() == FaultPhase.MISSED)
        .extracting(incident -> incident.fault() + " at " + incident.timeNanos() / SECOND)
        .containsExactly("kill:target=n1 at 16");
  }

  @Test
  void listenerExceptionsDoNotAbortHealing() {
    AtomicBoolean isFull = new AtomicBoolean();
    AtomicReference<List<String>> stays = new AtomicReference<>();
    Nemesis unheard =
        new Nemesis(
            cluster,
            cluster.nodes(),
            new SimTimeline(simulation),
            new Seed(8).stream("nemesis"),
            recorded::add,
            _ -> {
              if (isFull.get()) {
                throw new UncheckedIOException(new IOException("no space left"));
              }
            });
    unheard.play(
        Plan.parse("1s..60s cut:links=n2>n1\n1s..60s pause:target=n3"),
        new Seed(1),
        () -> 0,
        () -> {});
    simulation.run(2 * SECOND);
    isFull.set(true);

    assertThatThrownBy(() -> unheard.healAll(stays::set)).isInstanceOf(UncheckedIOException.class);
    simulation.run(SECOND);

    assertThat(cluster.links()).isEmpty();
    assertThat(cluster.state(NodeId.numbered(3))).isEqualTo(NodeState.RUNNING);
    assertThat(stays.get()).isEmpty();
  }

  @Test
  void faultIsActiveFromStartToEnd() {
    play("2s..4s cut:links=n2>n1");

    simulation.run(2 * SECOND - 1);
    assertThat(cluster.links()).isEmpty();
    simulation.run(1);
    assertThat(cluster.links()).containsOnlyKeys(DirectedLink.between(N2, NodeId.numbered(1)));
    simulation.run(2 * SECOND);
    assertThat(cluster.links()).isEmpty();

    assertThat(incidents)
        .containsExactly(
            new FaultIncident(2 * SECOND, 0, FaultPhase.BEGINS, Fault.parse("cut:links=n2>n1"), ""),
            new FaultIncident(
                2 * SECOND, 0, FaultPhase.IN_FORCE, Fault.parse("cut:links=n2>n1"), ""),
            new FaultIncident(
                4 * SECOND, 0, FaultPhase.HEALING, Fault.parse("cut:links=n2>n1"), ""),
            new FaultIncident(
                4 * SECOND, 0, FaultPhase.HEALED, Fault.parse("cut:links=n2>n1"), ""));
    assertThat(changes(recorded).getFirst().fault())
        .contains(
            new FaultDescription(
                "cut:links=n2>n1",
                "cut",
                List.of("n1", "n2"),
                List.of("n2>n1"),
                Set.of(FaultEffect.CUTS_LINKS, FaultEffect.MAY_DEPOSE_LEADER),
                0));
  }

  @Test
  void resolvesLeaderWhenFaultStarts() {
    play("5s..6s pause:target=leader", "10s..11s pause:target=leader");

    simulation.run(5 * SECOND - 1);
    String first = leader();
    simulation.run(5 * SECOND);
    String second = leader();
    simulation.run(SECOND);

    assertThat(incidents.stream().filter(each -> each.phase() == FaultPhase.BEGINS))
        .extracting(incident -> incident.fault().toString())
        .containsExactly("pause:target=" + first, "pause:target=" + second);
    assertThat(first).isNotEqualTo(second);
  }

  private String leader() {
    return cluster.leader().map(NodeId::toString).orElse("nobody");
  }

  @Test
  void missesFaultWithoutTarget() {
    play("1ns..1s kill:target=leader", "2s..3s lose-packets:target=one,drop=5%");

    simulation.run(3 * SECOND);

    assertThat(phases()).containsExactly(FaultPhase.MISSED, FaultPhase.MISSED);
    assertThat(incidents)
        .extracting(FaultIncident::detail)
        .element(0)
        .isEqualTo("there is no leader");
    assertThat(incidents.getLast().detail()).contains("not packets");
    assertThat(changes(recorded))
        .extracting(Entry.FaultChanged::detail)
        .isEqualTo(incidents.stream().map(FaultIncident::detail).toList());
  }

  @Test
  void fallsBackToRandomNodeWithoutStatuses() {
    UnreliableCluster silent = new UnreliableCluster(cluster);
    silent.silence();
    nemesis(silent)
        .play(
            Plan.parse("1s..2s kill:target=leader\n4s..5s pause:target=leader"),
            new Seed(1),
            () -> 0,
            () -> {});

    simulation.run(6 * SECOND);

    assertThat(phases()).doesNotContain(FaultPhase.MISSED).contains(FaultPhase.IN_FORCE);
  }

  @Test
  void missesATransferWithoutStatuses() {
    UnreliableCluster silent = new UnreliableCluster(cluster);
    silent.silence();
    nemesis(silent).play(Plan.parse("1s..2s transfer:target=one"), new Seed(1), () -> 0, () -> {});

    simulation.run(2 * SECOND);

    assertThat(incidents).extracting(FaultIncident::detail).containsExactly("there is no leader");
  }

  @Test
  void missesFaultOnUnknownNode() {
    play("1s..2s kill:target=n9", "1s..2s cut:links=n9>n1", "1s..2s remove:target=n9");

    simulation.run(3 * SECOND);

    assertThat(phases()).containsExactly(FaultPhase.MISSED, FaultPhase.MISSED, FaultPhase.MISSED);
    assertThat(incidents)
        .allMatch(each ->
            each.detail().equals("there is no node n9; the nodes are [n1, n2, n3, n4, n5]"));
  }

  @ParameterizedTest
  @CsvSource({
    "1s..4s kill:target=n2, 2s..3s pause:target=n2, STOPPED, STOPPED",
    "1s..3s kill:target=n2, 2s..4s pause:target=n2, STOPPED, PAUSED",
    "1s..3s pause:target=n2, 2s..4s power-loss:target=n2, STOPPED, STOPPED",
    "1s..4s pause:target=n2, 2s..3s pause:target=n2, PAUSED, PAUSED"
  })
  void healsOverlappingFaultsCompletely(
      String one, String other, NodeState during, NodeState after) {
    play(one, other);

    simulation.run(2 * SECOND + SECOND / 2);
    assertThat(cluster.state(N2)).isEqualTo(during);
    simulation.run(SECOND);
    assertThat(cluster.state(N2)).isEqualTo(after);
    simulation.run(SECOND);
    assertThat(cluster.state(N2)).isEqualTo(NodeState.RUNNING);
  }

  @Test
  void restartsExitedNode() {
    play("2s..20s disk-full:target=all", "3s..4s kill:target=leader");

    simulation.run(15 * SECOND);
    assertThat(cluster.nodes()).anyMatch(node -> cluster.state(node) == NodeState.STOPPED);
    simulation.run(6 * SECOND);
    assertThat(cluster.nodes()).allMatch(node -> cluster.state(node) == NodeState.RUNNING);
  }

  @Test
  void startsNoFaultsAfterHealing() {
    play("1s.. kill:target=n2", "2s..3s split:layout=halves", "5s..6s pause:target=n1");
    List<String> failures = new ArrayList<>(List.of("not told"));

    simulation.run(2 * SECOND);
    nemesis.healAll(told -> {
      failures.clear();
      failures.addAll(told);
    });
    assertHealthy();
    simulation.run(10 * SECOND);

    assertThat(failures).isEmpty();
    assertThat(phases()).filteredOn(FaultPhase.BEGINS::equals).hasSize(2);
    assertThat(phases()).filteredOn(FaultPhase.HEALED::equals).hasSize(2);
    assertHealthy();
  }

  @Test
  void failedUpdatesAreRetried() {
    UnreliableCluster unreliable = new UnreliableCluster(cluster);
    Nemesis persistent = nemesis(unreliable);
    persistent.play(
        Plan.parse("1s..2s kill:target=n2\n1s..2s cut:links=n2>n1"),
        new Seed(1),
        () -> 0,
        () -> {});
    List<String> failures = new ArrayList<>();

    simulation.run(SECOND);
    unreliable.refuse(2);
    simulation.run(SECOND);
    assertThat(phases()).filteredOn(FaultPhase.FAILED::equals).hasSize(2);
    assertThat(incidents.getLast().detail()).contains("refused");
    assertThat(changes(recorded)).noneMatch(change -> change.phase() == FaultPhase.HEALED);
    unreliable.refuse(4);
    persistent.healAll(failures::addAll);

    assertThat(failures).isEmpty();
    assertThat(phases()).filteredOn(FaultPhase.HEALED::equals).hasSize(2);
    assertThat(changes(recorded))
        .filteredOn(change -> change.phase() == FaultPhase.HEALED)
        .hasSize(2);
    assertHealthy();
  }

  @Test
  void healAllCoversAHealingThatFailsConcurrently() {
    UnreliableCluster unreliable = new UnreliableCluster(cluster);
    Nemesis persistent = nemesis(unreliable);
    persistent.play(Plan.parse("1s..10s remove:target=n2"), new Seed(1), () -> 0, () -> {});
    List<String> failures = new ArrayList<>();

    simulation.run(9 * SECOND);
    unreliable.refuse(1_000);
    simulation.run(2 * SECOND);
    assertThat(phases())
        .containsExactly(FaultPhase.BEGINS, FaultPhase.IN_FORCE, FaultPhase.HEALING);
    persistent.healAll(failures::addAll);
    simulation.run(300 * SECOND);

    assertThat(failures).isEmpty();
    assertThat(phases()).endsWith(FaultPhase.FAILED, FaultPhase.HEALED);
    assertHealthy();
  }

  @Test
  void callbackWaitsForPendingHealing() {
    UnreliableCluster unreliable = new UnreliableCluster(cluster);
    Nemesis patient = nemesis(unreliable);
    List<FaultPhase> seen = new ArrayList<>();
    patient.play(Plan.parse("1s..10s remove:target=n2"), new Seed(1), () -> 0, () -> {});

    simulation.run(9 * SECOND);
    unreliable.refuse(20);
    simulation.run(SECOND);
    patient.whenSettled(() -> seen.addAll(phases()));
    assertThat(seen).isEmpty();
    simulation.run(10 * SECOND);

    assertThat(seen).endsWith(FaultPhase.HEALED);
  }

  @Test
  void unresponsiveNodeCanBeKilledAndDoesNotBlockOthers() {
    UnreliableCluster unreliable = new UnreliableCluster(cluster);
    Nemesis persistent = nemesis(unreliable);
    persistent.play(
        Plan.parse("1s..3s stall-timers:target=n2\n4s..6s kill:target=n1\n5s..7s kill:target=n2"),
        new Seed(1),
        () -> 0,
        () -> {});
    List<String> failures = new ArrayList<>();

    simulation.run(2 * SECOND);
    unreliable.makeUnresponsive(N2);
    simulation.run(SECOND);
    assertThat(phases()).last().isEqualTo(FaultPhase.FAILED);
    simulation.run(2 * SECOND + SECOND / 2);
    assertThat(cluster.state(N2)).isEqualTo(NodeState.STOPPED);
    assertThat(phases()).filteredOn(FaultPhase.FAILED::equals).hasSize(1);
    assertThat(phases()).filteredOn(FaultPhase.IN_FORCE::equals).hasSize(3);
    persistent.healAll(failures::addAll);

    assertThat(failures).isEmpty();
    assertHealthy();
  }

  @Test
  void rejectsSecondSchedule() {
    play("1s..2s kill:target=n1");

    assertThatIllegalStateException().isThrownBy(() -> play("1s..2s kill:target=n1"));
  }

  @Test
  void failedHealingIsReported() {
    UnreliableCluster unreliable = new UnreliableCluster(cluster);
    Nemesis persistent = nemesis(unreliable);
    List<String> failures = new ArrayList<>();

    unreliable.refuse(Integer.MAX_VALUE);
    persistent.healAll(failures::addAll);

    assertThat(failures).hasSize(6).contains("network: refused").contains("n1: refused");
  }

  @Test
  void injectedFaultsCanBeReplayed() {
    Setup setup =
        new Setup(
            List.of("n1"),
            List.of(new Setup.ModelCheck("register", "linearizable")),
            List.of(Guarantee.values()),
            1,
            1,
            Setup.FaultSource.NEMESIS,
            Map.of(),
            true,
            List.of(),
            false);
    RunRecorder recorder = RunRecorder.inMemory(setup, simulation::nowNanos);
    new Nemesis(
            cluster,
            cluster.nodes(),
            new SimTimeline(simulation),
            new Seed(8).stream("nemesis"),
            recorder::record,
            incidents::add)
        .play(
            Plan.parse(
                String.join(
                    "\n",
                    "2s..4s kill:target=minority",
                    "3s..5s split:layout=halves",
                    "4s.. latency:target=majority,delay=20ms,jitter=1ms",
                    "6s..8s lose-packets:target=one,drop=5%")),
            new Seed(1),
            () -> 0,
            () -> {});
    simulation.run(10 * SECOND);
    Plan replay = Plan.replay(recorder.events().faults(), 0);

    Simulation again = Simulations.start(5, new Seed(3));
    List<FaultIncident> repeated = new ArrayList<>();
    SimCluster second = new SimCluster(again);
    Nemesis replayed =
        new Nemesis(
            second,
            second.nodes(),
            new SimTimeline(again),
            new Seed(99).stream("nemesis"),
            _ -> {},
            repeated::add);
    replayed.play(Plan.parse(replay.text()), new Seed(1), () -> 0, () -> {});
    again.run(10 * SECOND);

    assertThat(replay.timedFaults()).hasSize(3);
    assertThat(repeated)
        .isEqualTo(incidents.stream().filter(each -> each.phase() != FaultPhase.MISSED).toList());
  }

  private void assertHealthy() {
    assertThat(cluster.nodes()).allMatch(node -> cluster.state(node) == NodeState.RUNNING);
    assertThat(cluster.links()).isEmpty();
  }

  @Test
  void mixedFaultsAreHealedAndTheClusterRecovers() {
    for (int round = 0; round < (Boolean.getBoolean("test.full") ? 100 : 10); round++) {
      Trial trial = new Trial(round);
      trial.run();
      assertThat(new Trial(round).run()).isEqualTo(trial.text());
    }
  }

  /// A cluster that runs under faults for a minute, and is then healed.
  private static final class Trial {
    private final Seed seed;
    private final Simulations.Voters voters = new Simulations.Voters();
    private final Simulation simulation;
    private final SimCluster cluster;
    private final List<Entry> recorded = new ArrayList<>();
    private final List<FaultIncident> incidents = new ArrayList<>();

    Trial(int round) {
      seed = new Seed(round);
      simulation = Simulations.start(5, seed, voters);
      cluster = new SimCluster(simulation);
    }

    String run() {
      Nemesis nemesis =
          new Nemesis(
              cluster,
              cluster.nodes(),
              new SimTimeline(simulation),
              seed.stream("nemesis"),
              recorded::add,
              incidents::add);
      nemesis.play(randomPlan(), new Seed(1), () -> 0, () -> {});
      simulation.run(60 * SECOND);
      List<List<String>> told = new ArrayList<>();
      nemesis.healAll(told::add);

      assertThat(simulation.runUntil(() -> !told.isEmpty(), 120 * SECOND)).isTrue();
      assertThat(told).containsExactly(List.of());
      assertThat(cluster.nodes()).allMatch(node -> cluster.state(node) == NodeState.RUNNING);
      assertThat(count(FaultPhase.BEGINS)).isPositive();
      assertThat(count(FaultPhase.HEALED)).isEqualTo(count(FaultPhase.BEGINS));
      assertThat(count(FaultPhase.FAILED)).isZero();
      assertThat(changes(recorded))
          .filteredOn(change -> change.phase() == FaultPhase.HEALED)
          .hasSize((int) count(FaultPhase.BEGINS));
      assertThat(simulation.runUntil(() -> cluster.leader().isPresent(), 140 * SECOND)).isTrue();
      assertThat(voters.seenBy(cluster.leader().orElseThrow())).containsExactly(1, 2, 3, 4, 5);
      return text();
    }

    private Plan randomPlan() {
      RandomFaults any =
          new RandomFaults(
              "any",
              ALL.stream().map(Fault::parse).toList(),
              new TimeRange(1, 2 * SECOND),
              new TimeRange(1, 5 * SECOND));
      return Plan.of(RandomFaults.draw(List.of(any, any), seed::stream, 0, 55 * SECOND));
    }

    private long count(FaultPhase phase) {
      return incidents.stream().filter(each -> each.phase() == phase).count();
    }

    String text() {
      return incidents.stream().map(FaultIncident::toString).collect(Collectors.joining("\n"));
    }
  }

  @Test
  void countsLateRemovalThatCannotBeSupersededAndSkipsThoseBehindIt() {
    cluster.claimToCompleteRemovals();
    cluster.refuse(50);
    play("5s..6s remove:target=n1", "7s..8s remove:target=n2");

    simulation.run(15_000_000_000L);

    assertThat(phases())
        .containsExactly(
            FaultPhase.BEGINS,
            FaultPhase.HEALING,
            FaultPhase.MISSED,
            FaultPhase.IN_FORCE,
            FaultPhase.HEALED);
  }

  @Test
  void aDurationStartsWhenTheFaultIsInForce() {
    pauseFromOneToThreeSeconds(new SlowTimeline(new SimTimeline(simulation)));

    assertThat(incidents)
        .extracting(FaultIncident::phase)
        .containsExactly(
            FaultPhase.BEGINS, FaultPhase.IN_FORCE, FaultPhase.HEALING, FaultPhase.HEALED);
    assertThat(incidents.get(1).timeNanos())
        .isGreaterThan(3 * SECOND)
        .isEqualTo(incidents.get(2).timeNanos() - 2 * SECOND);
  }

  @Test
  void aFaultThatStartsLateKeepsItsDuration() {
    pauseFromOneToThreeSeconds(new StalledTimeline(new SimTimeline(simulation), 2 * SECOND));

    assertThat(incidents)
        .extracting(FaultIncident::timeNanos)
        .containsExactly(2 * SECOND, 2 * SECOND, 4 * SECOND, 4 * SECOND);
  }

  private void pauseFromOneToThreeSeconds(Timeline timeline) {
    new Nemesis(
            cluster,
            cluster.nodes(),
            timeline,
            new Seed(8).stream("nemesis"),
            recorded::add,
            incidents::add)
        .play(Plan.parse("1s..3s pause:target=n1"), new Seed(1), () -> 0, () -> {});
    simulation.run(60 * SECOND);
  }

  /// Runs no task before `untilNanos`, like a host that stalls.
  private record StalledTimeline(Timeline timeline, long untilNanos) implements Timeline {
    @Override
    public long nowNanos() {
      return timeline.nowNanos();
    }

    @Override
    public void at(long timeNanos, Runnable task) {
      timeline.at(Math.max(timeNanos, untilNanos), task);
    }

    @Override
    public void perform(String lane, long timeout, Work work, Consumer<Optional<Exception>> then) {
      timeline.perform(lane, timeout, work, then);
    }
  }

  @Test
  void holdingAPlanPostponesAllItsLaterSteps() {
    Nemesis held =
        new Nemesis(
            cluster,
            cluster.nodes(),
            new SimTimeline(simulation),
            new Seed(8).stream("nemesis"),
            recorded::add,
            incidents::add);
    held.holdWhile(() -> simulation.nowNanos() > SECOND && simulation.nowNanos() < 5 * SECOND);
    held.play(
        Plan.parse("1s..2s pause:target=n1\n3s..4s pause:target=n2"),
        new Seed(1),
        () -> 0,
        () -> {});
    simulation.run(10 * SECOND);

    assertThat(incidents)
        .extracting(incident -> incident.timeNanos() / SECOND)
        .containsExactly(1L, 1L, 5L, 5L, 6L, 6L, 7L, 7L);
  }
}
