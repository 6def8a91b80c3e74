package dev.labrys.harness.search.scenario;

import static dev.labrys.cluster.CrashTrigger.After.APPEND_ACK;
import static dev.labrys.cluster.CrashTrigger.After.APPEND_REQUEST;
import static dev.labrys.cluster.CrashTrigger.After.REPLY;
import static dev.labrys.cluster.CrashTrigger.After.SEND;
import static dev.labrys.cluster.CrashTrigger.After.SNAPSHOT_MESSAGE;
import static dev.labrys.cluster.CrashTrigger.After.UNSYNCED_SEND;
import static dev.labrys.cluster.CrashTrigger.After.VOTE;
import static dev.labrys.cluster.CrashTrigger.After.VOTE_REQUEST;
import static dev.labrys.cluster.CrashTrigger.After.WRITE;
import static dev.labrys.harness.search.scenario.ScenarioSteps.begin;
import static dev.labrys.harness.search.scenario.ScenarioSteps.delay;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.Fault.Direction.BOTH;
import static dev.labrys.nemesis.fault.Fault.Direction.INBOUND;
import static dev.labrys.nemesis.fault.Fault.Direction.OUTBOUND;
import static dev.labrys.nemesis.fault.FaultKind.CAMPAIGN;
import static dev.labrys.nemesis.fault.FaultKind.CLOCK_JUMP;
import static dev.labrys.nemesis.fault.FaultKind.CLOCK_STROBE;
import static dev.labrys.nemesis.fault.FaultKind.CRASH;
import static dev.labrys.nemesis.fault.FaultKind.CUT_CLIENTS;
import static dev.labrys.nemesis.fault.FaultKind.DELAY_CLIENTS;
import static dev.labrys.nemesis.fault.FaultKind.DISK_ERROR;
import static dev.labrys.nemesis.fault.FaultKind.DISK_FULL;
import static dev.labrys.nemesis.fault.FaultKind.DISK_READ_ONLY;
import static dev.labrys.nemesis.fault.FaultKind.DISK_SLOW;
import static dev.labrys.nemesis.fault.FaultKind.DISK_STALL;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.LATENCY;
import static dev.labrys.nemesis.fault.FaultKind.PAUSE;
import static dev.labrys.nemesis.fault.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.fault.FaultKind.SPLIT;
import static dev.labrys.nemesis.fault.FaultKind.STALL_TIMERS;
import static dev.labrys.nemesis.fault.FaultKind.TIMER_DRIFT;
import static dev.labrys.nemesis.fault.FaultKind.TRANSFER;
import static dev.labrys.nemesis.fault.FaultKind.UNRELIABLE;
import static dev.labrys.nemesis.fault.FaultOption.AFTER;
import static dev.labrys.nemesis.fault.FaultOption.CHANCE;
import static dev.labrys.nemesis.fault.FaultOption.DELAY;
import static dev.labrys.nemesis.fault.FaultOption.DELAY_RANGE;
import static dev.labrys.nemesis.fault.FaultOption.DIRECTION;
import static dev.labrys.nemesis.fault.FaultOption.DROP;
import static dev.labrys.nemesis.fault.FaultOption.DUPLICATE;
import static dev.labrys.nemesis.fault.FaultOption.JITTER;
import static dev.labrys.nemesis.fault.FaultOption.LAYOUT;
import static dev.labrys.nemesis.fault.FaultOption.LOSS;
import static dev.labrys.nemesis.fault.FaultOption.REORDER;
import static dev.labrys.nemesis.fault.FaultOption.TIMER_RATE;
import static dev.labrys.nemesis.fault.SplitLayout.BRIDGE;
import static dev.labrys.nemesis.fault.SplitLayout.HALVES;
import static dev.labrys.nemesis.fault.SplitLayout.MAJORITIES_RING;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.FOLLOWERS;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MAJORITY;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.Runbook;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.Percentage;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Draws arbitrary faults that repeat independently, overlap, and nest.
///
/// It draws only faults that Raft must tolerate. Disk loss is not one of them, because the node may
/// forget its vote.
record FaultMix(RandomDraw draw, DrawnCluster cluster) {
  private static final int MAX_ATTEMPTS = 1_000;

  /// The need for at least one of the faults that this class draws.
  static final ScenarioRequirement ANY_FAULT =
      ScenarioRequirement.that(
          cluster ->
              new FaultMix(
                      new RandomDraw(new Seed(0).stream("faults"), ClusterProfile.SECOND), cluster)
                  .faults(MAX_ATTEMPTS)
                  .findAny()
                  .isPresent(),
          "no fault that the system tolerates is possible in this cluster");

  static final Condition ELECTION = new Condition(Condition.Kind.ELECTION, 1);

  /// Draws one to three faults that repeat until the given time, and sometimes late messages.
  List<Step> repeating(long untilNanos) {
    List<Step> steps = new ArrayList<>();
    for (int count = 1 + draw.random().nextInt(3); count > 0; count--) {
      Fault fault = fault();
      boolean awaitsElection = draw.chance(20) && cluster.system().reportsStatus();
      // A server may write megabytes for each snapshot, and the simulated disk keeps them all.
      boolean isCostly = fault.kind() == SNAPSHOT && cluster.profile() == ClusterProfile.BINARIES;
      Step step = fault.isEvent() ? begin(fault) : inject(fault, draw.range(0.2, 8), nested(fault));
      steps.add(
          step.when(awaitsElection ? ELECTION : Condition.NOW)
              .until(untilNanos, isCostly ? draw.range(2, 5) : draw.shortRange(0.2, 5)));
    }
    lateMessages(untilNanos).ifPresent(steps::add);
    return steps;
  }

  /// Draws the steps, if any, that inject a second fault while `outer` is in force.
  private Step[] nested(Fault outer) {
    // A power loss during a disk stall loses writes that were acknowledged before they were synced.
    boolean losesPower = outer.kind() == DISK_STALL && cluster.allows(POWER_LOSS.on(ALL));
    if (!draw.chance(losesPower ? 60 : 30)) {
      return new Step[0];
    }
    Fault inner = losesPower ? POWER_LOSS.on(ALL) : fault();
    Step delay = delay(losesPower ? draw.range(0.02, 0.1) : draw.range(0.2, 3));
    return new Step[] {delay, ScenarioSteps.briefly(inner, draw.range(0.2, 5))};
  }

  /// Draws bursts of messages that arrive in a later term, or none. Between bursts, the cluster
  /// advances without them.
  Optional<Step> lateMessages(long untilNanos) {
    Fault late =
        UNRELIABLE
            .on(draw.any(ALL, MAJORITY, ONE))
            .with(DROP, Percentage.of(0))
            .with(DUPLICATE, Percentage.of(50))
            .with(REORDER, Percentage.of(0))
            .with(DELAY_RANGE, draw.upTo(draw.any(3, 6)));
    return draw.chance(30) && cluster.allows(late)
        ? Optional.of(inject(late, draw.range(0.1, 1)).until(untilNanos, draw.range(0.3, 2)))
        : Optional.empty();
  }

  /// Draws a fault. The cluster must meet [#ANY_FAULT].
  Fault fault() {
    // The limit is generous, because ANY_FAULT may have been lucky.
    return faults(100 * MAX_ATTEMPTS).findFirst().orElseThrow();
  }

  private Stream<Fault> faults(int attempts) {
    List<Supplier<Fault>> generators = generators();
    return Stream.generate(() -> draw.anyOf(generators).get())
        .limit(attempts)
        .filter(cluster::allows);
  }

  /// Returns the generators of faults. Listing one twice doubles its probability.
  private List<Supplier<Fault>> generators() {
    List<Supplier<Fault>> generators =
        new ArrayList<>(
            List.of(
                this::isolate,
                this::isolate,
                () -> SPLIT.with(LAYOUT, draw.any(HALVES, HALVES, BRIDGE, MAJORITIES_RING)),
                () -> KILL.on(anyTarget()),
                () -> KILL.on(anyTarget()),
                () -> PAUSE.on(anyTarget()),
                () -> PAUSE.on(minorityTarget()),
                this::latency,
                this::latency,
                this::unreliable,
                () -> POWER_LOSS.on(draw.any(LEADER, MAJORITY, ALL, ALL)),
                () -> DISK_STALL.on(anyTarget()),
                () -> DISK_STALL.on(anyTarget()),
                () -> STALL_TIMERS.on(minorityTarget()),
                () -> DISK_SLOW.on(ALL).with(DELAY, draw.duration(draw.any(0.05, 0.2, 1))),
                () -> CUT_CLIENTS.on(minorityTarget()),
                () -> TRANSFER.on(ONE),
                () -> SNAPSHOT.on(draw.any(LEADER, ONE, ALL))));
    if (cluster.profile() == ClusterProfile.BINARIES) {
      generators.add(() -> FaultKind.STALL_SLEEP.on(minorityTarget()));
    }
    generators.add(this::hardware);
    generators.add(() -> CAMPAIGN.on(ONE));
    if (cluster.profile().mixesMembershipChanges()) {
      generators.add(() -> REMOVE.on(draw.any(LEADER, ONE, MINORITY)));
    }
    if (cluster.capabilities().has(Capability.OBSERVE_WRITES)) {
      generators.addAll(List.of(this::crash, this::crash, this::crash, this::delayedRequests));
    } else {
      generators.add(() -> crashAfterMessage(draw.any(LEADER, ONE, FOLLOWERS, ALL)));
    }
    List<Runbook.Declaration> commands =
        cluster.commands().stream().filter(CommandsScenario::mayOverlap).toList();
    if (!commands.isEmpty()) {
      generators.addAll(
          Collections.nCopies(2, () -> CommandsScenario.fault(draw.anyOf(commands), draw)));
    }
    return generators;
  }

  /// Draws a failing disk or a wrong clock.
  private Fault hardware() {
    return draw.anyOf(
        List.of(
            draw.any(DISK_FULL, DISK_ERROR, DISK_READ_ONLY).on(minorityTarget()),
            TIMER_DRIFT.on(anyTarget()).with(TIMER_RATE, draw.percentage(-50, 50)),
            draw.any(CLOCK_JUMP, CLOCK_STROBE).on(minorityTarget())));
  }

  private Fault isolate() {
    return ISOLATE.on(minorityTarget()).with(DIRECTION, draw.any(BOTH, BOTH, INBOUND, OUTBOUND));
  }

  private Fault latency() {
    double delay = draw.any(0.05, 0.3, 1, 3);
    return LATENCY
        .on(draw.any(LEADER, LEADER, ONE, ALL))
        .with(DELAY, draw.duration(delay))
        .with(JITTER, draw.duration(delay * draw.any(0, 0.5)))
        .with(DIRECTION, draw.any(INBOUND, OUTBOUND));
  }

  private Fault unreliable() {
    return UNRELIABLE
        .on(draw.any(ALL, ALL, LEADER))
        .with(DROP, draw.percentage(0, 10, 40))
        .with(DUPLICATE, draw.percentage(0, 10, 40))
        .with(REORDER, draw.percentage(0, 20, 60))
        .with(DELAY_RANGE, draw.upTo(draw.any(0.1, 0.5, 1.5)));
  }

  private Fault crash() {
    // The first kinds need no message summaries. A message that precedes a sync is the likeliest
    // bug.
    CrashTrigger.After after =
        draw.chance(60)
            ? draw.any(UNSYNCED_SEND, UNSYNCED_SEND, SEND, REPLY, WRITE, WRITE)
            : draw.any(VOTE_REQUEST, VOTE, VOTE, APPEND_REQUEST, APPEND_ACK, SNAPSHOT_MESSAGE);
    return crash(draw.any(LEADER, ONE, MAJORITY, ALL, ALL), after, draw.chance(67));
  }

  /// Draws a crash that a proxy can trigger.
  Fault crashAfterMessage(Target target) {
    return crash(
        target,
        draw.any(SEND, SEND, SEND, REPLY),
        cluster.capabilities().has(Capability.LOSE_UNSYNCED_WRITES));
  }

  private Fault crash(Target target, CrashTrigger.After after, boolean losesPower) {
    return CRASH
        .on(target)
        .with(AFTER, after)
        .with(LOSS, losesPower ? CrashTrigger.Loss.POWER_LOSS : CrashTrigger.Loss.KILL)
        .with(CHANCE, draw.percentage(100, 100, 30));
  }

  /// Draws a delay that often exceeds the client timeout, so that later requests overtake.
  private Fault delayedRequests() {
    return DELAY_CLIENTS
        .on(draw.any(ALL, ALL, LEADER))
        .with(DELAY_RANGE, draw.upTo(draw.any(1, 8, 12)));
  }

  private Target minorityTarget() {
    return draw.any(LEADER, LEADER, LEADER, ONE, MINORITY);
  }

  private Target anyTarget() {
    return draw.any(LEADER, LEADER, LEADER, ONE, MINORITY, MAJORITY, ALL);
  }
}
