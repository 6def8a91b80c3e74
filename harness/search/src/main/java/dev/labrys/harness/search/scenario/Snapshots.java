package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;
import static dev.labrys.harness.search.scenario.ScenarioSteps.begin;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.history.record.node.Situation.SNAPSHOT_INSTALLED;
import static dev.labrys.history.record.node.Situation.SNAPSHOT_SENT;
import static dev.labrys.nemesis.fault.Fault.Direction.OUTBOUND;
import static dev.labrys.nemesis.fault.FaultKind.ADVERSARY;
import static dev.labrys.nemesis.fault.FaultKind.DEMOTE;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.fault.FaultOption.DIRECTION;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITHOUT_LEADER;
import static dev.labrys.nemesis.fault.Target.Role.ONE;
import static dev.labrys.nemesis.fault.Target.Role.PEER;

import dev.labrys.cluster.Tactic;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Percentage;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// The scenario that causes many snapshot transfers in one run. They need a stable leader and a
/// steady load, which most other scenarios disturb.
final class Snapshots {
  static final Scenario SCENARIO =
      new Scenario(
          "snapshots",
          "Nodes keep falling behind, and their snapshots are late or interrupted",
          new Scenario.Weight(110, 1, 1),
          List.of(
              ScenarioRequirement.VIRTUAL_TIME,
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.fault(ADVERSARY.on(ALL)),
              ScenarioRequirement.fault(ISOLATE.on(ONE)),
              ScenarioRequirement.fault(SNAPSHOT.on(ALL))),
          Snapshots::draw);

  private static final double END = 12;

  private Snapshots() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    List<Step> steps = transfers(run);
    Fault change = draw.any(DEMOTE, REMOVE).on(ONE);
    boolean changesMembers = draw.chance(45) && run.cluster().allows(change);
    if (changesMembers) {
      steps.add(inject(change, draw.range(0.1, 1)).until(draw.nanos(END), draw.range(0.1, 1)));
    }
    List<Step> plan = List.of(batch(steps).at(draw.nanos(run.cluster().profile().warmUp)));
    return !changesMembers && draw.chance(60) && run.cluster().allows(KILL.on(PEER))
        ? run.interrupted(plan, END, PEER, List.of(SNAPSHOT_INSTALLED), END / 2)
        : run.healed(plan, END);
  }

  private static List<Step> transfers(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    long end = draw.nanos(END);
    List<Step> steps = new ArrayList<>(Adversarial.tactics(run, Tactic.Kind.SLOW_SNAPSHOTS));
    if (draw.chance(80)) {
      steps.add(begin(Adversarial.tactic(draw, Tactic.Kind.LATE_REQUESTS, Percentage.of(50))));
    }
    steps.add(begin(SNAPSHOT.on(draw.any(ALL, LEADER))).until(end, draw.range(0.2, 1)));
    // A node whose responses are lost has more entries than its leader knows of.
    Fault absence = ISOLATE.on(draw.any(ONE, MINORITY_WITHOUT_LEADER));
    List<Fault> absences =
        run.cluster().possible(List.of(absence, absence, absence.with(DIRECTION, OUTBOUND)));
    steps.add(inject(draw.anyOf(absences), draw.range(0.5, 2)).until(end, draw.range(0.3, 1.5)));
    if (draw.chance(40)) {
      steps.add(
          FaultBurstScenarios.burst(run)
              .when(Condition.of(draw.any(SNAPSHOT_SENT, SNAPSHOT_INSTALLED)))
              .until(end, draw.range(0.3, 2)));
    }
    run.steps().tornUpdates(END).ifPresent(steps::add);
    steps.add(run.steps().depose(ISOLATE.on(LEADER), ScenarioSteps.delay(draw.upTo(1))));
    return steps;
  }
}
