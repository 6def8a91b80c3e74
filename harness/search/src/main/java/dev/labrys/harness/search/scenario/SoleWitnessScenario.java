package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.PAUSE;
import static dev.labrys.nemesis.fault.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.fault.Target.Role.ACTOR;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MAJORITY;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITHOUT_LEADER;

import dev.labrys.cluster.NodeId;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.List;
import java.util.stream.Stream;

/// The scenario that cuts the power of the only node that two consecutive majorities share. That
/// node must remember all that it has acknowledged (Raft paper, §5.4.3).
final class SoleWitnessScenario {
  static final Scenario SCENARIO =
      new Scenario(
          "sole-witness",
          "The only node that two consecutive majorities share loses power",
          new Scenario.Weight(60, 15, 30),
          List.of(
              ScenarioRequirement.SERVERS,
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.that(
                  cluster -> cluster.nodes() % 2 == 1, "it needs an odd number of nodes"),
              ScenarioRequirement.fault(POWER_LOSS.on(MAJORITY))),
          SoleWitnessScenario::draw);

  private SoleWitnessScenario() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    List<NodeId> nodes = run.steps().shuffledNodes();
    int middle = nodes.size() / 2;
    Fault powerLoss = POWER_LOSS.on(Target.of(List.of(nodes.get(middle))));
    double length = Math.max(2, run.end() / 3);
    Step before = inject(absence(run, nodes.subList(0, middle)), draw.exactly(length));
    Step after =
        inject(absence(run, nodes.subList(middle + 1, nodes.size())), draw.exactly(length));
    double start = run.cluster().profile().warmUp + draw.between(0.1, 1) * length;
    if (ScenarioRequirement.STEPS.unmetBy(run.cluster()).isEmpty()
        && run.cluster().system().reportsStatus()
        && draw.chance(70)) {
      return run.healed(rotation(run), run.cluster().profile().warmUp + 8);
    }
    return run.healed(
        List.of(
            before.at(draw.nanos(start)),
            batch(List.of(after, inject(powerLoss, draw.shortRange(0.2, 0.5))))),
        start + 2 * length);
  }

  /// Draws steps in which the witness has only just caught up, from a new leader that then fails.
  private static List<Step> rotation(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    Step failure =
        batch(
            List.of(
                inject(POWER_LOSS.on(ALL), draw.range(0.05, 0.2)),
                inject(KILL.on(ACTOR), draw.exactly(3))));
    Step successor = run.steps().after(draw.any(0, 0, 0.05), failure);
    return List.of(
        inject(KILL.on(MINORITY_WITHOUT_LEADER), draw.range(1, 2))
            .at(draw.nanos(run.cluster().profile().warmUp)),
        batch(
            List.of(
                run.steps().depose(KILL.on(LEADER), ScenarioSteps.delay(draw.exactly(0.1))),
                successor.when(Condition.of(Situation.NEW_LEADER)))));
  }

  private static Fault absence(ScenarioRunBuilder run, List<NodeId> nodes) {
    List<Fault> faults =
        Stream.of(PAUSE, ISOLATE, KILL).map(kind -> kind.on(Target.of(nodes))).toList();
    return run.draw().anyOf(run.cluster().possible(faults));
  }
}
