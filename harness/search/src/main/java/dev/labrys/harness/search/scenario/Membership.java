package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// The scenario that keeps removing nodes, often the leader, and adding them again.
final class Membership {
  private static final Fault REMOVAL =
      REMOVE.on(new Target.Drawn(List.of(new Target.Choice(1, LEADER), new Target.Choice(1, ONE))));

  static final Scenario SCENARIO =
      new Scenario(
          "membership",
          "Nodes are removed and added again, during failovers if they can be",
          new Scenario.Weight(2, 40, 40),
          List.of(
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.tolerance(Tolerance.MEMBERSHIP_CHANGES),
              ScenarioRequirement.fault(REMOVAL)),
          Membership::draw);

  private Membership() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    long until = draw.nanos(run.end());
    List<Step> steps = new ArrayList<>();
    if (run.cluster().rejoinsEmpty()) {
      steps.add(inject(REMOVAL, draw.shortRange(2, 4)).until(until, draw.shortRange(3, 6)));
    } else {
      steps.add(inject(REMOVAL, draw.range(1, 2)).until(until, draw.range(1, 2)));
      if (!run.cluster().possible(ScenarioSteps.DEPOSING).isEmpty()) {
        steps.add(run.steps().failover().until(until, draw.range(1, 5)));
      }
      run.steps().slowNetwork(run.end()).ifPresent(steps::add);
    }
    long start = draw.nanos(run.cluster().profile().warmUp);
    return run.healed(List.of(batch(steps).at(start)), run.end());
  }
}
