package dev.labrys.harness.search.scenario;

import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.plan.Plan;
import java.util.List;

/// The scenario that observes a healthy cluster for longer than the recovery bound. Most other
/// simulated runs end as soon as the cluster has recovered.
final class SteadyState {
  static final Scenario SCENARIO =
      new Scenario(
          "steady-state",
          "A single failover is followed by a long period without faults",
          new Scenario.Weight(20, 1, 1),
          List.of(
              ScenarioRequirement.that(
                  cluster -> cluster.runsLibrary(), "it needs a simulated library"),
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.fault(ISOLATE.on(LEADER))),
          SteadyState::draw);

  private SteadyState() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    double start = run.cluster().profile().warmUp;
    Experiment experiment =
        run.build(
            new Plan(
                run.steps().singleFailover(start).stream().toList(),
                new Plan.Ending(
                    run.draw().nanos(start + ScenarioSteps.MAX_FAILOVER), List.of(), 0)));
    return run.draw().chance(50) ? RandomLoadPicker.withSparseRequests(experiment) : experiment;
  }
}
