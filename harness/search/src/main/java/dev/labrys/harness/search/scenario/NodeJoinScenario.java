package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.DEMOTE;
import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Tactic;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// The scenario in which nodes join with no log and no configuration. A node that the plan removes
/// at time 0 is not an initial voter.
final class NodeJoinScenario {
  static final Scenario SCENARIO =
      new Scenario(
          "growth",
          "The cluster starts with few voters, and empty nodes join during failovers",
          new Scenario.Weight(30, 1, 1),
          List.of(
              ScenarioRequirement.STEPS,
              ScenarioRequirement.nodes(2),
              ScenarioRequirement.tolerance(Tolerance.NEW_NODES),
              ScenarioRequirement.fault(REMOVE.on(ONE))),
          NodeJoinScenario::draw);

  private NodeJoinScenario() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double end = 12;
    List<NodeId> nodes = run.cluster().plan().nodeNames();
    int voters = Math.min((int) draw.any(1, 1, 1, 2, 3), nodes.size() - 1);
    double firstJoin = draw.between(1, 3);
    List<Step> steps = new ArrayList<>();
    for (NodeId node : nodes.subList(voters, nodes.size())) {
      Target target = new Target.Named(new TreeSet<>(List.of(node)));
      double join = draw.chance(50) ? firstJoin : draw.between(firstJoin, 7);
      steps.add(inject(REMOVE.on(target), draw.exactly(join)));
      if (draw.chance(50) && run.cluster().allows(DEMOTE.on(target))) {
        // The faults overlap, so that the node is not made a voter in between.
        steps.add(inject(DEMOTE.on(target), draw.range(0.5, 4)).at(draw.nanos(join - 0.01)));
      }
    }
    List<Step> adversary =
        draw.chance(30) ? Adversarial.tactics(run, Tactic.Kind.values()) : List.of();
    steps.add(
        batch(adversary.isEmpty() ? FaultBurstScenarios.inSituations(run, end) : adversary)
            .at(draw.nanos(firstJoin + draw.between(0, 1))));
    steps.addAll(run.steps().background(end));
    return run.intense(steps, 0, end);
  }
}
