package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.begin;
import static dev.labrys.nemesis.fault.FaultKind.ADVERSARY;
import static dev.labrys.nemesis.fault.FaultKind.CUT_CLIENTS;
import static dev.labrys.nemesis.fault.FaultKind.DEMOTE;
import static dev.labrys.nemesis.fault.FaultKind.DISK_SLOW;
import static dev.labrys.nemesis.fault.FaultKind.DISK_STALL;
import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.fault.FaultKind.TRANSFER;
import static dev.labrys.nemesis.fault.FaultOption.CHANCE;
import static dev.labrys.nemesis.fault.FaultOption.DELAY;
import static dev.labrys.nemesis.fault.FaultOption.ELECTION_TIMEOUT;
import static dev.labrys.nemesis.fault.FaultOption.TACTIC;
import static dev.labrys.nemesis.fault.Target.Role.ACTOR;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.Tactic;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Percentage;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The scenarios in which the adversary forces dozens of short terms. Each tactic is used in only
/// some runs, because those that one bug needs get in the way of another.
final class Adversarial {
  static final Scenario SCENARIO =
      new Scenario(
          "adversary",
          "An adversary decides about each message, and deposes every leader",
          new Scenario.Weight(80, 1, 1),
          List.of(
              ScenarioRequirement.VIRTUAL_TIME,
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.fault(ADVERSARY.on(ALL))),
          Adversarial::draw);

  /// The scenario that uses only the tactics that make logs diverge. Independent draws would rarely
  /// leave out all others.
  static final Scenario DIVERGENCE =
      new Scenario(
          "divergent-logs",
          "Leaders replicate partly, and those who would overwrite them follow",
          new Scenario.Weight(50, 1, 1),
          SCENARIO.needs(),
          Adversarial::drawDivergence);

  /// The scenario in which leaders change while writes wait for a slow disk. Independent stalls
  /// rarely last from a write until the next leader overrules it.
  static final Scenario PENDING_WRITES =
      new Scenario(
          "pending-writes",
          "Leaders change while entries and snapshots wait for a slow disk",
          new Scenario.Weight(80, 1, 1),
          List.of(
              ScenarioRequirement.VIRTUAL_TIME,
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.fault(ADVERSARY.on(ALL)),
              ScenarioRequirement.fault(DISK_STALL.on(ONE))),
          Adversarial::drawPendingWrites);

  private Adversarial() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double start = draw.chance(85) ? run.cluster().profile().warmUp : 0;
    double end = start + draw.any(6, 10, 20);
    List<Step> steps = new ArrayList<>(tactics(run, Tactic.Kind.values()));
    // Without clients, the adversary alone decides which leaders get entries.
    if (run.cluster().hasKeyValueClients() && draw.chance(50)) {
      steps.add(begin(CUT_CLIENTS.on(ALL)));
    }
    steps.addAll(run.steps().background(end));
    // Three voters must remain, so that a leader can be replaced.
    if (run.cluster().nodes() > 3 && draw.chance(40) && run.cluster().allows(DEMOTE.on(ONE))) {
      steps.add(begin(DEMOTE.on(ONE)));
    }
    return run.intense(steps, start, end);
  }

  private static Experiment drawDivergence(ScenarioRunBuilder run) {
    Fault adversary = ADVERSARY.on(ALL).with(ELECTION_TIMEOUT, run.draw().duration(1));
    Fault mostly = adversary.with(CHANCE, Percentage.of(80));
    List<Fault> faults =
        new ArrayList<>(
            List.of(
                adversary.with(TACTIC, Tactic.Kind.SHORT_TERMS),
                adversary.with(TACTIC, Tactic.Kind.REQUESTS),
                mostly.with(TACTIC, Tactic.Kind.PARTIAL_REPLICATION),
                mostly.with(TACTIC, Tactic.Kind.CHOSEN_CANDIDATES)));
    if (run.draw().chance(50)) {
      faults.add(mostly.with(TACTIC, Tactic.Kind.OLD_APPENDS));
      faults.add(mostly.with(TACTIC, Tactic.Kind.LATE_FOLLOWERS));
      faults.add(mostly.with(TACTIC, Tactic.Kind.HIDDEN_COMMITS));
    }
    if (run.cluster().nodes() > 3 && run.draw().chance(50)) {
      faults.add(mostly.with(TACTIC, Tactic.Kind.STALE_FOLLOWERS));
    }
    if (run.cluster().hasKeyValueClients()) {
      faults.add(CUT_CLIENTS.on(ALL));
    }
    return run.intense(
        run.cluster().possible(faults).stream().map(ScenarioSteps::begin).toList(),
        run.cluster().profile().warmUp,
        20);
  }

  private static Experiment drawPendingWrites(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double end = draw.any(7, 10);
    List<Step> steps =
        new ArrayList<>(
            tactics(
                run,
                Tactic.Kind.SHORT_TERMS,
                Tactic.Kind.REQUESTS,
                Tactic.Kind.PARTIAL_REPLICATION,
                Tactic.Kind.LATE_FOLLOWERS,
                Tactic.Kind.RACING_REQUESTS,
                Tactic.Kind.SLOW_SNAPSHOTS,
                Tactic.Kind.LATE_REQUESTS));
    // Unlike a stall, a slow disk also delays the batch that has built up behind the first write.
    Fault disk =
        draw.anyOf(
            run.cluster()
                .possible(
                    List.of(
                        DISK_STALL.on(ACTOR), DISK_SLOW.on(ACTOR).with(DELAY, draw.duration(1)))));
    for (Situation write : List.of(Situation.NEW_LEADER, Situation.SNAPSHOT_INSTALLED)) {
      steps.add(
          ScenarioSteps.inject(disk, draw.range(1, 2))
              .when(Condition.of(write))
              .until(draw.nanos(end), draw.range(0.05, 0.3)));
    }
    if (draw.chance(70) && run.cluster().allows(SNAPSHOT.on(ALL))) {
      steps.add(begin(SNAPSHOT.on(ALL)).until(draw.nanos(end), draw.range(0.3, 1)));
    }
    run.steps().tornUpdates(end).ifPresent(steps::add);
    return run.build(
        new Plan(
            List.of(ScenarioSteps.batch(steps).at(draw.nanos(run.cluster().profile().warmUp))),
            new Plan.Ending(draw.nanos(end), List.of(), Plan.Ending.UNTIL_RECOVERED)));
  }

  /// Draws the steps that start some of these tactics; none if the cluster allows none.
  static List<Step> tactics(ScenarioRunBuilder run, Tactic.Kind... kinds) {
    return faults(run, kinds).stream().map(ScenarioSteps::begin).toList();
  }

  static List<Fault> faults(ScenarioRunBuilder run, Tactic.Kind... kinds) {
    RandomDraw draw = run.draw();
    return Stream.of(kinds)
        .filter(tactic -> tactic != Tactic.Kind.HANDOVERS || run.cluster().allows(TRANSFER.on(ONE)))
        .filter(
            tactic -> tactic != Tactic.Kind.LOST_CHANGES || run.cluster().allows(REMOVE.on(ONE)))
        .map(tactic -> tactic(draw, tactic, chance(tactic, draw)))
        .filter(fault -> fault.get(CHANCE).millionths() > 0 && run.cluster().allows(fault))
        .toList();
  }

  static Fault tactic(RandomDraw draw, Tactic.Kind kind, Percentage chance) {
    return ADVERSARY
        .on(ALL)
        .with(TACTIC, kind)
        .with(ELECTION_TIMEOUT, draw.duration(1))
        .with(CHANCE, chance);
  }

  private static Percentage chance(Tactic.Kind tactic, RandomDraw draw) {
    return switch (tactic) {
      case SHORT_TERMS -> draw.percentage(100, 100, 50);
      case PARTIAL_REPLICATION -> draw.percentage(0, 50, 80, 80);
      case HIDDEN_COMMITS, STALE_FOLLOWERS -> draw.percentage(0, 0, 50);
      case RACING_REQUESTS -> draw.percentage(0, 80);
      case LATE_REQUESTS -> draw.percentage(0, 50);
      case LOST_CHANGES -> draw.percentage(0, 60);
      case LATE_FOLLOWERS -> draw.percentage(0, 0, 80);
      case HANDOVERS -> draw.percentage(0, 0, 30, 80);
      case STALE_LEADERS -> draw.percentage(0, 0, 20, 70);
      case HELD_VOTES -> draw.percentage(0, 0, 0, 50, 80);
      case HELD_REPLIES -> draw.percentage(0, 0, 10, 30);
      case REPLAYS -> draw.percentage(0, 0, 30, 80);
      case OLD_APPENDS, SLOW_SNAPSHOTS -> draw.percentage(0, 70);
      case VOTER_RESTARTS -> draw.percentage(0, 100);
      case LEADER_RESTARTS -> draw.percentage(0, 0, 30);
      case CHOSEN_CANDIDATES -> draw.percentage(0, 20, 80, 80);
      case REQUESTS -> Percentage.of(100);
    };
  }
}
