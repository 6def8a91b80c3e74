package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.delay;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.Fault.Direction.INBOUND;
import static dev.labrys.nemesis.fault.FaultKind.LATENCY;
import static dev.labrys.nemesis.fault.FaultKind.PAUSE;
import static dev.labrys.nemesis.fault.FaultOption.DELAY;
import static dev.labrys.nemesis.fault.FaultOption.DIRECTION;
import static dev.labrys.nemesis.fault.FaultOption.JITTER;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.plan.Plan.Step;
import java.time.Duration;
import java.util.List;

/// Delays the messages to the leader, pauses it, and resumes it just as they arrive (etcd#20418).
///
/// Real clusters are mostly observed only through clients, for which stale reads are the likeliest
/// symptom. With a short election timeout, a leader steps down before most timers fire, so there is
/// less to interleave.
final class StaleLeader {
  private static final Fault PAUSE_LEADER = PAUSE.on(LEADER);

  static final Scenario SCENARIO =
      new Scenario(
          "stale-leader",
          "A paused leader resumes to messages that predate its successor",
          new Scenario.Weight(2, 32, 80),
          List.of(
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.fault(PAUSE_LEADER),
              ScenarioRequirement.fault(deafLeader(Duration.ofSeconds(1)))),
          StaleLeader::draw);

  private StaleLeader() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    List<Step> steps = run.phases(phase -> steps(run, phase));
    // The usual load of simulated binaries is too light for a read to be in flight at each fault.
    return run.cluster().profile() == ClusterProfile.BINARIES
            && run.cluster().plan().operations().hasKeyValue()
            && run.draw().chance(75)
        ? RandomLoadPicker.withConstantReads(run.healed(steps, run.end()))
        : run.withRandomEnding(steps, run.end());
  }

  private static List<Step> steps(ScenarioRunBuilder run, ScenarioRunBuilder.Phase phase) {
    RandomDraw draw = run.draw();
    double delay = draw.between(1.3, 2);
    double beforePause = draw.between(0.25, 0.6);
    Step stale =
        inject(
                deafLeader(draw.duration(delay)),
                draw.exactly(delay + draw.between(0.3, 1)),
                delay(draw.exactly(beforePause)),
                inject(PAUSE_LEADER, draw.exactly(delay - beforePause + draw.between(0.01, 0.2))))
            .until(phase.endNanos(), draw.exactly(draw.between(0.2, 1)));
    // Requests must already be in flight at the first fault.
    Step later = run.steps().after(0.3, stale);
    // All links are slightly slow, so that messages are always in flight.
    Fault slow =
        LATENCY
            .on(ALL)
            .with(DELAY, draw.duration(draw.any(0.01, 0.02)))
            .with(JITTER, Duration.ZERO);
    return run.cluster().allows(slow)
        ? List.of(inject(slow, draw.exactly(phase.length() * 0.9)), later)
        : List.of(stale);
  }

  private static Fault deafLeader(Duration delay) {
    return LATENCY
        .on(LEADER)
        .with(DELAY, delay)
        .with(JITTER, Duration.ZERO)
        .with(DIRECTION, INBOUND);
  }
}
