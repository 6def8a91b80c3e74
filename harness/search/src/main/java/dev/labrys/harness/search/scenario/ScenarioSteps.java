package dev.labrys.harness.search.scenario;

import static dev.labrys.cluster.CrashTrigger.After.RARE_WRITE;
import static dev.labrys.cluster.CrashTrigger.After.TERM_WRITE;
import static dev.labrys.nemesis.fault.Fault.Direction.OUTBOUND;
import static dev.labrys.nemesis.fault.FaultKind.CRASH;
import static dev.labrys.nemesis.fault.FaultKind.DISK_ERROR;
import static dev.labrys.nemesis.fault.FaultKind.DISK_SLOW;
import static dev.labrys.nemesis.fault.FaultKind.DISK_STALL;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.LATENCY;
import static dev.labrys.nemesis.fault.FaultKind.PAUSE;
import static dev.labrys.nemesis.fault.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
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
import static dev.labrys.nemesis.fault.FaultOption.LOSS;
import static dev.labrys.nemesis.fault.FaultOption.REORDER;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.FOLLOWERS;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MAJORITY;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITH_LEADER;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Percentage;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Step;
import dev.labrys.nemesis.plan.Plan.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Draws the steps that several scenarios share. Times are in election timeouts.
record ScenarioSteps(RandomDraw draw, DrawnCluster cluster) {
  /// The maximum length of a [#singleFailover].
  static final double MAX_FAILOVER = 4;

  /// The faults with which [#failover] deposes a leader.
  static final List<Fault> DEPOSING =
      List.of(
          ISOLATE.on(LEADER),
          ISOLATE.on(LEADER).with(DIRECTION, OUTBOUND),
          ISOLATE.on(MINORITY_WITH_LEADER),
          PAUSE.on(LEADER),
          KILL.on(LEADER),
          POWER_LOSS.on(LEADER));

  static Step inject(Fault fault, TimeRange length, Step... during) {
    return Step.of(new Task.Inject(fault, new Plan.Length.Drawn(length), List.of(during)));
  }

  /// Returns a step that injects `fault` and does not heal it before the plan ends.
  static Step begin(Fault fault) {
    return Step.of(new Task.Inject(fault, Plan.Length.Until.THE_END, List.of()));
  }

  /// Returns a step that injects `fault` for `length`, unless it is instantaneous.
  static Step briefly(Fault fault, TimeRange length) {
    return fault.isEvent() ? begin(fault) : inject(fault, length);
  }

  /// Returns a step that performs one of `steps`, drawn anew each time.
  static Step anyOf(List<Step> steps) {
    return Step.of(new Task.Mix(steps.stream().map(step -> new Plan.Choice(1, step)).toList()));
  }

  static Step delay(TimeRange length) {
    return Step.of(new Task.Wait(length));
  }

  static Step batch(List<Step> steps) {
    return Step.of(new Task.Batch(steps));
  }

  /// Returns a step that keeps `fault` in force until there is a new leader, and `then` is done.
  Step depose(Fault fault, Step then) {
    Step wait =
        cluster.system().reportsStatus()
            ? new Step(0, FaultMix.ELECTION, draw.nanos(5), then.repetition(), then.task())
            : after(2, then);
    return Step.of(new Task.Inject(fault, Plan.Length.Until.DONE, List.of(wait)));
  }

  Step after(double delay, Step step) {
    return Step.of(new Task.Sequence(List.of(delay(draw.exactly(delay)), step)));
  }

  /// Draws a step that deposes the leader in varying ways, heals as soon as there is a new one, and
  /// sometimes makes a voter fail. The cluster must allow one of [#DEPOSING].
  Step failover() {
    // A restart takes longer than an election, and more CPU time.
    boolean mayRestart = draw.chance(50);
    List<Fault> possible = cluster.possible(DEPOSING);
    List<Fault> drawn =
        possible.stream()
            .filter(fault -> (mayRestart || !restarts(fault)) && draw.chance(60))
            .toList();
    List<Plan.Choice> choices =
        (drawn.isEmpty() ? possible : drawn)
            .stream()
                .map(fault -> new Plan.Choice(1, depose(fault, delay(draw.exactly(0)))))
                .toList();
    Step depose = Step.of(new Task.Mix(choices));
    // Without a leader, the next messages and writes are those of the election.
    Target voters = draw.any(ONE, FOLLOWERS, FOLLOWERS);
    Fault failure =
        cluster.capabilities().has(Capability.OBSERVE_WRITES) && draw.chance(40)
            ? DISK_ERROR.on(ONE)
            : new FaultMix(draw, cluster).crashAfterMessage(voters);
    return mayRestart && draw.chance(60) && cluster.allows(failure)
        ? batch(List.of(depose, after(0.2, inject(failure, draw.exactly(1.5)))))
        : depose;
  }

  /// Draws a step that deposes the leader once at the given time, if the cluster allows one.
  Optional<Step> singleFailover(double start) {
    List<Fault> faults =
        Stream.of(
                KILL.on(LEADER),
                KILL.on(LEADER),
                POWER_LOSS.on(LEADER),
                ISOLATE.on(LEADER),
                ISOLATE.on(LEADER),
                PAUSE.on(LEADER))
            .filter(fault -> cluster.allows(fault) && (cluster.nodes() > 2 || restarts(fault)))
            .toList();
    if (faults.isEmpty()) {
      return Optional.empty();
    }
    Fault fault = draw.anyOf(faults);
    // A leader that keeps running loses its role only if the others have time to elect a new one.
    double length = draw.between(restarts(fault) ? 0.1 : 2.5, MAX_FAILOVER);
    return Optional.of(inject(fault, draw.exactly(length)).at(draw.nanos(start)));
  }

  /// Draws a [#singleFailover], and often an admin operation that races with it. Independent faults
  /// rarely hit the short time in which a leader has lost its quorum but still leads.
  List<Step> racedFailover(double start) {
    List<Step> steps = new ArrayList<>(singleFailover(start).stream().toList());
    Fault operation = draw.anyOf(List.of(SNAPSHOT.on(LEADER), SNAPSHOT.on(ALL), TRANSFER.on(ONE)));
    if (draw.chance(60) && cluster.allows(operation)) {
      steps.add(begin(operation).at(draw.nanos(start + draw.between(-0.25, 0.75))));
    }
    return steps;
  }

  /// Draws a step that stops nodes. Their syncs often stall shortly before a power loss, which then
  /// undoes whatever they acknowledge without waiting for one.
  Step outage(Fault stop, TimeRange length) {
    Step outage = inject(stop, length);
    Fault stall = DISK_STALL.on(ALL);
    if (stop.kind() != POWER_LOSS || !cluster.allows(stall) || draw.chance(30)) {
      return outage;
    }
    double lead = draw.between(0.1, 0.4);
    return batch(List.of(inject(stall, draw.exactly(lead + 0.05)), after(lead, outage)));
  }

  /// Returns all nodes in random order, for steps that must agree on their targets.
  List<NodeId> shuffledNodes() {
    List<NodeId> nodes = new ArrayList<>(cluster.plan().nodeNames());
    Collections.shuffle(nodes, draw.random());
    return nodes;
  }

  private static boolean restarts(Fault fault) {
    return fault.has(FaultEffect.STOPS_PROCESS);
  }

  /// Sometimes draws steps that slow syncs or messages, so that other things happen meanwhile;
  /// frequent snapshots, so that any node that falls behind needs one; and [#tornUpdates].
  List<Step> background(double length) {
    Fault slow =
        DISK_SLOW
            .on(draw.any(ALL, ALL, MAJORITY))
            .with(DELAY, draw.duration(draw.any(0.01, 0.03, 0.1)));
    List<Step> steps = new ArrayList<>();
    if (draw.chance(30) && cluster.allows(slow)) {
      steps.add(inject(slow, draw.exactly(length)));
    }
    if (draw.chance(30) && cluster.allows(DISK_STALL.on(ONE))) {
      steps.add(
          inject(DISK_STALL.on(ONE), draw.range(0.3, 1.5))
              .until(draw.nanos(length), draw.range(0.05, 0.5)));
    }
    Optional<Step> latency = slowNetwork(length);
    if (latency.isPresent() && draw.chance(25)) {
      steps.add(latency.get());
    }
    if (cluster.runsLibrary() && draw.chance(35) && cluster.allows(SNAPSHOT.on(ALL))) {
      steps.add(
          begin(SNAPSHOT.on(draw.any(ALL, LEADER))).until(draw.nanos(length), draw.range(0.2, 1)));
    }
    tornUpdates(length).ifPresent(steps::add);
    return steps;
  }

  /// Sometimes draws crashes between the writes of rare updates. A crash at any write would almost
  /// always hit a plain append.
  Optional<Step> tornUpdates(double end) {
    if (!cluster.capabilities().has(Capability.OBSERVE_WRITES) || !draw.chance(35)) {
      return Optional.empty();
    }
    Fault crash =
        CRASH
            .on(ALL)
            .with(AFTER, draw.any(TERM_WRITE, RARE_WRITE, RARE_WRITE))
            .with(
                LOSS,
                draw.any(
                    CrashTrigger.Loss.KILL, CrashTrigger.Loss.KILL, CrashTrigger.Loss.POWER_LOSS))
            .with(CHANCE, Percentage.of(35));
    Step step = inject(crash, draw.range(2, 5)).until(draw.nanos(end), draw.range(0.01, 0.1));
    return cluster.allows(crash) ? Optional.of(step) : Optional.empty();
  }

  /// Draws a [#slowNetwork] as often as the profile says.
  Optional<Step> occasionalSlowNetwork(double length) {
    Optional<Step> slow = slowNetwork(length);
    return slow.isPresent() && draw.chance(cluster.profile().slowNetworkPercent)
        ? slow
        : Optional.empty();
  }

  /// Draws a step that delays all messages slightly, and may duplicate and reorder them.
  Optional<Step> slowNetwork(double length) {
    double delay = draw.any(0.01, 0.03, 0.1);
    List<Fault> faults =
        List.of(
            UNRELIABLE
                .on(ALL)
                .with(DROP, Percentage.of(0))
                .with(DUPLICATE, draw.percentage(0, 60, 60))
                .with(REORDER, draw.percentage(0, 0, 20))
                .with(DELAY_RANGE, draw.upTo(2 * delay)),
            LATENCY.on(ALL).with(DELAY, draw.duration(delay)).with(JITTER, draw.duration(delay)));
    return cluster.possible(faults).stream()
        .findFirst()
        .map(fault -> inject(fault, draw.exactly(length)));
  }
}
