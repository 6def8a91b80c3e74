package dev.labrys.hunt;

import static dev.labrys.nemesis.FaultKind.CRASH;
import static dev.labrys.nemesis.FaultKind.CUT_CLIENTS;
import static dev.labrys.nemesis.FaultKind.DELAY_CLIENTS;
import static dev.labrys.nemesis.FaultKind.DISK_SLOW;
import static dev.labrys.nemesis.FaultKind.DISK_STALL;
import static dev.labrys.nemesis.FaultKind.ISOLATE;
import static dev.labrys.nemesis.FaultKind.KILL;
import static dev.labrys.nemesis.FaultKind.LATENCY;
import static dev.labrys.nemesis.FaultKind.PAUSE;
import static dev.labrys.nemesis.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.FaultKind.REMOVE;
import static dev.labrys.nemesis.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.FaultKind.SPLIT;
import static dev.labrys.nemesis.FaultKind.STALL_TIMERS;
import static dev.labrys.nemesis.FaultKind.TRANSFER;
import static dev.labrys.nemesis.FaultKind.UNRELIABLE;
import static dev.labrys.nemesis.FaultOption.AFTER;
import static dev.labrys.nemesis.FaultOption.CHANCE;
import static dev.labrys.nemesis.FaultOption.DELAY;
import static dev.labrys.nemesis.FaultOption.DELAY_RANGE;
import static dev.labrys.nemesis.FaultOption.DIRECTION;
import static dev.labrys.nemesis.FaultOption.DROP;
import static dev.labrys.nemesis.FaultOption.DUPLICATE;
import static dev.labrys.nemesis.FaultOption.JITTER;
import static dev.labrys.nemesis.FaultOption.LAYOUT;
import static dev.labrys.nemesis.FaultOption.LOSS;
import static dev.labrys.nemesis.FaultOption.REORDER;
import static dev.labrys.nemesis.FaultOption.TARGET;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.CrashTrigger.After;
import dev.labrys.cluster.CrashTrigger.Loss;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.nemesis.Condition;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Fault.Direction;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.nemesis.Percentage;
import dev.labrys.nemesis.Plan;
import dev.labrys.nemesis.Plan.Step;
import dev.labrys.nemesis.Plan.Task;
import dev.labrys.nemesis.Schedule;
import dev.labrys.nemesis.SplitLayout;
import dev.labrys.nemesis.Target;
import dev.labrys.nemesis.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Draws a fault plan: a few kinds of faults that repeat independently, overlap, and nest.
///
/// It draws only faults that Raft must tolerate. Disk loss is not one of them, because the node may
/// forget its vote. The order of the random draws determines the run of each seed.
final class RandomPlan {
  /// The number of election timeouts after which the node fault of an [#idle] plan has ended.
  static final double BEFORE_IDLE = 8;

  /// The number of election timeouts in which a healthy cluster elects a leader that is observed.
  private static final double FIRST_ELECTION = 1.7;

  /// The maximum length of a fault that is meant to depose the leader, in election timeouts.
  private static final double MAX_FAILOVER = 4;

  /// The percentage of simulated runs whose faults disturb the first election.
  private static final int COLD_START_PERCENT = 10;

  /// The percentage of simulated runs that end on recovery. The others can show a later outage.
  private static final int EARLY_END_PERCENT = 85;

  /// The percentage of simulated runs in which an admin operation races with the failover.
  private static final int ADMIN_OPERATION_PERCENT = 60;

  private static final int MAX_ATTEMPTS = 1_000;

  /// The faults that apply to a single-node cluster.
  private static final Set<FaultKind> SINGLE_NODE =
      EnumSet.of(KILL, CRASH, PAUSE, POWER_LOSS, DISK_STALL, SNAPSHOT, DELAY_CLIENTS);

  private static final Fault PAUSE_LEADER = fault(PAUSE, "leader");
  private static final Fault KILL_MINORITY = fault(KILL, "minority");
  private static final Fault TOTAL_POWER_LOSS = fault(POWER_LOSS, "all");
  private static final Condition ELECTION = new Condition(Condition.Kind.ELECTION, 1);

  private final Draw draw;
  private final int nodes;
  private final Capabilities capabilities;
  private final SystemUnderTest system;

  /// Whether each fault must leave a majority of the nodes untouched.
  private final boolean sparesMajority;

  /// The generators of faults. Listing one twice doubles its probability.
  private final List<Supplier<Fault>> generators;

  /// Creates a generator of plans whose faults the cluster supports and `system` tolerates.
  RandomPlan(
      Draw draw,
      int nodes,
      Capabilities capabilities,
      SystemUnderTest system,
      boolean sparesMajority) {
    this.system = system;
    this.sparesMajority = sparesMajority;
    this.draw = draw;
    this.nodes = nodes;
    this.capabilities = capabilities;
    this.generators =
        new ArrayList<>(
            List.of(
                () -> isolate(minorityTarget(), direction()),
                () -> isolate(minorityTarget(), direction()),
                () ->
                    SPLIT.with(
                        LAYOUT,
                        draw.any(
                            SplitLayout.HALVES,
                            SplitLayout.HALVES,
                            SplitLayout.BRIDGE,
                            SplitLayout.MAJORITIES_RING)),
                () -> fault(KILL, anyTarget()),
                () -> fault(KILL, anyTarget()),
                () -> fault(PAUSE, anyTarget()),
                () -> fault(PAUSE, minorityTarget()),
                this::latency,
                this::latency,
                this::unreliable,
                () -> fault(POWER_LOSS, draw.any("leader", "majority", "all", "all")),
                () -> fault(DISK_STALL, anyTarget()),
                () -> fault(DISK_STALL, anyTarget()),
                () -> fault(STALL_TIMERS, minorityTarget()),
                () -> fault(DISK_SLOW, "all").with(DELAY, draw.duration(draw.any(0.05, 0.2, 1))),
                () -> fault(CUT_CLIENTS, minorityTarget()),
                () -> fault(REMOVE, draw.any("leader", "one", "minority")),
                () -> fault(TRANSFER, "one")));
    if (capabilities.has(Capability.OBSERVE_WRITES)) {
      generators.addAll(
          List.of(
              this::crash,
              this::crash,
              this::crash,
              this::delayedRequests,
              () -> fault(SNAPSHOT, draw.any("leader", "one", "all"))));
    } else {
      generators.add(() -> heldMessageCrash(draw.any("leader", "one", "followers", "all")));
      generators.add(() -> fault(SNAPSHOT, draw.any("leader", "one", "all")));
    }
  }

  static Fault fault(FaultKind kind, String target) {
    return kind.on(Target.parse(target));
  }

  static Fault isolate(String target, Direction direction) {
    return fault(ISOLATE, target).with(DIRECTION, direction);
  }

  private Fault latency() {
    double delay = draw.any(0.05, 0.3, 1, 3);
    return latency(draw.any("leader", "leader", "one", "all"), delay)
        .with(JITTER, draw.duration(delay * draw.any(0, 0.5)))
        .with(DIRECTION, draw.any(Direction.INBOUND, Direction.OUTBOUND));
  }

  Fault latency(String target, double delay) {
    return fault(LATENCY, target).with(DELAY, draw.duration(delay)).with(JITTER, Duration.ZERO);
  }

  private Fault unreliable() {
    return fault(UNRELIABLE, draw.any("all", "all", "leader"))
        .with(DROP, draw.any(Percentage.of(0), Percentage.of(10), Percentage.of(40)))
        .with(DUPLICATE, draw.any(Percentage.of(0), Percentage.of(10), Percentage.of(40)))
        .with(REORDER, draw.any(Percentage.of(0), Percentage.of(20), Percentage.of(60)))
        .with(DELAY_RANGE, new TimeRange(0, draw.nanos(draw.any(0.1, 0.5, 1.5))));
  }

  private Fault crash() {
    // These need no message summaries. A message that precedes a sync is the likeliest bug.
    After after =
        draw.chance(60)
            ? draw.any(
                After.UNSYNCED_SEND,
                After.UNSYNCED_SEND,
                After.SEND,
                After.REPLY,
                After.WRITE,
                After.WRITE)
            : draw.any(
                After.VOTE_REQUEST,
                After.VOTE,
                After.VOTE,
                After.APPEND_REQUEST,
                After.APPEND_ACK,
                After.SNAPSHOT_MESSAGE);
    return fault(CRASH, draw.any("leader", "one", "majority", "all", "all"))
        .with(AFTER, after)
        .with(LOSS, draw.any(Loss.KILL, Loss.POWER_LOSS, Loss.POWER_LOSS))
        .with(CHANCE, draw.any(Percentage.of(100), Percentage.of(100), Percentage.of(30)));
  }

  /// Draws a crash that a proxy can trigger.
  Fault heldMessageCrash(String target) {
    return fault(CRASH, target)
        .with(AFTER, draw.any(After.SEND, After.SEND, After.SEND, After.REPLY))
        .with(LOSS, capabilities.has(Capability.LOSE_UNSYNCED_WRITES) ? Loss.POWER_LOSS : Loss.KILL)
        .with(CHANCE, draw.any(Percentage.of(100), Percentage.of(100), Percentage.of(30)));
  }

  /// Draws a delay that often exceeds the client timeout, so that later requests overtake.
  private Fault delayedRequests() {
    return fault(DELAY_CLIENTS, draw.any("all", "all", "leader"))
        .with(DELAY_RANGE, new TimeRange(0, draw.nanos(draw.any(1, 8, 12))));
  }

  private String minorityTarget() {
    return draw.any("leader", "leader", "leader", "one", "minority");
  }

  private String anyTarget() {
    return draw.any("leader", "leader", "leader", "one", "minority", "majority", "all");
  }

  private Direction direction() {
    return draw.any(Direction.BOTH, Direction.BOTH, Direction.INBOUND, Direction.OUTBOUND);
  }

  /// Draws a fault that this cluster supports.
  private Fault nextFault() {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Fault fault = generators.get(draw.random().nextInt(generators.size())).get();
      if (isPossible(fault)) {
        return fault;
      }
    }
    throw new InvalidInputException(
        "no fault that %s tolerates is possible in this cluster: use more nodes, or remove an entry from 'does-not-tolerate'"
            .formatted(system.name()));
  }

  boolean isPossible(Fault fault) {
    return (nodes > 1 || SINGLE_NODE.contains(fault.kind()))
        && (nodes > 2 || fault.kind() != SPLIT || fault.get(LAYOUT) == SplitLayout.HALVES)
        && (!sparesMajority || fault.isEvent() || affectsOnlyMinority(fault))
        && fault.isToleratedBy(system)
        && fault.needs().stream().allMatch(capabilities::has);
  }

  /// The nemesis enforces the limit, also for overlapping faults. This avoids drawing faults that
  /// it would always skip.
  private boolean affectsOnlyMinority(Fault fault) {
    return fault.kind() == SPLIT
        ? nodes % 2 == 1 && fault.get(LAYOUT) == SplitLayout.HALVES
        : nodes > 2
            && !Set.of(Target.Role.ALL, Target.Role.MAJORITY, Target.Role.FOLLOWERS)
                .contains(fault.get(TARGET));
  }

  boolean canProduceStaleLeader() {
    return isPossible(deafLeader(1)) && isPossible(PAUSE_LEADER);
  }

  /// Returns a plan of a single phase, with an additional fault that deposes the leader. Without
  /// it, many short runs would not test a failover.
  ///
  /// @param elections the length of the phase, in election timeouts; more than [#MAX_FAILOVER]
  /// @param allowsPermanentFault whether a minority of the nodes may fail permanently
  /// @param admin the random stream for the admin operation that races with the failover
  Plan withFailover(double elections, boolean allowsPermanentFault, Draw admin) {
    boolean isColdStart = draw.chance(COLD_START_PERCENT);
    long start = isColdStart ? 0 : draw.nanos(FIRST_ELECTION);
    List<Step> steps = new ArrayList<>();
    mixed(start + draw.nanos(elections)).forEach(step -> steps.add(step.at(start)));
    // After a cold start, there may be no leader to depose until the other faults have ended.
    double failover =
        FIRST_ELECTION + (isColdStart ? elections : draw.between(0, elections - MAX_FAILOVER));
    failover(failover).ifPresent(steps::add);
    adminOperation(admin, failover).ifPresent(steps::add);
    long end = draw.nanos(FIRST_ELECTION + elections + (isColdStart ? MAX_FAILOVER : 0));
    List<Fault> permanent = permanentFaults(allowsPermanentFault, steps);
    // A permanent fault may depose one leader after another, with service in between.
    boolean endsEarly = permanent.isEmpty() && draw.chance(EARLY_END_PERCENT);
    return new Plan(
        List.of(Step.of(new Task.Batch(steps))),
        new Plan.Ending(end, permanent, endsEarly ? Plan.Ending.UNTIL_RECOVERED : 0));
  }

  /// Draws a step that deposes the leader at the given time, if the cluster supports one.
  private Optional<Step> failover(double start) {
    List<Fault> faults =
        Stream.of(
                fault(KILL, "leader"),
                fault(KILL, "leader"),
                fault(POWER_LOSS, "leader"),
                isolate("leader", Direction.BOTH),
                isolate("leader", Direction.BOTH),
                PAUSE_LEADER)
            .filter(fault -> isPossible(fault) && (nodes > 2 || restarts(fault)))
            .toList();
    if (faults.isEmpty()) {
      return Optional.empty();
    }
    Fault fault = faults.get(draw.random().nextInt(faults.size()));
    // A leader that keeps running loses its role only if the others have time to elect a new one.
    double length = draw.between(restarts(fault) ? 0.1 : 2.5, MAX_FAILOVER);
    return Optional.of(inject(fault, draw.exactly(length)).at(draw.nanos(start)));
  }

  /// Draws an admin operation, or none, that races with the failover at the given time. Independent
  /// faults rarely hit the short time in which a leader has lost its quorum but still leads.
  private Optional<Step> adminOperation(Draw admin, double failover) {
    List<Fault> operations =
        List.of(fault(SNAPSHOT, "leader"), fault(SNAPSHOT, "all"), fault(TRANSFER, "one"));
    Fault operation = operations.get(admin.random().nextInt(operations.size()));
    long start = admin.nanos(failover + admin.between(-0.25, 0.75));
    return admin.chance(ADMIN_OPERATION_PERCENT) && isPossible(operation)
        ? Optional.of(begin(operation).at(start))
        : Optional.empty();
  }

  static boolean restarts(Fault fault) {
    return fault.kind() == KILL || fault.kind() == POWER_LOSS;
  }

  /// Returns a plan that disconnects the clients at about the time of a fault, until long after it.
  /// The cluster must then recover without new requests.
  ///
  /// @param elections the length of the plan, in election timeouts
  Plan idle(double elections) {
    Fault fault = nextFault();
    double start = draw.between(FIRST_ELECTION, BEFORE_IDLE - MAX_FAILOVER);
    Step inject =
        fault.isEvent()
            ? begin(fault)
            : inject(fault, draw.exactly(draw.between(1, BEFORE_IDLE / 2)));
    List<Step> steps =
        new ArrayList<>(
            List.of(
                inject.at(draw.nanos(start)),
                begin(fault(CUT_CLIENTS, "all")).at(draw.nanos(start + draw.any(0, 0.2, 1))),
                delay(draw.exactly(elections))));
    failover(start).ifPresent(steps::add);
    return new Plan(
        List.of(Step.of(new Task.Batch(steps))),
        new Plan.Ending(draw.nanos(elections), List.of(), 0));
  }

  /// Draws the faults that follow `steps`. There are none after a membership change, which may
  /// still be in progress: a minority of all nodes could then be a majority of the members.
  List<Fault> permanentFaults(boolean areAllowed, List<Step> steps) {
    if (!areAllowed || nodes <= 2) {
      return List.of();
    }
    Set<Fault> earlier = new Plan(steps, new Plan.Ending(Schedule.NEVER, List.of(), 0)).faults();
    return earlier.stream().anyMatch(Fault::changesMembers)
        ? List.of()
        : Stream.of(permanentFault()).filter(this::isPossible).toList();
  }

  /// Draws a fault of a minority, which the other nodes must tolerate indefinitely.
  private Fault permanentFault() {
    Fault fault =
        draw.chance(25)
            ? KILL_MINORITY
            : isolate(
                draw.any("leader", "one"),
                draw.any(Direction.INBOUND, Direction.INBOUND, Direction.OUTBOUND));
    return isPossible(fault) ? fault : KILL_MINORITY;
  }

  /// Returns one to three repeating faults, and sometimes bursts of late messages.
  List<Step> mixed(long until) {
    List<Step> steps = new ArrayList<>();
    int count = 1 + draw.random().nextInt(3);
    for (int i = 0; i < count; i++) {
      steps.add(repeated(nextFault(), until));
    }
    lateMessages(until).ifPresent(steps::add);
    return steps;
  }

  /// Draws bursts of messages that arrive in a later term, or none. Between bursts, the cluster
  /// advances without them.
  Optional<Step> lateMessages(long until) {
    if (!draw.chance(30)) {
      return Optional.empty();
    }
    Fault late =
        fault(UNRELIABLE, draw.any("all", "majority", "one"))
            .with(DROP, Percentage.of(0))
            .with(DUPLICATE, Percentage.of(50))
            .with(REORDER, Percentage.of(0))
            .with(DELAY_RANGE, new TimeRange(0, draw.nanos(draw.any(3, 6))));
    return Optional.of(late)
        .filter(this::isPossible)
        .map(fault -> inject(fault, draw.range(0.1, 1)).until(until, draw.range(0.3, 2)));
  }

  /// Returns steps that delay the messages to the leader, pause it, and resume it just as they
  /// arrive, so that the first messages it receives predate the election of its successor. All
  /// links are slightly slow, so that messages are always in flight.
  List<Step> staleLeader(double elections, long until) {
    double delay = draw.between(1, 2);
    double beforePause = draw.between(0.25, 0.6);
    Step slowNetwork =
        inject(latency("all", draw.any(0.005, 0.01, 0.02)), draw.exactly(elections * 0.9));
    TimeRange quiet = draw.exactly(draw.between(0.2, 1));
    Step deafLeader =
        inject(
            deafLeader(delay),
            draw.exactly(delay + draw.between(0.3, 1)),
            delay(draw.exactly(beforePause)),
            inject(PAUSE_LEADER, draw.exactly(delay - beforePause + draw.between(-0.2, 0.2))));
    Step repeated = deafLeader.until(until, quiet);
    return sparesMajority ? List.of(repeated) : List.of(slowNetwork, repeated);
  }

  private Fault deafLeader(double delay) {
    return latency("leader", delay).with(DIRECTION, Direction.INBOUND);
  }

  private Step repeated(Fault fault, long until) {
    Condition condition = draw.chance(20) && system.reportsStatus() ? ELECTION : Condition.NOW;
    TimeRange quiet = draw.range(0.2, 5);
    Step step = fault.isEvent() ? begin(fault) : inject(fault, draw.range(0.2, 8), nested(fault));
    return step.when(condition).until(until, quiet);
  }

  /// Draws the steps, if any, that inject a second fault while `outer` is in force.
  private Step[] nested(Fault outer) {
    // A power loss during a disk stall loses writes that were acknowledged before they were synced.
    boolean losesPower = outer.kind() == DISK_STALL && isPossible(TOTAL_POWER_LOSS);
    if (!draw.chance(losesPower ? 60 : 30)) {
      return new Step[0];
    }
    Fault inner = losesPower ? TOTAL_POWER_LOSS : nextFault();
    Step delay = delay(losesPower ? draw.range(0.02, 0.1) : draw.range(0.2, 3));
    return new Step[] {delay, inner.isEvent() ? begin(inner) : inject(inner, draw.range(0.2, 5))};
  }

  static Step inject(Fault fault, TimeRange length, Step... meanwhile) {
    return Step.of(new Task.Inject(fault, new Plan.Length.Drawn(length), List.of(meanwhile)));
  }

  /// Returns a step that injects `fault` and does not heal it before the plan ends.
  static Step begin(Fault fault) {
    return Step.of(new Task.Inject(fault, Plan.Length.Until.THE_END, List.of()));
  }

  static Step delay(TimeRange length) {
    return Step.of(new Task.Wait(length));
  }
}
