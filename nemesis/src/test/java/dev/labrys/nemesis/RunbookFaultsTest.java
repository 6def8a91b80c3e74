package dev.labrys.nemesis;

import static dev.labrys.history.record.FaultPhase.BEGINS;
import static dev.labrys.history.record.FaultPhase.FAILED;
import static dev.labrys.history.record.FaultPhase.HEALED;
import static dev.labrys.history.record.FaultPhase.HEALING;
import static dev.labrys.history.record.FaultPhase.IN_FORCE;
import static dev.labrys.history.record.FaultPhase.MISSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// Tests commands, upgrades and downgrades on a simulated cluster with a scripted runbook.
final class RunbookFaultsTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Runbook.Task REFUSED =
      _ -> {
        throw new Runbook.RefusedException(new IOException("refused"));
      };

  private final Simulation simulation = Simulations.start(3, new Seed(3));
  private final UnreliableCluster cluster = new UnreliableCluster(new SimCluster(simulation));
  private final List<FaultIncident> incidents = new ArrayList<>();
  private final List<Entry> recorded = new ArrayList<>();
  private final List<String> log = new ArrayList<>();

  @Test
  void rollsOneNodeAtATimeBetweenTheVendorsSteps() {
    useVersions(counting("prepare"));

    play(
        "plan: [{at: 2s, fault: 'upgrade:target=one', repeat: 2}, {fault: 'upgrade:target=all'},"
            + " {fault: 'downgrade:target=all'}]");

    assertThat(log).containsExactly("prepare 0", "finalize 3", "enable 3", "confirm 0");
    assertThat(recorded)
        .filteredOn(Entry.RolloutEnded.class::isInstance)
        .containsExactly(
            new Entry.RolloutEnded("upgrade", true), new Entry.RolloutEnded("downgrade", true));
    assertThat(incidents)
        .extracting(FaultIncident::phase)
        .containsExactlyElementsOf(
            Collections.nCopies(6, List.of(BEGINS, IN_FORCE, HEALING, HEALED)).stream()
                .flatMap(List::stream)
                .toList());
    assertThat(incidents).allMatch(incident -> incident.fault().nodes().size() == 1);
  }

  @Test
  void abandonedUpgradeIsNeitherFinalizedNorADowngradeOfTheCluster() {
    useVersions(counting("prepare"));

    play("plan: [{at: 2s, fault: 'upgrade:target=n1'}, {fault: 'downgrade:target=all'}]");

    assertThat(log).containsExactly("prepare 0");
    assertThat(phases(FaultKind.DOWNGRADE)).containsExactly(BEGINS, IN_FORCE, HEALING, HEALED);
  }

  @Test
  void changesNoNodeIfAStepFails() {
    useVersions(REFUSED);

    play("plan: [{fault: 'upgrade:target=all'}]");

    assertThat(phases(FaultKind.UPGRADE)).containsExactly(MISSED);
    assertThat(recorded).contains(new Entry.RolloutEnded("upgrade", false));
    assertThat(recorded)
        .filteredOn(Entry.Deviation.class::isInstance)
        .singleElement()
        .asString()
        .contains("refused");
  }

  @Test
  void upgradeWaitsForANodeThatAnotherFaultKeepsDown() {
    useVersions(counting("prepare"));

    Nemesis nemesis =
        play(
            "plan: [{fault: 'kill:target=n1', for: 5s, during: [{at: 1s, fault:"
                + " 'upgrade:target=n1'}, {fault: 'pause:target=n2', for: 1s}]}]");

    assertThat(time(FaultKind.PAUSE, BEGINS)).isBetween(5 * SECOND, 6 * SECOND);
    assertThat(nemesis.unforeseenNanos()).isBetween(4 * SECOND, 5 * SECOND);
    assertThat(upgraded()).isOne();
  }

  @Test
  void undoesACommandOnceItsNodeIsBack() {
    useCommand(logging("set"), logging("undo"));

    play("1s..3s command:target=n1,name=trap\n2s..8s kill:target=n1");

    assertThat(log).containsExactly("set n1", "undo n1");
    assertThat(phases(FaultKind.COMMAND)).containsExactly(BEGINS, IN_FORCE, HEALING, HEALED);
    assertThat(time(FaultKind.COMMAND, HEALED)).isGreaterThan(8 * SECOND);
    assertThat(incidents.getFirst().fault()).hasToString("command:target=n1,name=trap.commit");
    assertThat(recorded).contains(new Entry.CrashArmed(0, "trapped"));
  }

  @Test
  void restartsANodeThatACommandHasCrashed() {
    useCommand(node -> cluster.act(NodeAction.KILL, node.id()), logging("undo"));

    play("1s..2s command:target=n2");

    assertThat(log).containsExactly("undo n2");
    assertThat(phases(FaultKind.COMMAND)).endsWith(HEALED);
  }

  @Test
  void failedCommandIsMissedButStillUndone() {
    useCommand(REFUSED, logging("undo"));

    play("1s..9s command:target=n1");

    assertThat(phases(FaultKind.COMMAND)).containsExactly(BEGINS, MISSED, HEALING, HEALED);
    assertThat(log).containsExactly("undo n1");
  }

  @Test
  void commandThatCannotBeUndoneHasFailed() {
    useCommand(logging("set"), REFUSED);

    play("1s.. command:target=n1");

    assertThat(phases(FaultKind.COMMAND)).containsExactly(BEGINS, IN_FORCE, HEALING, FAILED);
  }

  @Test
  void refusedCommandNeedsNoUndo() {
    useCommand(REFUSED, REFUSED);

    play("1s..9s command:target=n1");

    assertThat(phases(FaultKind.COMMAND)).endsWith(HEALED);
    assertThat(recorded).contains(new Entry.CommandEnded("trap", false));
  }

  @Test
  void commandWithUnknownOutcomeIsNotHealedWithoutItsUndo() {
    useCommand(
        _ -> {
          throw new IOException("timed out");
        },
        REFUSED);

    play("1s..9s command:target=n1");

    assertThat(phases(FaultKind.COMMAND)).endsWith(FAILED);
  }

  private Runbook.Task logging(String text) {
    return node -> {
      if (cluster.state(node.id()) != NodeState.RUNNING) {
        throw new IOException("down");
      }
      log.add(text + " " + node.id());
    };
  }

  private Runbook.Task counting(String text) {
    return _ -> log.add(text + " " + upgraded());
  }

  private long upgraded() {
    return cluster.nodes().stream()
        .filter(node -> cluster.access(node).release() == Release.NEWER)
        .count();
  }

  private void useCommand(Runbook.Task task, Runbook.Task undo) {
    Runbook.Declaration trap =
        new Runbook.Declaration(
            "trap.commit", Set.of(FaultEffect.MAY_CRASH), Optional.of("trapped"));
    use(List.of(new Runbook.Command(trap, task, Optional.of(undo))), Map.of());
  }

  private void useVersions(Runbook.Task prepare) {
    use(
        List.of(),
        Map.of(
            Release.OLDER,
            new Runbook.Version("1", steps(counting("enable")), steps(counting("confirm"))),
            Release.NEWER,
            new Runbook.Version("2", steps(prepare), steps(counting("finalize")))));
  }

  private static List<Runbook.Step> steps(Runbook.Task task) {
    return List.of(new Runbook.Step("the step", task, false));
  }

  private void use(List<Runbook.Command> commands, Map<Release, Runbook.Version> versions) {
    cluster.use(
        new Runbook(Optional.of(Duration.ZERO), List.of(), commands, Release.OLDER, versions));
  }

  /// Plays a plan, and then heals everything.
  private Nemesis play(String plan) {
    Nemesis nemesis =
        new Nemesis(
            cluster,
            cluster.nodes(),
            new SimTimeline(simulation),
            new Seed(1).stream("nemesis"),
            recorded::add,
            incidents::add);
    nemesis.play(Plan.parse(plan), new Seed(1), () -> 0, () -> {});
    simulation.runUntil(() -> false, 15 * SECOND);
    AtomicBoolean isHealed = new AtomicBoolean();
    nemesis.healAll(_ -> isHealed.set(true));
    assertThat(simulation.runUntil(isHealed::get, 30 * SECOND)).isTrue();
    return nemesis;
  }

  private List<FaultPhase> phases(FaultKind kind) {
    return incidents.stream()
        .filter(each -> each.fault().kind() == kind)
        .map(FaultIncident::phase)
        .toList();
  }

  private long time(FaultKind kind, FaultPhase phase) {
    return incidents.stream()
        .filter(each -> each.fault().kind() == kind && each.phase() == phase)
        .findFirst()
        .orElseThrow()
        .timeNanos();
  }
}
