package dev.labrys.harness.search.scenario;

import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// The scenario that combines arbitrary faults. An additional fault deposes the leader, because
/// many short runs would otherwise not test a failover.
final class Mixed {
  static final Scenario SCENARIO =
      new Scenario(
          "mixed",
          "One to three kinds of faults repeat, overlap and nest around a failover",
          new Scenario.Weight(70, 28, 16),
          List.of(FaultMix.ANY_FAULT),
          run -> run.withRandomEnding(run.phases(phase -> steps(run, phase)), run.end()));

  private Mixed() {}

  static List<Step> steps(ScenarioRunBuilder run, ScenarioRunBuilder.Phase phase) {
    List<Step> steps = new ArrayList<>(run.mix().repeating(phase.endNanos()));
    run.steps().occasionalSlowNetwork(phase.length()).ifPresent(steps::add);
    double latest = Math.max(0, phase.length() - ScenarioSteps.MAX_FAILOVER);
    steps.addAll(run.steps().racedFailover(phase.start() + run.draw().between(0, latest)));
    return steps;
  }
}
