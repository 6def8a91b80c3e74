package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.begin;
import static dev.labrys.harness.search.scenario.ScenarioSteps.delay;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.BANDWIDTH;
import static dev.labrys.nemesis.fault.FaultKind.KILL;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeId;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.harness.engine.spec.SupportedWorkloads;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.nemesis.fault.Bandwidth;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.workload.Preload;
import java.time.Duration;
import java.util.List;

/// The scenario in which a follower misses much data, and must fetch it over a slow link while the
/// load goes on. Transfers that take seconds meet the timeouts and limits that small ones never do.
final class SlowCatchUp {
  private static final long PRELOAD_BYTES = 30 << 20;
  private static final long VALUE_BYTES = 256 << 10;
  private static final Bandwidth SPEED = Bandwidth.ofMegabits(10);

  /// The requests per second that leave room on the link for a transfer.
  private static final int RATE = 2;

  static final Scenario SCENARIO =
      new Scenario(
          "slow-catch-up",
          "A follower fetches 30 MiB over a slow link, then is needed for a majority",
          Scenario.Weight.LOW,
          List.of(
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.fault(BANDWIDTH.on(Target.Role.ONE)),
              ScenarioRequirement.fault(KILL.on(Target.Role.MINORITY)),
              ScenarioRequirement.that(
                  cluster -> !cluster.hasVirtualTime() && countsBytes(cluster.plan()),
                  "it needs real nodes whose traffic is counted: see docs/reference/liveness.md"),
              ScenarioRequirement.that(
                  cluster ->
                      cluster.plan().topology().roles().isEmpty()
                          && SupportedWorkloads.of(cluster.plan()).contains(Preload.WORKLOAD),
                  "it needs registers, and nodes without roles")),
          SlowCatchUp::draw,
          Scenario.Tuning.OWN_LOAD);

  private SlowCatchUp() {}

  /// Returns whether the embedded proxy or the interfaces of local nodes count their traffic.
  private static boolean countsBytes(ClusterPlan plan) {
    boolean hasLocalInterfaces =
        plan.hosts().isEmpty()
            && (plan.deployment() == Deployment.CONTAINERS
                || plan.links() instanceof LinkPlan.Kernel);
    return plan.running().isEmpty() && (plan.links().allowsEmbedded() || hasLocalInterfaces);
  }

  private static Experiment draw(ScenarioRunBuilder run) {
    return run.judged(recovery -> plan(run.cluster().plan().nodeNames(), recovery)).toBuilder()
        .workload(Preload.WORKLOAD)
        .rate(RATE)
        .set(TestSetting.VALUE_SIZE, VALUE_BYTES)
        .set(TestSetting.PRELOAD, PRELOAD_BYTES)
        .build();
  }

  /// The first two steps begin before the preload. The run itself extends each window while the
  /// follower is catching up. If that reports no index, only the last step shows whether it has.
  private static Plan plan(List<NodeId> nodes, Duration recovery) {
    Target follower = Target.of(List.of(nodes.getLast()));
    int spare = (nodes.size() - 1) / 2;
    Target others = spare == 1 ? Target.Role.LEADER : Target.of(nodes.subList(0, spare));
    long windowNanos = recovery.toNanos() / 2 * 3;
    TimeRange window = new TimeRange(windowNanos, windowNanos);
    return new Plan(
        List.of(
            begin(
                BANDWIDTH
                    .on(follower)
                    .with(FaultOption.SPEED, SPEED)
                    .with(FaultOption.DIRECTION, Fault.Direction.INBOUND)),
            inject(KILL.on(follower), new TimeRange(ClusterProfile.SECOND, ClusterProfile.SECOND)),
            delay(window).when(new Condition(Condition.Kind.HEALED, 1)),
            inject(KILL.on(others), window)),
        Plan.Ending.DEFAULT);
  }
}
