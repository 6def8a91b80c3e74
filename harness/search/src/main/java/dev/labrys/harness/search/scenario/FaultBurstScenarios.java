package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;
import static dev.labrys.nemesis.fault.Fault.Direction.INBOUND;
import static dev.labrys.nemesis.fault.Fault.Direction.OUTBOUND;
import static dev.labrys.nemesis.fault.FaultKind.CAMPAIGN;
import static dev.labrys.nemesis.fault.FaultKind.DISK_STALL;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.LATENCY;
import static dev.labrys.nemesis.fault.FaultKind.PAUSE;
import static dev.labrys.nemesis.fault.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.fault.FaultKind.TRANSFER;
import static dev.labrys.nemesis.fault.FaultOption.DELAY;
import static dev.labrys.nemesis.fault.FaultOption.DIRECTION;
import static dev.labrys.nemesis.fault.Target.Role.ACTOR;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITH_LEADER;
import static dev.labrys.nemesis.fault.Target.Role.ONE;
import static dev.labrys.nemesis.fault.Target.Role.PEER;

import dev.labrys.cluster.Tactic;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The scenarios in which a burst of one to three faults hits the nodes involved in a step of the
/// simulation. The first fault is injected before anything else happens.
final class FaultBurstScenarios {
  static final Scenario AT_STEPS =
      new Scenario(
          "step-bursts",
          "Faults hit a node and its peer right after a random step",
          new Scenario.Weight(40, 1, 1),
          List.of(ScenarioRequirement.STEPS, ScenarioRequirement.nodes(2)),
          run ->
              draw(run, List.of(repeated(run, new Condition(Condition.Kind.STEP, 1), run.end()))));

  static final Scenario IN_SITUATIONS =
      new Scenario(
          "situation-bursts",
          "Faults hit the nodes of a rare situation as soon as it occurs",
          new Scenario.Weight(50, 1, 1),
          List.of(ScenarioRequirement.STEPS, ScenarioRequirement.nodes(2)),
          run -> draw(run, inSituations(run, run.end())));

  private FaultBurstScenarios() {}

  private static Experiment draw(ScenarioRunBuilder run, List<Step> bursts) {
    List<Step> steps = new ArrayList<>(bursts);
    if (run.draw().chance(50)) {
      steps.addAll(run.mix().repeating(run.draw().nanos(run.end())));
    }
    steps.addAll(run.steps().background(run.end()));
    run.steps()
        .singleFailover(run.draw().between(2, run.end() - ScenarioSteps.MAX_FAILOVER))
        .ifPresent(steps::add);
    return run.withRandomEnding(
        List.of(batch(steps).at(run.draw().nanos(run.cluster().profile().warmUp))), run.end());
  }

  /// Draws steps that wait for situations until `end`, and failovers that bring those about.
  static List<Step> inSituations(ScenarioRunBuilder run, double end) {
    RandomDraw draw = run.draw();
    List<Step> steps =
        new ArrayList<>(
            Adversarial.tactics(
                run,
                Tactic.Kind.REQUESTS,
                Tactic.Kind.SLOW_SNAPSHOTS,
                Tactic.Kind.LATE_REQUESTS,
                Tactic.Kind.LOST_CHANGES));
    steps.add(run.steps().failover().until(draw.nanos(end), draw.range(1, 4)));
    situations(draw).forEach(each -> steps.add(repeated(run, Condition.of(each), end)));
    return steps;
  }

  /// Draws the situations to wait for.
  static List<Situation> situations(RandomDraw draw) {
    return Stream.of(Situation.values()).filter(each -> draw.chance(percent(each))).toList();
  }

  /// Returns the percentage of runs that wait for a situation. The rarer it is, the more do.
  private static int percent(Situation situation) {
    return switch (situation) {
      case BROKEN_CONNECTION,
          NEW_LEADER,
          STALE_RESPONSE,
          DIVERGENT_TAIL,
          READ_AT_NEW_LEADER,
          SPLIT_VOTE ->
          10;
      case TRUNCATION,
          CHALLENGED_LEADER,
          INHERITED_ENTRIES,
          TWO_LEADERS,
          READ_AT_DEPOSED_LEADER,
          OLD_TERM_ON_MAJORITY ->
          20;
      case MESSAGE_DURING_SYNC,
          UNCOMMITTED_CONFIGURATION,
          SNAPSHOT_SENT,
          VOTERS_CHANGED,
          SNAPSHOT_INSTALLED,
          SUPERSEDED_LEADER,
          MIXED_CONFIGURATIONS ->
          30;
      case HANDOVER,
          RESUMED_LEADER,
          ELECTED_DURING_SYNC,
          REMOVED_LEADER,
          BLOCKED_CANDIDATE,
          LOST_TAIL,
          SOLE_VOTER,
          SNAPSHOT_MEETS_LONGER_LOG,
          ELECTION_BEFORE_APPLY ->
          60;
    };
  }

  private static Step repeated(ScenarioRunBuilder run, Condition condition, double end) {
    return burst(run).when(condition).until(run.draw().nanos(end), run.draw().range(0.3, 3));
  }

  /// Draws the faults of one burst, for a step that waits for a situation.
  static Step burst(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    List<Step> faults = new ArrayList<>(List.of(fault(run)));
    for (int more = draw.random().nextInt(3); more > 0; more--) {
      faults.add(run.steps().after(draw.any(0, 0.01, 0.1, 1), fault(run)));
    }
    return batch(faults);
  }

  private static Step fault(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    Target target = draw.any(ACTOR, ACTOR, PEER);
    Fault.Direction direction = draw.any(INBOUND, OUTBOUND);
    Fault fault =
        draw.anyOf(
            run.cluster()
                .possible(
                    List.of(
                        ISOLATE.on(target),
                        ISOLATE.on(MINORITY_WITH_LEADER),
                        ISOLATE.on(target).with(DIRECTION, direction),
                        LATENCY
                            .on(target)
                            .with(DIRECTION, direction)
                            .with(DELAY, draw.duration(draw.any(0.3, 1, 3))),
                        KILL.on(target),
                        POWER_LOSS.on(target),
                        POWER_LOSS.on(target),
                        PAUSE.on(target),
                        DISK_STALL.on(target),
                        SNAPSHOT.on(target),
                        TRANSFER.on(ONE),
                        CAMPAIGN.on(target))));
    return ScenarioSteps.briefly(
        fault, draw.range(fault.has(FaultEffect.STOPS_PROCESS) ? 0.01 : 0.5, 2.5));
  }
}
