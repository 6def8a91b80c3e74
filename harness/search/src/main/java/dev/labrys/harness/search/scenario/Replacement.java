package dev.labrys.harness.search.scenario;

import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.FaultKind.RETIRE;

import dev.labrys.cluster.NodeId;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// The scenario that replaces nodes, for systems that never readmit an ID. The last nodes are
/// spares, which are removed from time 0 until they join.
final class Replacement {
  static final Scenario SCENARIO =
      new Scenario(
          "replacement",
          "Nodes leave for good, and others join under new identities",
          new Scenario.Weight(60, 1, 1),
          List.of(
              ScenarioRequirement.STEPS,
              ScenarioRequirement.nodes(3),
              ScenarioRequirement.tolerance(Tolerance.REPLACEMENTS),
              ScenarioRequirement.tolerance(Tolerance.NEW_NODES),
              ScenarioRequirement.fault(RETIRE.example())),
          Replacement::draw);

  private Replacement() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double end = 14;
    List<NodeId> nodes = run.cluster().plan().nodeNames();
    int spares = nodes.size() > 4 && draw.chance(70) ? 2 : 1;
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < spares; i++) {
      double join = draw.between(3, 8);
      steps.add(
          ScenarioSteps.inject(
              REMOVE.on(Target.of(List.of(nodes.reversed().get(i)))), draw.exactly(join)));
      steps.add(
          ScenarioSteps.begin(RETIRE.on(Target.of(List.of(nodes.get(i)))))
              .at(draw.nanos(join + draw.between(-1, 2))));
    }
    steps.add(
        ScenarioSteps.batch(FaultBurstScenarios.inSituations(run, end))
            .at(draw.nanos(draw.between(2, 4))));
    steps.addAll(run.steps().background(end));
    return run.intense(steps, 0, end);
  }
}
