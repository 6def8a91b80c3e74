package dev.labrys.harness.search.scenario;

import static dev.labrys.nemesis.fault.FaultKind.CUT_CLIENTS;
import static dev.labrys.nemesis.fault.Target.Role.ALL;

import dev.labrys.cluster.Client;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.liveness.SleepStall;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The plan of the [SleepStall], with a random cause and length.
final class StalledLeader {
  static final Scenario SCENARIO =
      new Scenario(
          "sleep-stall",
          "The leader stalls after it replicates a command, and clients stay away",
          Scenario.Weight.LOW,
          List.of(
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.tolerance(Tolerance.IDLE_PERIODS),
              ScenarioRequirement.fault(CUT_CLIENTS.on(ALL)),
              ScenarioRequirement.that(
                  cluster ->
                      !possible(cluster, Duration.ofSeconds(1), Duration.ofSeconds(1)).isEmpty(),
                  "the leader can neither have its timers stalled, nor be cut off and paused")),
          StalledLeader::draw);

  private StalledLeader() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    Duration length = run.draw().duration(run.draw().between(3, 6));
    Duration recovery = Duration.ofNanos(run.timing().recoveryNanos());
    SleepStall stall = run.draw().anyOf(possible(run.cluster(), length, recovery));
    return run.build(stall.plan(), stall.runTime().toNanos(), Client.Routing.LEADER);
  }

  private static List<SleepStall> possible(
      DrawnCluster cluster, Duration length, Duration recovery) {
    return Stream.of(SleepStall.Cause.values())
        .map(cause -> new SleepStall(cause, length, cluster.plan().electionTimeout(), recovery))
        .filter(stall -> stall.plan().faults().stream().allMatch(cluster::allows))
        .toList();
  }
}
