package dev.labrys.harness.search.scenario;

import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// The scenario that causes as many elections as possible, which is the best use of the scarce time
/// of a real cluster.
final class Failover {
  static final Scenario SCENARIO =
      new Scenario(
          "failover",
          "One leader after another is deposed, and voters crash during elections",
          new Scenario.Weight(2, 100, 64),
          List.of(
              ScenarioRequirement.SPARE_NODE, ScenarioRequirement.anyFault(ScenarioSteps.DEPOSING)),
          run -> run.withRandomEnding(run.phases(phase -> steps(run, phase)), run.end()));

  private Failover() {}

  static List<Step> steps(ScenarioRunBuilder run, ScenarioRunBuilder.Phase phase) {
    List<Step> steps = new ArrayList<>();
    run.steps().occasionalSlowNetwork(phase.length()).ifPresent(steps::add);
    steps.add(run.steps().failover().until(phase.endNanos(), run.draw().shortRange(0.1, 1.5)));
    // Other faults often leave no leader to depose, so most phases have none.
    if (run.draw().chance(40)) {
      steps.addAll(run.mix().repeating(phase.endNanos()));
    } else {
      run.mix().lateMessages(phase.endNanos()).ifPresent(steps::add);
    }
    return steps;
  }
}
