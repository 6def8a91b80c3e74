package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.begin;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.CRASH;
import static dev.labrys.nemesis.fault.FaultKind.UNRELIABLE;
import static dev.labrys.nemesis.fault.FaultOption.AFTER;
import static dev.labrys.nemesis.fault.FaultOption.DELAY_RANGE;
import static dev.labrys.nemesis.fault.FaultOption.DROP;
import static dev.labrys.nemesis.fault.FaultOption.DUPLICATE;
import static dev.labrys.nemesis.fault.FaultOption.LOSS;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.CrashTrigger;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Percentage;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// Approximates an adversary with plain faults, which need no message summaries.
final class ElectionStormScenario {
  static final Scenario SCENARIO =
      new Scenario(
          "storm",
          "Leaders fail in quick succession, on slow and lossy links",
          new Scenario.Weight(70, 1, 1),
          List.of(
              ScenarioRequirement.VIRTUAL_TIME,
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.anyFault(ScenarioSteps.DEPOSING)),
          ElectionStormScenario::draw);

  private ElectionStormScenario() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double end = run.cluster().profile().simulatesServers() ? draw.any(5, 10) : draw.any(10, 20);
    List<Step> steps = new ArrayList<>();
    List<Step> deposing =
        run.cluster().possible(ScenarioSteps.DEPOSING).stream()
            .map(fault -> inject(fault, draw.range(0.5, 1.5)))
            .toList();
    steps.add(ScenarioSteps.anyOf(deposing).until(draw.nanos(end), draw.range(0.05, 0.3)));
    Fault lossy =
        UNRELIABLE
            .on(ALL)
            .with(DROP, draw.percentage(0, 10, 25))
            .with(DUPLICATE, Percentage.of(0))
            .with(DELAY_RANGE, draw.upTo(draw.any(0.05, 0.15, 0.4)));
    steps.add(begin(lossy));
    Fault afterVote = CRASH.on(ALL).with(AFTER, CrashTrigger.After.VOTE);
    List<Fault> crashes =
        run.cluster()
            .possible(
                List.of(
                    afterVote.with(LOSS, CrashTrigger.Loss.POWER_LOSS),
                    afterVote,
                    CRASH.on(ONE).with(AFTER, CrashTrigger.After.SEND)));
    if (!crashes.isEmpty() && draw.chance(50)) {
      steps.add(
          inject(crashes.getFirst(), draw.exactly(1)).until(draw.nanos(end), draw.range(0.05, 1)));
    }
    return run.intense(steps, run.cluster().profile().warmUp, end);
  }
}
