package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;
import static dev.labrys.harness.search.scenario.ScenarioSteps.begin;
import static dev.labrys.harness.search.scenario.ScenarioSteps.delay;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.CUT_CLIENTS;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.fault.FaultKind.UNRELIABLE;
import static dev.labrys.nemesis.fault.FaultOption.DELAY_RANGE;
import static dev.labrys.nemesis.fault.FaultOption.DROP;
import static dev.labrys.nemesis.fault.FaultOption.DUPLICATE;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITHOUT_LEADER;

import dev.labrys.cluster.Tactic;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Percentage;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The scenario that disconnects the clients during a fault and the recovery from it. The cluster
/// must recover without new requests, which can mask a failure to make progress.
final class IdleClientsScenario {
  private static final Fault DISCONNECT = CUT_CLIENTS.on(ALL);

  /// The time by which the other faults have ended, in election timeouts.
  private static final double HEALED = 8;

  static final Scenario SCENARIO =
      new Scenario(
          "idle",
          "Clients are disconnected during a fault and the recovery from it",
          new Scenario.Weight(90, 16, 16),
          List.of(
              ScenarioRequirement.tolerance(Tolerance.IDLE_PERIODS),
              ScenarioRequirement.fault(DISCONNECT)),
          IdleClientsScenario::draw);

  private IdleClientsScenario() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double start = draw.between(1.7, HEALED - ScenarioSteps.MAX_FAILOVER);
    double end = HEALED + 1.3 * run.timing().recoveryNanos() / draw.nanos(1);
    List<Step> steps = new ArrayList<>(faults(run, start));
    steps.add(begin(DISCONNECT).at(draw.nanos(start + draw.any(0, 0.2, 1))));
    steps.add(delay(draw.exactly(end)));
    // A node that is behind may then need a snapshot that no entry follows.
    if (run.cluster().allows(SNAPSHOT.on(ALL)) && draw.chance(50)) {
      steps.add(
          begin(SNAPSHOT.on(ALL))
              .at(draw.nanos(start + 1))
              .until(draw.nanos(HEALED), draw.range(0.3, 1)));
    }
    // No later message makes up for one of the last that is lost.
    Fault lossy =
        UNRELIABLE
            .on(ALL)
            .with(DROP, Percentage.of(30))
            .with(DUPLICATE, Percentage.of(0))
            .with(DELAY_RANGE, draw.upTo(0.05));
    if (draw.chance(50) && run.cluster().allows(lossy)) {
      steps.add(inject(lossy, draw.exactly(ScenarioSteps.MAX_FAILOVER)).at(draw.nanos(start)));
    }
    boolean hasVirtualTime = run.cluster().hasVirtualTime();
    return run.build(
        new Plan(
            List.of(batch(steps)),
            new Plan.Ending(
                draw.nanos(end),
                List.of(),
                hasVirtualTime ? Plan.Ending.UNTIL_RECOVERED : 0,
                hasVirtualTime && draw.chance(75)
                    ? List.of(new Condition(Condition.Kind.SETTLED, 1))
                    : List.of(),
                draw.nanos(start + ScenarioSteps.MAX_FAILOVER))));
  }

  /// Draws an adversary, or a fault and a failover as the last requests arrive, or a quick restart
  /// after them.
  private static List<Step> faults(ScenarioRunBuilder run, double start) {
    RandomDraw draw = run.draw();
    if (run.cluster().runsLibrary() && run.cluster().nodes() > 2 && draw.chance(40)) {
      List<Fault> tactics = Adversarial.faults(run, Tactic.Kind.values());
      if (!tactics.isEmpty()) {
        return tactics.stream()
            .map(tactic ->
                inject(tactic, draw.exactly(ScenarioSteps.MAX_FAILOVER)).at(draw.nanos(start)))
            .toList();
      }
    }
    Fault restart = KILL.on(draw.any(LEADER, LEADER, ALL));
    if (draw.chance(35) && run.cluster().nodes() > 2 && run.cluster().allows(KILL.on(ALL))) {
      return List.of(
          inject(KILL.on(MINORITY_WITHOUT_LEADER), draw.range(3, 4)).at(draw.nanos(start)),
          inject(restart, draw.range(0.01, 0.3)).at(draw.nanos(start + 2.5)));
    }
    Step fault =
        ScenarioSteps.briefly(run.mix().fault(), draw.exactly(draw.between(1, HEALED / 2)));
    return Stream.concat(
            Stream.of(fault.at(draw.nanos(start))), run.steps().singleFailover(start).stream())
        .toList();
  }
}
