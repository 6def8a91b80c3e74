package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.List;

/// The scenario in which nodes that have missed writes return before and after a failover. A node
/// that has just caught up must be able to bring others up to date.
final class StaggeredReturn {
  static final Scenario SCENARIO =
      new Scenario(
          "staggered-return",
          "Nodes that have missed writes return before and after a failover",
          new Scenario.Weight(120, 1, 1),
          List.of(
              ScenarioRequirement.SIMULATED_SERVERS,
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.fault(KILL.on(ONE)),
              ScenarioRequirement.fault(ISOLATE.on(ONE))),
          StaggeredReturn::draw);

  private StaggeredReturn() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double start = run.cluster().profile().warmUp;
    FaultKind kind = draw.any(KILL, KILL, ISOLATE);
    List<Step> steps =
        List.of(
            inject(kind.on(ONE), draw.range(4, 5.5)),
            inject(kind.on(ONE), draw.range(0.7, 1.5))
                .until(draw.nanos(start + 3), draw.range(0.05, 0.2)),
            run.steps().after(draw.between(3.2, 4), inject(kind.on(LEADER), draw.range(1, 2))));
    return run.healed(List.of(ScenarioSteps.batch(steps).at(draw.nanos(start))), start + 6);
  }
}
