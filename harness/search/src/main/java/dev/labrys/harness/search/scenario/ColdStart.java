package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// The scenario in which faults begin before there is a leader.
final class ColdStart {
  static final Scenario SCENARIO =
      new Scenario(
          "cold-start",
          "Mixed faults disturb the first election",
          new Scenario.Weight(18, 1, 1),
          List.of(
              ScenarioRequirement.that(
                  cluster -> cluster.profile().warmUp > 0,
                  "a real run begins after the first election"),
              FaultMix.ANY_FAULT),
          ColdStart::draw);

  private ColdStart() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    long until = run.draw().nanos(run.timing().phaseLength());
    List<Step> steps = new ArrayList<>(run.mix().repeating(until));
    // There may be no leader to depose until the other faults have ended.
    steps.addAll(run.steps().racedFailover(run.end()));
    return run.withRandomEnding(List.of(batch(steps)), run.end() + ScenarioSteps.MAX_FAILOVER);
  }
}
