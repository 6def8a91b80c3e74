package dev.labrys.harness.search.scenario;

import static dev.labrys.history.record.node.Situation.CHALLENGED_LEADER;
import static dev.labrys.history.record.node.Situation.HANDOVER;
import static dev.labrys.history.record.node.Situation.NEW_LEADER;
import static dev.labrys.history.record.node.Situation.SNAPSHOT_INSTALLED;
import static dev.labrys.history.record.node.Situation.SNAPSHOT_SENT;
import static dev.labrys.history.record.node.Situation.TRUNCATION;
import static dev.labrys.history.record.node.Situation.UNCOMMITTED_CONFIGURATION;
import static dev.labrys.history.record.node.Situation.VOTERS_CHANGED;
import static dev.labrys.nemesis.fault.FaultKind.CAMPAIGN;
import static dev.labrys.nemesis.fault.FaultKind.DISK_STALL;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.fault.FaultKind.TRANSFER;
import static dev.labrys.nemesis.fault.Target.Role.ACTOR;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.ONE;
import static dev.labrys.nemesis.fault.Target.Role.PEER;

import dev.labrys.cluster.Tactic;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// A short run whose last faults interrupt one operation. Further faults would hide a node that is
/// left stuck, because the next election or restart usually frees it.
final class InterruptionScenario {
  static final Scenario SCENARIO =
      new Scenario(
          "interruption",
          "The last faults interrupt one election, catch-up or admin operation",
          new Scenario.Weight(140, 1, 1),
          List.of(
              ScenarioRequirement.STEPS,
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.fault(ISOLATE.on(LEADER))),
          InterruptionScenario::draw);

  private static final List<Operation> OPERATIONS =
      List.of(
          new Operation(CAMPAIGN.on(ONE), List.of(CHALLENGED_LEADER)),
          new Operation(TRANSFER.on(ONE), List.of(HANDOVER, CHALLENGED_LEADER)),
          new Operation(ISOLATE.on(LEADER), List.of(CHALLENGED_LEADER, NEW_LEADER, TRUNCATION)),
          new Operation(ISOLATE.on(ONE), List.of(SNAPSHOT_SENT, SNAPSHOT_INSTALLED)),
          new Operation(REMOVE.on(ONE), List.of(UNCOMMITTED_CONFIGURATION, VOTERS_CHANGED)));

  /// A fault that starts an operation, and the situations in which that can be interrupted.
  private record Operation(Fault start, List<Situation> stages) {}

  private InterruptionScenario() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double start = run.cluster().profile().warmUp;
    double end = start + 6;
    Operation operation =
        draw.anyOf(OPERATIONS.stream().filter(each -> run.cluster().allows(each.start())).toList());
    List<Step> steps = new ArrayList<>(run.steps().background(end));
    Situation stage = draw.anyOf(operation.stages());
    boolean isFinal =
        draw.chance(35)
            && !operation.start().changesMembers()
            && run.cluster().runsLibrary()
            && run.cluster().allows(KILL.on(ACTOR));
    if (!isFinal) {
      steps.add(interrupt(run, stage).when(Condition.of(stage)));
    }
    steps.add(run.steps().after(0.1, ScenarioSteps.briefly(operation.start(), draw.exactly(1.5))));
    if (operation.stages().contains(SNAPSHOT_SENT) && run.cluster().allows(SNAPSHOT.on(ALL))) {
      steps.addAll(Adversarial.tactics(run, Tactic.Kind.SLOW_SNAPSHOTS, Tactic.Kind.LATE_REQUESTS));
      steps.add(run.steps().after(1.2, ScenarioSteps.begin(SNAPSHOT.on(ALL))));
    }
    if (operation.start().changesMembers()) {
      steps.addAll(Adversarial.tactics(run, Tactic.Kind.LOST_CHANGES));
    }
    // A run without a failover is vacuous.
    Step failover = run.steps().depose(ISOLATE.on(LEADER), ScenarioSteps.delay(draw.upTo(0.2)));
    if (isFinal) {
      double settled = start + 2;
      return run.interrupted(
          List.of(
              failover.at(draw.nanos(start)), ScenarioSteps.batch(steps).at(draw.nanos(settled))),
          end + 1,
          draw.any(ACTOR, PEER, PEER),
          List.of(stage),
          settled);
    }
    return run.healed(List.of(failover.at(draw.nanos(start)), ScenarioSteps.batch(steps)), end);
  }

  /// Draws a burst or, more often, withholds what the stage needs next: the messages of a
  /// candidate, or a write until the leader has changed.
  private static Step interrupt(ScenarioRunBuilder run, Situation stage) {
    RandomDraw draw = run.draw();
    boolean hasCandidate = stage == CHALLENGED_LEADER || stage == HANDOVER;
    Fault fault = hasCandidate ? ISOLATE.on(PEER) : DISK_STALL.on(ACTOR);
    if (draw.chance(35) || !run.cluster().allows(fault)) {
      return FaultBurstScenarios.burst(run);
    }
    if (hasCandidate) {
      return ScenarioSteps.inject(fault, draw.range(0.5, 2));
    }
    Fault change =
        draw.anyOf(run.cluster().possible(List.of(ISOLATE.on(LEADER), TRANSFER.on(ONE))));
    return ScenarioSteps.inject(
        fault,
        draw.exactly(2.5),
        run.steps()
            .after(draw.between(0.1, 0.8), ScenarioSteps.briefly(change, draw.exactly(1.2))));
  }
}
