package dev.labrys.harness.search.scenario;

import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.MAJORITY;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.List;
import java.util.stream.Stream;

/// The scenario in which all or most nodes are killed or lose power. When no running node has the
/// data, everything depends on recovery from disk.
final class Blackout {
  static final Scenario SCENARIO =
      new Scenario(
          "blackout",
          "All or most nodes are killed or lose power, often while they recover",
          new Scenario.Weight(1, 20, 40),
          List.of(ScenarioRequirement.SERVERS, ScenarioRequirement.fault(KILL.on(ALL))),
          Blackout::draw);

  private Blackout() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    FaultKind kind =
        draw.chance(50) && run.cluster().allows(POWER_LOSS.on(ALL)) ? POWER_LOSS : KILL;
    List<Step> outages =
        Stream.of(ALL, ALL, MAJORITY, ONE)
            .map(target -> run.steps().outage(kind.on(target), draw.shortRange(0.2, 1)))
            .toList();
    TimeRange gap = draw.shortRange(0.5, 3);
    // The first outage is total, because a partial one lets the survivors repair the others.
    return run.healed(
        List.of(
            outages.getFirst().at(draw.nanos(draw.between(0.1, 0.4) * run.end())),
            ScenarioSteps.delay(gap),
            ScenarioSteps.anyOf(outages).until(draw.nanos(run.end()), gap)),
        run.end());
  }
}
