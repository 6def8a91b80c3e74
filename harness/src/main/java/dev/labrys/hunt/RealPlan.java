package dev.labrys.hunt;

import static dev.labrys.hunt.RandomPlan.begin;
import static dev.labrys.hunt.RandomPlan.delay;
import static dev.labrys.hunt.RandomPlan.fault;
import static dev.labrys.hunt.RandomPlan.inject;
import static dev.labrys.hunt.RandomPlan.isolate;
import static dev.labrys.nemesis.FaultKind.DAMAGE;
import static dev.labrys.nemesis.FaultKind.KILL;
import static dev.labrys.nemesis.FaultKind.PAUSE;
import static dev.labrys.nemesis.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.FaultKind.REMOVE;
import static dev.labrys.nemesis.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.FaultKind.UNRELIABLE;
import static dev.labrys.nemesis.FaultOption.DAMAGE_TYPE;
import static dev.labrys.nemesis.FaultOption.DELAY_RANGE;
import static dev.labrys.nemesis.FaultOption.DROP;
import static dev.labrys.nemesis.FaultOption.DUPLICATE;
import static dev.labrys.nemesis.FaultOption.FILE;
import static dev.labrys.nemesis.FaultOption.JITTER;
import static dev.labrys.nemesis.FaultOption.REORDER;
import static dev.labrys.nemesis.Plan.Ending.UNTIL_RECOVERED;

import dev.labrys.cluster.NodeFiles;
import dev.labrys.nemesis.Condition;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Fault.Direction;
import dev.labrys.nemesis.Percentage;
import dev.labrys.nemesis.Plan;
import dev.labrys.nemesis.Plan.Step;
import dev.labrys.nemesis.Plan.Task;
import dev.labrys.nemesis.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Draws a fault plan for a real cluster, where every second counts: most of the time is spent in
/// elections, and a fault that is meant to cause one ends soon after it.
record RealPlan(Draw draw, RandomPlan faults, boolean reportsStatus) {
  /// The longest wait for an election, in election timeouts.
  private static final double MAX_FAILOVER = 5;

  /// The percentage of phases that produce a stale leader. Real clusters are mostly observed only
  /// through clients, for which stale reads are the likeliest symptom.
  private static final int STALE_LEADER_PERCENT = 50;

  /// That percentage if the election timeout is short. A leader then steps down before most timers
  /// fire, so there is less to interleave.
  private static final int SHORT_STALE_LEADER_PERCENT = 20;

  private static final long MAX_SHORT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The percentage of the other phases that depose one leader after another.
  private static final int FAILOVER_PERCENT = 80;

  /// The percentage of those that also have other faults, which often leave no leader to depose.
  private static final int OVERLAP_PERCENT = 40;

  /// The percentage of the other phases that have a slow network. On loopback, the time between a
  /// message and its reply is too short for a fault to hit.
  private static final int SLOW_NETWORK_PERCENT = 65;

  /// The percentage of failover phases that restart nodes. A restart takes longer than an election,
  /// and more CPU time.
  private static final int RESTART_PERCENT = 50;

  /// The scenarios that have exposed the most bugs in other testers. A hunt begins with them.
  enum Classic {
    LEADER_IN_MINORITY,
    ISOLATED_LEADER,
    PAUSED_LEADER,
    LAGGING_FOLLOWER,
    KILLED_SUCCESSOR
  }

  /// Draws the operations per second. With short timeouts, a hunt is limited by the processors,
  /// which are better spent on elections than on requests.
  static double rate(Draw draw) {
    return hasShortTimeout(draw) ? draw.any(25, 25, 50, 100) : draw.any(50, 100, 300);
  }

  private static boolean hasShortTimeout(Draw draw) {
    return draw.nanos(1) <= MAX_SHORT_TIMEOUT_NANOS;
  }

  /// Returns a plan that repeats a scenario for some election timeouts; empty if the cluster does
  /// not support it.
  Optional<Plan> classic(Classic scenario, double elections) {
    Fault kill = fault(KILL, "leader");
    Step step =
        switch (scenario) {
          case LEADER_IN_MINORITY ->
              depose(isolate("minority-with-leader", Direction.BOTH), delay(draw.range(1, 2)));
          case ISOLATED_LEADER ->
              depose(isolate("leader", Direction.BOTH), delay(draw.range(1, 2)));
          case PAUSED_LEADER -> depose(fault(PAUSE, "leader"), delay(draw.range(1, 3)));
          case LAGGING_FOLLOWER -> lagBehindSnapshot();
          case KILLED_SUCCESSOR -> depose(kill, inject(kill, draw.range(0.2, 1)));
        };
    Plan plan =
        plan(List.of(step.until(draw.nanos(elections), draw.range(1, 2))), elections, List.of());
    return Optional.of(plan).filter(_ -> plan.faults().stream().allMatch(faults::isPossible));
  }

  private Step lagBehindSnapshot() {
    Fault snapshot = fault(SNAPSHOT, "all");
    Step[] meanwhile =
        faults.isPossible(snapshot)
            ? new Step[] {delay(draw.exactly(3)), begin(snapshot)}
            : new Step[0];
    return inject(fault(KILL, "minority"), draw.exactly(4), meanwhile);
  }

  /// Returns a plan that removes nodes and adds them again.
  ///
  /// @param rejoinsEmpty whether a node must reach the others to join, which rules out other faults
  Plan membershipChanges(double elections, boolean rejoinsEmpty) {
    long until = draw.nanos(elections);
    Fault remove = fault(REMOVE, "leader/one");
    if (rejoinsEmpty) {
      Step step = inject(remove, draw.range(2, 4)).until(until, draw.range(3, 6));
      return plan(List.of(step), elections, List.of());
    }
    List<Step> steps = new ArrayList<>();
    steps.add(inject(remove, draw.range(1, 2)).until(until, draw.range(1, 2)));
    failover().ifPresent(step -> steps.add(step.until(until, draw.range(1, 5))));
    slowNetwork(elections).ifPresent(steps::add);
    return plan(List.of(Step.of(new Task.Batch(steps))), elections, List.of());
  }

  /// Draws a step that delays all messages slightly, and may duplicate and reorder them.
  private Optional<Step> slowNetwork(double elections) {
    double delay = draw.any(0.01, 0.03, 0.1);
    Fault unreliable =
        fault(UNRELIABLE, "all")
            .with(DROP, Percentage.of(0))
            .with(DUPLICATE, draw.any(Percentage.of(0), Percentage.of(60), Percentage.of(60)))
            .with(REORDER, draw.any(Percentage.of(0), Percentage.of(0), Percentage.of(20)))
            .with(DELAY_RANGE, new TimeRange(0, draw.nanos(2 * delay)));
    Fault latency = faults.latency("all", delay).with(JITTER, draw.duration(delay));
    return Stream.of(unreliable, latency)
        .filter(faults::isPossible)
        .findFirst()
        .map(fault -> inject(fault, draw.exactly(elections)));
  }

  /// Returns a plan of consecutive phases, each with its own kinds of faults.
  ///
  /// @param elections the length of each phase, in election timeouts
  /// @param allowsPermanentFault whether a minority of the nodes may fail permanently
  /// @param damagesFile whether to damage a file of one node
  Plan phases(int count, double elections, boolean allowsPermanentFault, boolean damagesFile) {
    int staleLeaderPercent =
        hasShortTimeout(draw) ? SHORT_STALE_LEADER_PERCENT : STALE_LEADER_PERCENT;
    List<Step> phases = new ArrayList<>();
    for (int phase = 1; phase <= count; phase++) {
      long until = draw.nanos(phase * elections);
      List<Step> steps = new ArrayList<>();
      if (draw.chance(staleLeaderPercent) && faults.canProduceStaleLeader()) {
        steps.addAll(faults.staleLeader(elections, until));
      } else {
        slowNetwork(elections).filter(_ -> draw.chance(SLOW_NETWORK_PERCENT)).ifPresent(steps::add);
        Optional<Step> failovers = failover().filter(_ -> draw.chance(FAILOVER_PERCENT));
        failovers.ifPresent(step -> steps.add(step.until(until, draw.range(0.1, 1.5))));
        if (failovers.isEmpty() || draw.chance(OVERLAP_PERCENT)) {
          steps.addAll(faults.mixed(until));
        } else {
          faults.lateMessages(until).ifPresent(steps::add);
        }
      }
      // Damage on different nodes could add up to a majority.
      Fault damage =
          fault(DAMAGE, "one")
              .with(FILE, NodeFiles.Part.LOG)
              .with(DAMAGE_TYPE, NodeFiles.DamageType.FLIPPED);
      if (damagesFile && phase == 1 && faults.isPossible(damage)) {
        steps.add(
            inject(damage, draw.range(1, 3)).at(draw.nanos(draw.between(0.2, 0.6) * elections)));
      }
      phases.add(Step.of(new Task.Batch(steps)));
    }
    return plan(
        phases,
        count * elections,
        faults.permanentFaults(allowsPermanentFault && !damagesFile, phases));
  }

  /// Returns `plan`, after which the leader is killed and stays down, if the cluster allows that.
  Plan losingLeader(Plan plan) {
    List<Fault> kill = Stream.of(fault(KILL, "leader")).filter(faults::isPossible).toList();
    return new Plan(plan.steps(), new Plan.Ending(plan.ending().atNanos(), kill, UNTIL_RECOVERED));
  }

  /// A permanent fault may depose one leader after another, with service in between.
  private Plan plan(List<Step> steps, double elections, List<Fault> permanent) {
    return new Plan(
        steps,
        new Plan.Ending(
            draw.nanos(elections), permanent, permanent.isEmpty() ? UNTIL_RECOVERED : 0));
  }

  /// Draws a step that deposes the leader in varying ways, and sometimes crashes a voter.
  private Optional<Step> failover() {
    boolean mayRestart = draw.chance(RESTART_PERCENT);
    List<Plan.Choice> choices =
        Stream.of(
                isolate("leader", Direction.BOTH),
                isolate("leader", Direction.OUTBOUND),
                isolate("minority-with-leader", Direction.BOTH),
                fault(PAUSE, "leader"),
                fault(KILL, "leader"),
                fault(POWER_LOSS, "leader"))
            .filter(fault -> mayRestart || !RandomPlan.restarts(fault))
            .filter(fault -> faults.isPossible(fault) && draw.chance(60))
            .map(fault -> new Plan.Choice(1, depose(fault, delay(draw.range(0, 0.7)))))
            .toList();
    if (choices.isEmpty()) {
      return Optional.empty();
    }
    Step depose = Step.of(new Task.Mix(choices));
    // Without a leader, the next messages are those of the election.
    Fault crash = faults.heldMessageCrash(draw.any("one", "followers", "followers"));
    Step crashVoter =
        Step.of(
            new Task.Sequence(List.of(delay(draw.exactly(0.2)), inject(crash, draw.exactly(1.5)))));
    return Optional.of(
        mayRestart && draw.chance(60) && faults.isPossible(crash)
            ? Step.of(new Task.Batch(List.of(depose, crashVoter)))
            : depose);
  }

  /// Returns a step that keeps `fault` in force until there is a new leader, and `then` is done.
  private Step depose(Fault fault, Step then) {
    Step wait =
        reportsStatus
            ? new Step(
                0,
                new Condition(Condition.Kind.ELECTION, 1),
                draw.nanos(MAX_FAILOVER),
                then.repetition(),
                then.task())
            : Step.of(new Task.Sequence(List.of(delay(draw.exactly(2)), then)));
    return Step.of(new Task.Inject(fault, Plan.Length.Until.DONE, List.of(wait)));
  }
}
