package dev.labrys.harness.search.scenario;

import dev.labrys.cluster.NodeId;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Link;
import dev.labrys.nemesis.fault.LinkSet;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.liveness.AvailabilityPlan;
import dev.labrys.nemesis.liveness.GrayFailure;
import dev.labrys.nemesis.plan.Plan;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/// The scenarios in which one fault lasts for longer than the recovery bound, while the cluster
/// must stay available.
final class LastingFault {
  static final Scenario LINKS =
      new Scenario(
          "lasting-cuts",
          "Links stay cut, lossy or flapping, but a majority is fully connected",
          new Scenario.Weight(8, 8, 8),
          List.of(
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.tolerance(Tolerance.PARTIAL_PARTITIONS),
              ScenarioRequirement.fault(FaultKind.CUT.example())),
          run -> lasting(run, links(run)));

  static final Scenario DISK =
      new Scenario(
          "stalled-disk",
          "The disk of the leader, or of a minority, hangs",
          new Scenario.Weight(2, 4, 4),
          List.of(
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.tolerance(Tolerance.STALLED_DISKS),
              ScenarioRequirement.fault(FaultKind.DISK_STALL.on(Target.Role.LEADER))),
          run ->
              lasting(
                  run,
                  FaultKind.DISK_STALL.on(
                      run.draw()
                          .any(Target.Role.LEADER, Target.Role.LEADER, Target.Role.MINORITY))));

  static final Scenario CLOCKS =
      new Scenario(
          "wrong-clocks",
          "All wall clocks jump, just after the leader is lost",
          new Scenario.Weight(2, 4, 4),
          List.of(
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.fault(FaultKind.CLOCK_JUMP.on(Target.Role.ALL)),
              ScenarioRequirement.anyFault(AvailabilityPlan.LOSSES)),
          LastingFault::wrongClocks);

  private LastingFault() {}

  /// Draws a fault of any links but those within one majority, which usually does not include the
  /// leader.
  private static Fault links(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    int nodes = run.cluster().nodes();
    List<NodeId> order = Link.placeholders(nodes);
    int first = draw.chance(70) ? 1 : 0;
    IntPredicate isInMajority = index -> index >= first && index <= first + nodes / 2;
    int percent = (int) draw.any(30, 60, 85);
    // The first node outside the majority always loses one link.
    int outsider = first == 1 ? 0 : nodes - 1;
    LinkSet links =
        GrayFailure.cut(
                order,
                (one, other) ->
                    !(isInMajority.test(one) && isInMajority.test(other))
                        && (draw.chance(percent) || Set.of(one, other).equals(Set.of(1, outsider))))
            .get(FaultOption.LINKS);
    GrayFailure kind =
        draw.any(
            GrayFailure.LINK_CUT,
            GrayFailure.LINK_CUT,
            GrayFailure.LINK_FLAPS,
            GrayFailure.LINK_LOSSY);
    // A node with flapping or lossy links may still be elected, so it must keep a healthy majority.
    List<Fault> possible =
        run.cluster().possible(kind.faults(nodes, run.cluster().plan().electionTimeout()));
    return kind == GrayFailure.LINK_CUT || possible.isEmpty()
        ? FaultKind.CUT.with(FaultOption.LINKS, links)
        : possible.getFirst();
  }

  private static Experiment lasting(ScenarioRunBuilder run, Fault fault) {
    return run.judged(recovery -> plan(run, fault, recovery));
  }

  private static Plan plan(ScenarioRunBuilder run, Fault fault, Duration recovery) {
    ClusterPlan cluster = run.cluster().plan();
    return GrayFailure.plan(
        fault,
        cluster.availabilityPlan(recovery, _ -> true).startNanos(),
        cluster.electionTimeout(),
        recovery);
  }

  /// The clocks jump while the followers wait for their timeouts. Earlier, the next heartbeat would
  /// restart those.
  private static Experiment wrongClocks(ScenarioRunBuilder run) {
    Fault loss = run.cluster().possible(AvailabilityPlan.LOSSES).getFirst();
    Fault jump =
        FaultKind.CLOCK_JUMP
            .on(Target.Role.ALL)
            .with(FaultOption.OFFSET, Duration.ofMinutes((long) run.draw().any(-10, -10, 10)));
    return run.judged(recovery -> {
      AvailabilityPlan times = run.cluster().plan().availabilityPlan(recovery, _ -> true);
      Plan.Step skew =
          ScenarioSteps.inject(jump, new TimeRange(times.windowNanos(), times.windowNanos()));
      return new Plan(
          List.of(
              Plan.Step.of(
                      new Plan.Task.Inject(
                          loss, Plan.Length.Until.DONE, List.of(run.steps().after(0.25, skew))))
                  .at(times.startNanos())),
          new Plan.Ending(Plan.NEVER, List.of(), Plan.Ending.UNTIL_RECOVERED));
    });
  }
}
