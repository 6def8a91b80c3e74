package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;
import static dev.labrys.nemesis.fault.Fault.Direction.INBOUND;
import static dev.labrys.nemesis.fault.Fault.Direction.OUTBOUND;
import static dev.labrys.nemesis.fault.FaultKind.DISCONNECT;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultOption.DIRECTION;
import static dev.labrys.nemesis.fault.Target.Role.ACTOR;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITH_LEADER;
import static dev.labrys.nemesis.fault.Target.Role.ONE;
import static dev.labrys.nemesis.fault.Target.Role.PEER;

import dev.labrys.cluster.Client;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Tolerance;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Makes a run from the steps that a scenario draws, by adding an ending, a load and a recovery
/// bound. Times are in election timeouts.
///
/// @param turn see [ScenarioSwarm.Slot]
record ScenarioRunBuilder(
    String name,
    long seed,
    long turn,
    RandomDraw draw,
    DrawnCluster cluster,
    ClusterProfile.Timing timing) {
  /// The faults of a minority that end a run with a partial partition, if the drawn one can't.
  static final List<Fault> PARTIAL_PARTITIONS =
      List.of(KILL.on(MINORITY), ISOLATE.on(ONE).with(DIRECTION, INBOUND));

  /// A part of a run whose faults are drawn independently of the other parts.
  record Phase(double start, double length, long endNanos) {}

  ScenarioSteps steps() {
    return new ScenarioSteps(draw, cluster);
  }

  FaultMix mix() {
    return new FaultMix(draw, cluster);
  }

  /// Returns the time at which the last phase ends.
  double end() {
    return cluster.profile().warmUp + timing.phases() * timing.phaseLength();
  }

  /// Returns consecutive phases, each of which runs in parallel the steps that `steps` draws.
  List<Step> phases(Function<Phase, List<Step>> steps) {
    List<Step> phases = new ArrayList<>();
    for (int number = 0; number < timing.phases(); number++) {
      double start = cluster.profile().warmUp + number * timing.phaseLength();
      Phase phase =
          new Phase(start, timing.phaseLength(), draw.nanos(start + timing.phaseLength()));
      phases.add(batch(steps.apply(phase)).at(draw.nanos(start)));
    }
    return phases;
  }

  /// Returns a short run that repeats `step`. Clients stay with their nodes, so that a deposed
  /// leader still gets requests.
  Experiment repeating(Step step) {
    double warmUp = cluster.profile().warmUp;
    long end = draw.nanos(warmUp + Math.min(12, timing.maxLength()));
    return build(
        new Plan(
            List.of(step.at(draw.nanos(warmUp)).until(end, draw.shortRange(1, 2))),
            new Plan.Ending(end, List.of(), Plan.Ending.UNTIL_RECOVERED)),
        Client.Routing.OWN_NODE);
  }

  /// Returns a run of parallel steps from `start` to `end`. Its load is usually light, because its
  /// time is better spent on elections.
  Experiment intense(List<Step> steps, double start, double end) {
    Experiment run = withRandomEnding(List.of(batch(steps).at(draw.nanos(start))), end);
    int clients = Math.min(run.load().clients(), (int) draw.any(2, 3, 3, 10));
    return run.toBuilder().clients(clients).build();
  }

  /// Returns a run whose faults are all healed at `end`.
  Experiment healed(List<Step> steps, double end) {
    long quiet = draw.chance(cluster.profile().earlyEndPercent) ? Plan.Ending.UNTIL_RECOVERED : 0;
    return build(new Plan(steps, new Plan.Ending(draw.nanos(end), List.of(), quiet)));
  }

  /// Returns a run after which a minority stays down or connected in only one direction.
  Experiment partitioned(List<Step> steps, double end) {
    Fault drawn =
        draw.chance(25)
            ? KILL.on(MINORITY)
            : ISOLATE
                .on(draw.any(LEADER, ONE))
                .with(DIRECTION, draw.any(INBOUND, INBOUND, OUTBOUND));
    Fault fault = cluster.allows(drawn) ? drawn : cluster.possible(PARTIAL_PARTITIONS).getFirst();
    // The fault may depose one leader after another, with service in between, so there is no early
    // end.
    return build(new Plan(steps, new Plan.Ending(draw.nanos(end), List.of(fault), 0)));
  }

  /// Returns a run that may end with a permanent fault. Healing everything could hide that the
  /// other nodes can't elect a leader by themselves.
  Experiment withRandomEnding(List<Step> steps, double end) {
    // During a membership change, a minority of all nodes could be a majority of the members.
    if (cluster.nodes() <= 2
        || lost(steps, end, LEADER).faults().stream().anyMatch(Fault::changesMembers)) {
      return healed(steps, end);
    }
    if (cluster.tolerances().contains(Tolerance.PARTIAL_PARTITIONS)
        && draw.chance(cluster.profile().partialPartitionPercent)
        && !cluster.possible(PARTIAL_PARTITIONS).isEmpty()) {
      return partitioned(steps, end);
    }
    if (!draw.chance(cluster.profile().lostMinorityPercent) || !cluster.allows(KILL.on(LEADER))) {
      return healed(steps, end);
    }
    if (!cluster.runsLibrary()) {
      // These runs are too few to spend any on an ending that may need no election. The leader
      // stays
      // away for a whole bound, so that the time after the election is judged too.
      return build(new Plan(steps, new Plan.Ending(draw.nanos(end), List.of(KILL.on(LEADER)), 0)));
    }
    Target minority = draw.any(ACTOR, PEER, LEADER, MINORITY_WITH_LEADER, MINORITY);
    return interrupted(steps, end, minority, FaultBurstScenarios.situations(draw), 0.6 * end);
  }

  /// Returns a run in which a minority is lost for good in the middle of an operation: at the first
  /// of the situations after `from`, or else at `end`.
  Experiment interrupted(
      List<Step> steps, double end, Target minority, List<Situation> situations, double from) {
    return build(
        new Plan(
            steps,
            new Plan.Ending(
                draw.nanos(end),
                List.of(KILL.on(minority)),
                Plan.Ending.UNTIL_RECOVERED,
                situations.stream().map(Condition::of).toList(),
                draw.nanos(from))));
  }

  private Plan lost(List<Step> steps, double end, Target minority) {
    return new Plan(
        steps,
        new Plan.Ending(draw.nanos(end), List.of(KILL.on(minority)), Plan.Ending.UNTIL_RECOVERED));
  }

  /// Returns a run of `plan`, followed by time to recover.
  Experiment build(Plan plan) {
    // The node that a client is pinned to must not fail permanently.
    boolean isPinned =
        plan.ending().permanent().isEmpty() && retirements(plan) == 0 && draw.chance(75);
    return build(plan, isPinned ? Client.Routing.OWN_NODE : Client.Routing.LEADER);
  }

  private Experiment build(Plan plan, Client.Routing routing) {
    long faults = plan.ending().atNanos();
    long quiet = Math.max(recoveryNanos(plan) * 13 / 10, faults * 3 / 10 + ClusterProfile.SECOND);
    if (cluster.hasVirtualTime()) {
      return build(plan, faults + quiet, routing);
    }
    // Real runs are too few for only some of them to show whether the cluster stays available.
    Plan.Ending ending = plan.ending();
    return build(
        new Plan(
            plan.steps(),
            new Plan.Ending(
                faults, ending.permanent(), 0, ending.conditions(), ending.fromNanos())),
        faults + Math.max(quiet, faults * 6 / 10),
        routing);
  }

  /// Returns a run of an [AvailabilityPlan], in which each node has clients.
  Experiment availability() {
    // A simulated hunt has many such windows, and its adapter may interrupt this one with errors.
    return judged(
        recovery -> cluster.plan().availabilityPlan(recovery, cluster::allows).plan(),
        cluster.hasVirtualTime() ? List.of() : List.of(Experiment.Demand.MINORITY_LOSS));
  }

  /// Returns a run in which each node has clients, and whose plan depends on the recovery bound.
  Experiment judged(Function<Duration, Plan> planFor) {
    return judged(planFor, List.of());
  }

  private Experiment judged(Function<Duration, Plan> planFor, List<Experiment.Demand> demands) {
    Duration recovery = Duration.ofNanos(recoveryNanos(lost(List.of(), 1, MINORITY_WITH_LEADER)));
    Plan plan = planFor.apply(recovery);
    Experiment run =
        build(plan, plan.lengthNanos(new Seed(seed)), Client.Routing.OWN_NODE).toBuilder()
            .nemesis(new Experiment.NemesisPlan(plan, recovery, demands))
            .build();
    int clients =
        Math.max(run.load().clients(), cluster.plan().running().isPresent() ? 1 : cluster.nodes());
    return run.toBuilder().clients(clients).time(run.timeForPlan().plusSeconds(1)).build();
  }

  /// Returns a run of `plan` whose load lasts for the given time.
  Experiment build(Plan plan, long timeNanos, Client.Routing routing) {
    Duration timeout = Duration.ofNanos(timing.timeoutNanos());
    Duration recovery = Duration.ofNanos(recoveryNanos(plan));
    return Experiment.builder(cluster.plan())
        .name(name)
        .seed(seed)
        .load(
            new RandomLoadPicker(draw, cluster, turn)
                .load(
                    Duration.ofNanos(timeNanos),
                    timeout,
                    cluster.system().clientsFindLeader() ? Client.Routing.LEADER : routing))
        .nemesis(new Experiment.NemesisPlan(withCutsOfThisRun(plan), recovery))
        .build();
  }

  /// Makes the isolations of half of the runs close connections. Otherwise, real nodes would lose
  /// messages only by restarting, because TCP delivers them after a cut.
  private Plan withCutsOfThisRun(Plan plan) {
    return cluster.allows(DISCONNECT.on(ONE)) && new Seed(seed).stream("cuts").nextBoolean()
        ? plan.mapInjected(fault ->
            fault.kind() == ISOLATE && fault.get(DIRECTION) == Fault.Direction.BOTH
                ? DISCONNECT.on(fault.get(FaultOption.TARGET))
                : fault)
        : plan;
  }

  private long recoveryNanos(Plan plan) {
    if (timing.isBoundChosen()) {
      return timing.recoveryNanos();
    }

    // A client may time out on each permanently failed node in turn.
    int failedNodes = plan.ending().permanent().isEmpty() ? 0 : (cluster.nodes() - 1) / 2;
    // A bare majority may have only one eligible candidate, which must happen to time out first. In
    // thousands of runs, that sometimes takes many rounds. Systems that tolerate partial
    // partitions, and so get the other endings, keep ineligible nodes from disrupting it.
    boolean mayBeBare =
        failedNodes > 0
            && cluster.runsLibrary()
            && plan.ending().quietNanos() == Plan.Ending.UNTIL_RECOVERED;
    return timing.recoveryNanos()
        + retirements(plan) * timing.timeoutNanos()
        + failedNodes * (timing.timeoutNanos() + (mayBeBare ? draw.nanos(10) : 0));
  }

  private static long retirements(Plan plan) {
    return plan.faults().stream().filter(fault -> fault.has(FaultEffect.RETIRES_NODE)).count();
  }
}
