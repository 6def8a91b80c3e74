package dev.labrys.harness.search.scenario;

import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.List;

/// The scenario in which a minority stays down, or connected in only one direction. The majority
/// must recover although a fault is never healed.
final class PartialPartition {
  static final Scenario SCENARIO =
      new Scenario(
          "partial-partition",
          "After failovers, a minority stays down or connected in one direction",
          new Scenario.Weight(20, 4, 4),
          List.of(
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.tolerance(Tolerance.PARTIAL_PARTITIONS),
              ScenarioRequirement.anyFault(ScenarioSteps.DEPOSING),
              ScenarioRequirement.anyFault(ScenarioRunBuilder.PARTIAL_PARTITIONS)),
          run -> run.partitioned(run.phases(phase -> steps(run, phase)), run.end()));

  private PartialPartition() {}

  private static List<Step> steps(ScenarioRunBuilder run, ScenarioRunBuilder.Phase phase) {
    return List.of(run.steps().failover().until(phase.endNanos(), run.draw().range(1, 5)));
  }
}
