package dev.labrys.nemesis.fault;

import static dev.labrys.cluster.NodeConditions.DEFAULT;
import static dev.labrys.nemesis.fault.FaultOption.AFTER;
import static dev.labrys.nemesis.fault.FaultOption.CHANCE;
import static dev.labrys.nemesis.fault.FaultOption.CLOCK_RATE;
import static dev.labrys.nemesis.fault.FaultOption.DAMAGE_TYPE;
import static dev.labrys.nemesis.fault.FaultOption.DELAY;
import static dev.labrys.nemesis.fault.FaultOption.DELAY_RANGE;
import static dev.labrys.nemesis.fault.FaultOption.DIRECTION;
import static dev.labrys.nemesis.fault.FaultOption.DROP;
import static dev.labrys.nemesis.fault.FaultOption.DUPLICATE;
import static dev.labrys.nemesis.fault.FaultOption.ELECTION_TIMEOUT;
import static dev.labrys.nemesis.fault.FaultOption.FILE;
import static dev.labrys.nemesis.fault.FaultOption.JITTER;
import static dev.labrys.nemesis.fault.FaultOption.LAYOUT;
import static dev.labrys.nemesis.fault.FaultOption.LINKS;
import static dev.labrys.nemesis.fault.FaultOption.LOSS;
import static dev.labrys.nemesis.fault.FaultOption.OFFSET;
import static dev.labrys.nemesis.fault.FaultOption.PACKET_LOSS;
import static dev.labrys.nemesis.fault.FaultOption.PERIOD;
import static dev.labrys.nemesis.fault.FaultOption.REORDER;
import static dev.labrys.nemesis.fault.FaultOption.TACTIC;
import static dev.labrys.nemesis.fault.FaultOption.TARGET;
import static dev.labrys.nemesis.fault.FaultOption.TIMER_RATE;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MAJORITY;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY;
import static dev.labrys.nemesis.fault.Target.Role.ONE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeConditions.Disk;
import dev.labrys.cluster.NodeConditions.Timers;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Tactic;
import dev.labrys.cluster.WallClock;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.nemesis.fault.DesiredState.ProcessState;
import dev.labrys.nemesis.fault.Fault.Direction;
import dev.labrys.nemesis.fault.Fault.Phrases;
import dev.labrys.nemesis.fault.FaultKindProperties.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A kind of fault. Its constant declares all that is known about it: its options and their
/// defaults, the capabilities that it needs, its effects, how it is injected, and how stories
/// describe it.
///
/// The order of the options and of their defaults determines the faults that a seed draws.
public enum FaultKind {
  ISOLATE(
      define("Cuts the links between the target and all other nodes: inbound, outbound or both")
          .group("partition")
          .targets(LEADER, ONE, MINORITY)
          .option(DIRECTION, Direction.values())
          .needs(Capability.CUT_LINKS)
          .needsIf(fault -> fault.get(DIRECTION) != Direction.BOTH, Capability.CUT_ONE_WAY)
          .effects(FaultEffect.CUTS_LINKS, FaultEffect.MAY_DEPOSE_LEADER)
          .resolvedBy(TargetResolver::notAllNodes)
          .state((fault, state) ->
              state.cutOff(fault.nodes(), fault.get(DIRECTION), LinkState.Blocked.HELD))
          .phrases(FaultPhrases::isolation)),
  SPLIT(
      define("Partitions the cluster, assigning the nodes to the layout at random")
          .group("partition")
          .option(LAYOUT, SplitLayout.values())
          .needs(Capability.CUT_LINKS)
          // In a small ring, some links are cut in only one direction.
          .needsIf(
              fault -> fault.get(LAYOUT) == SplitLayout.MAJORITIES_RING, Capability.CUT_ONE_WAY)
          .effects(FaultEffect.CUTS_LINKS, FaultEffect.MAY_DEPOSE_LEADER)
          .resolvedBy((targets, fault, _) -> targets.split(fault.get(LAYOUT)))
          .phrases(FaultPhrases::partition)),
  CUT(
      define("Cuts individual links: n1<>n2 in both directions, n1>n2 only from n1 to n2")
          .option(LINKS)
          .needs(Capability.CUT_LINKS)
          .needsIf(
              fault -> !fault.links().stream().allMatch(Link::isMutual), Capability.CUT_ONE_WAY)
          .effects(FaultEffect.CUTS_LINKS, FaultEffect.MAY_DEPOSE_LEADER)
          .state((fault, state) -> state.link(fault, LinkState.Blocked.HELD))
          .phrases(FaultPhrases::partition)),
  FLAP(
      define("Cuts individual links for the first half of each period")
          .option(LINKS)
          .option(PERIOD, ofSeconds(4))
          .needs(Capability.CUT_LINKS)
          .needsIf(
              fault -> !fault.links().stream().allMatch(Link::isMutual), Capability.CUT_ONE_WAY)
          .state((fault, state) -> state.link(fault, LinkState.Blocked.HELD))
          .phrases(FaultPhrases::flapping)),
  DISCONNECT(
      define("Closes all connections between the target and the other nodes, and each new one")
          .targets(LEADER, ONE, MINORITY)
          .needs(Capability.CLOSE_CONNECTIONS)
          .effects(FaultEffect.CUTS_LINKS, FaultEffect.MAY_DEPOSE_LEADER)
          .resolvedBy(TargetResolver::notAllNodes)
          .state((fault, state) ->
              state.cutOff(fault.nodes(), Direction.BOTH, LinkState.Blocked.CLOSED))
          .phrases("%s is disconnected from the others", "%s can connect again")),
  CUT_CLIENTS(
      define("Cuts the target off from its clients, but not from other nodes")
          .targets(LEADER, ONE, MAJORITY)
          .needs(Capability.CUT_CLIENTS)
          .effects(FaultEffect.CUTS_OFF_CLIENTS)
          .state((fault, state) -> state.cutClients(fault.nodes()))
          .phrases("clients are cut off from %s", "clients can reach %s again")),
  DELAY_CLIENTS(
      define(
              "Delays each client request to the target independently, so that requests are"
                  + " reordered")
          .targets(ALL, LEADER)
          .option(DELAY_RANGE, new TimeRange(0, ofSeconds(2).toNanos()))
          .needs(Capability.DELAY_CLIENTS)
          .state((fault, state) -> state.delayRequests(fault.nodes(), fault.get(DELAY_RANGE)))
          .phrases(
              "requests to %s are delayed and reordered", "requests to %s are no longer delayed")),
  LATENCY(
      define("Delays the target's outbound or inbound peer traffic, preserving its order")
          .targets(ALL, LEADER, ONE)
          .option(DELAY, ofMillis(20), ofMillis(200), ofSeconds(1))
          .option(JITTER, ofMillis(10))
          .directionOrLinks()
          .needs(Capability.DELAY_LINKS)
          .effects(FaultEffect.DELAYS_MESSAGES)
          .state((fault, state) -> state.link(fault, delayed(fault)))
          .phrases(FaultPhrases::latency)),
  BANDWIDTH(
      define("Limits the speed of each link that carries the target's peer traffic")
          .targets(ONE, LEADER, ALL)
          .option(FaultOption.SPEED, Bandwidth.ofMegabits(20), Bandwidth.ofMegabits(1))
          .directionOrLinks()
          .option(FaultOption.DIRECTION, Fault.Direction.BOTH)
          .needs(Capability.LIMIT_BANDWIDTH)
          .state((fault, state) ->
              state.link(
                  fault,
                  new LinkState.Throttled(
                      fault.get(FaultOption.SPEED).bytesPerSecond(), Optional.empty())))
          .phrases(fault ->
              new Phrases(
                  "%s are limited to %s/s"
                      .formatted(FaultPhrases.messages(fault), fault.get(FaultOption.SPEED)),
                  FaultPhrases.messages(fault) + " have their full speed again"))),
  UNRELIABLE(
      define("Drops, duplicates, reorders and delays individual messages that the target sends")
          .targets(ALL, LEADER, ONE)
          .option(DROP, Percentage.of(10))
          .option(DUPLICATE, Percentage.of(5))
          .option(REORDER, Percentage.of(20))
          .option(DELAY_RANGE, new TimeRange(0, ofMillis(26).toNanos()))
          .directionOrLinks()
          .needs(Capability.DROP_MESSAGES)
          .hazardIf(fault -> millionths(fault, DUPLICATE) > 0, Hazard.DUPLICATES)
          .state((fault, state) -> state.link(fault, unreliable(fault)))
          .phrases(FaultPhrases::unreliable)),
  LOSE_PACKETS(
      define("Drops packets that the target sends; TCP retransmits them")
          .targets(ALL, LEADER, ONE)
          .option(PACKET_LOSS, Percentage.of(2), Percentage.of(20), Percentage.of(50))
          .directionOrLinks()
          .needs(Capability.DROP_PACKETS)
          .state((fault, state) ->
              state.link(fault, new LinkState.Lossy(millionths(fault, PACKET_LOSS), 0, 0)))
          .phrases(fault ->
              new Phrases(
                  FaultPhrases.messages(fault)
                      + " lose "
                      + fault.get(PACKET_LOSS)
                      + " of their packets",
                  FaultPhrases.messages(fault) + " no longer lose packets"))),
  KILL(
      define("Kills the target with SIGKILL, and restarts it when the fault is healed")
          .targets(LEADER, LEADER, ONE, MINORITY, MAJORITY, ALL)
          .needs(Capability.KILL)
          .effects(FaultEffect.STOPS_PROCESS, FaultEffect.MAY_DEPOSE_LEADER)
          .process(ProcessState.KILLED)
          .phrases("%s is killed", "%s restarts")),
  CRASH(
      define(
              "Crashes the target once, right after a kind of message or write, and restarts it at"
                  + " once")
          .targets(LEADER, ONE, ALL)
          .option(AFTER, CrashTrigger.After.values())
          .option(LOSS, CrashTrigger.Loss.values())
          .option(CHANCE, Percentage.of(100))
          .needsAll(fault -> trigger(fault).needs())
          .effects(FaultEffect.MAY_RESTART_PROCESS, FaultEffect.MAY_DEPOSE_LEADER)
          .effectIf(
              fault -> fault.get(LOSS) == CrashTrigger.Loss.POWER_LOSS,
              FaultEffect.LOSES_UNSYNCED_DATA)
          .conditions(fault -> DEFAULT.with(trigger(fault)))
          .phrases("%s may crash after a message or write", "")),
  CRASH_POINT(
      define("Crashes the target after a given number of crash points, and restarts it at once")
          .targets(ALL, LEADER, ONE)
          .option(FaultOption.NUMBER, 1, 2, 3, 5, 8, 13)
          .option(LOSS, CrashTrigger.Loss.values())
          .needsAll(fault -> point(fault).needs())
          .effects(FaultEffect.MAY_RESTART_PROCESS, FaultEffect.MAY_DEPOSE_LEADER)
          .effectIf(
              fault -> fault.get(LOSS) == CrashTrigger.Loss.POWER_LOSS,
              FaultEffect.LOSES_UNSYNCED_DATA)
          .conditions(fault -> DEFAULT.with(point(fault)))
          .phrases("%s may crash after a file operation", "")),
  STOP(
      define("Shuts the target down gracefully, and restarts it when the fault is healed")
          .targets(LEADER, ONE, ALL)
          .needs(Capability.STOP)
          .effects(FaultEffect.STOPS_PROCESS, FaultEffect.MAY_DEPOSE_LEADER)
          .process(ProcessState.STOPPED)
          .phrases("%s is stopped", "%s restarts")),
  DELETE_POD(
      define("Deletes the target's pod, which Kubernetes then replaces")
          .targets(LEADER, ONE)
          .needs(Capability.DELETE_PODS)
          .effects(FaultEffect.STOPS_PROCESS, FaultEffect.MAY_DEPOSE_LEADER)
          .process(ProcessState.DELETED)
          .phrases("the pod of %s is deleted", "%s runs in a new pod")),

  PAUSE(
      define("Suspends the target's process")
          .targets(LEADER, LEADER, ONE, MINORITY, MAJORITY, ALL)
          .needs(Capability.PAUSE)
          .effects(FaultEffect.PAUSES_PROCESS, FaultEffect.MAY_DEPOSE_LEADER)
          .process(ProcessState.PAUSED)
          .phrases("%s is paused", "%s resumes")),
  STALL_TIMERS(
      define("Prevents the target's timers from firing while it keeps processing messages")
          .targets(LEADER, ONE)
          .needs(Capability.STALL_TIMERS)
          .hazard(Hazard.PAUSE)
          .conditions(_ -> DEFAULT.with(Timers.STALLED))
          .phrases("the timers of %s stop", "the timers of %s resume")),
  STALL_SLEEP(
      define("Makes one thread of the target oversleep, while its other threads keep running")
          .targets(LEADER, ONE)
          .needs(Capability.STALL_THREADS)
          .hazard(Hazard.PAUSE)
          .conditions(_ -> DEFAULT.with(new Timers(NodeConditions.Stall.ONE_THREAD, 0)))
          .phrases(
              "the sleeps and timeouts of one thread of %s stop expiring",
              "the stalled thread of %s resumes")),
  TIMER_DRIFT(
      define("Speeds up or slows down the target's monotonic clock, and therefore its timers")
          .targets(LEADER, ONE, MINORITY, MAJORITY)
          // The maximum drift that leases tolerate.
          .option(TIMER_RATE, Percentage.of(-5), Percentage.of(5))
          .needs(Capability.SLOW_TIMERS)
          .needsIf(fault -> millionths(fault, TIMER_RATE) > 0, Capability.SPEED_UP_TIMERS)
          .hazard(Hazard.CLOCK)
          .conditions(fault -> DEFAULT.with(Timers.drifting(millionths(fault, TIMER_RATE))))
          .phrases(fault ->
              new Phrases(
                  "the timers of %s drift by " + fault.get(TIMER_RATE),
                  "the timers of %s stop drifting"))),
  CLOCK_JUMP(
      clock("Moves the target's wall clock")
          .option(OFFSET, ofSeconds(-60), ofMillis(-500), ofMillis(500), ofSeconds(60))
          .conditions(fault -> DEFAULT.with(WallClock.ahead(fault.get(OFFSET).toNanos())))
          .phrases(fault -> FaultPhrases.clock("jumps by " + OFFSET.print(fault.get(OFFSET))))),
  CLOCK_DRIFT(
      clock("Makes the target's wall clock run faster or slower")
          .option(CLOCK_RATE, Percentage.of(-20), Percentage.of(20))
          .conditions(fault -> DEFAULT.with(WallClock.drifting(fault.get(CLOCK_RATE).millionths())))
          .phrases(fault -> FaultPhrases.clock("drifts by " + fault.get(CLOCK_RATE)))),
  CLOCK_STROBE(
      clock("Moves the target's wall clock back and forth")
          .option(OFFSET, ofSeconds(5))
          .option(PERIOD, ofSeconds(1))
          .conditions(fault ->
              DEFAULT.with(
                  WallClock.strobing(fault.get(OFFSET).toNanos(), fault.get(PERIOD).toNanos())))
          .phrases(_ -> FaultPhrases.clock("jumps back and forth"))),
  POWER_LOSS(
      define("Kills the target and discards its unsynced writes")
          .targets(LEADER, LEADER, ONE, MINORITY, MAJORITY, ALL)
          .needs(Capability.LOSE_UNSYNCED_WRITES)
          .effects(
              FaultEffect.STOPS_PROCESS,
              FaultEffect.MAY_DEPOSE_LEADER,
              FaultEffect.LOSES_UNSYNCED_DATA)
          .process(ProcessState.POWERED_OFF)
          .phrases("%s loses power", "%s restarts")),
  DISK_FULL(
      failingDisk("Fills the target's disk", Capability.FILL_DISK, Disk.FULL)
          .phrases("the disk of %s is full", "the disk of %s has space again")),
  DISK_STALL(
      disk("Makes the target's disk syncs hang", Capability.STALL_DISK)
          .effects(FaultEffect.FAILS_WRITES, FaultEffect.STALLS_WRITES)
          .conditions(_ -> DEFAULT.with(Disk.STALLED))
          .phrases("disk syncs on %s hang", "disk syncs on %s resume")),
  DISK_READ_ONLY(
      failingDisk("Makes the target's disk read-only", Capability.PROTECT_DISK, Disk.READ_ONLY)
          .phrases("the disk of %s is read-only", "the disk of %s is writable again")),
  DISK_ERROR(
      failingDisk("Makes the target's disk syncs fail", Capability.FAIL_SYNCS, Disk.FAILING)
          .phrases("disk syncs on %s fail", "disk syncs on %s succeed again")),
  DISK_SLOW(
      disk("Delays each of the target's disk syncs", Capability.DELAY_SYNCS)
          .option(DELAY, ofMillis(200))
          .effects(FaultEffect.DELAYS_WRITES)
          .conditions(fault -> DEFAULT.withSyncDelay(fault.get(DELAY).toNanos()))
          .phrases("disk syncs on %s slow down", "disk syncs on %s return to normal")),
  CORRUPT(
      define(
              "Kills the target and corrupts one of its files with a bit flip, truncation or a torn"
                  + " write")
          .targets(LEADER, ONE, MINORITY)
          .option(FILE, NodeFiles.Part.values())
          // Raft does not tolerate the silent loss of acknowledged data.
          .option(DAMAGE_TYPE, NodeFiles.DamageType.BIT_FLIP)
          .needs(Capability.DAMAGE_FILES)
          .effects(FaultEffect.STOPS_PROCESS)
          .effectIf(fault -> !truncates(fault), FaultEffect.CORRUPTS_DATA)
          .effectIf(FaultKind::truncates, FaultEffect.LOSES_DURABLE_DATA)
          .state((fault, state) ->
              state.damage(
                  fault.nodes(), new NodeFiles.Damaged(fault.get(FILE), fault.get(DAMAGE_TYPE))))
          .phrases(FaultPhrases::damage)),
  WIPE(
      define("Kills the target and deletes all its files")
          .targets(LEADER, ONE, MINORITY)
          .needs(Capability.WIPE_FILES)
          .effects(FaultEffect.STOPS_PROCESS, FaultEffect.LOSES_DURABLE_DATA)
          .state((fault, state) -> state.damage(fault.nodes(), NodeFiles.Whole.WIPED))
          .phrases("%s is killed, and all files there are deleted", "%s restarts")),
  ROLL_BACK(
      define("Kills the target and reverts its files to their state at its last start")
          .targets(LEADER, ONE, MINORITY)
          .needs(Capability.ROLL_BACK_FILES)
          .effects(FaultEffect.STOPS_PROCESS, FaultEffect.LOSES_DURABLE_DATA)
          .state((fault, state) -> state.damage(fault.nodes(), NodeFiles.Whole.ROLLED_BACK))
          .phrases("%s is killed, and the files there are rolled back", "%s restarts")),
  TRANSFER(
      define("Transfers leadership to the target")
          .targets(ONE)
          .needs(Capability.TRANSFER_LEADERSHIP)
          .effects(FaultEffect.TRANSFERS_LEADERSHIP)
          .resolvedBy(TargetResolver::follower)
          .request(Request::transfer)
          .phrases("the leader is asked to transfer leadership to %s", "")),
  SNAPSHOT(
      define("Makes the target take a snapshot and compact its log")
          .targets(LEADER, ONE, ALL)
          .needs(Capability.TAKE_SNAPSHOTS)
          .request(Request::takeSnapshots)
          .phrases("%s is asked to take a snapshot", "")),
  REMOVE(
      define("Removes the target from the membership; it keeps running, and rejoins when healed")
          .targets(LEADER, ONE, MINORITY)
          .needs(Capability.CHANGE_MEMBERS)
          .effects(FaultEffect.CHANGES_MEMBERSHIP)
          .resolvedBy(TargetResolver::notAllNodes)
          .state((fault, state) -> state.remove(fault.nodes()))
          .phrases("%s is removed from the cluster", "the harness ends the removal of %s")
          .unconfirmedPhrases(
              "the harness tries to remove %s", "the harness cancels the removal of %s")),
  RETIRE(
      define("Removes the target from the membership for good; healing does not add it again")
          .targets(LEADER, ONE)
          .needs(Capability.CHANGE_MEMBERS)
          .needs(Capability.RETIRE_NODES)
          .effects(FaultEffect.CHANGES_MEMBERSHIP, FaultEffect.RETIRES_NODE)
          .resolvedBy(TargetResolver::notAllNodes)
          .state((fault, state) -> state.remove(fault.nodes()))
          .phrases("%s is removed for good", "")
          .unconfirmedPhrases("the harness begins to remove %s for good", "")),
  DEMOTE(
      define("Makes the target a learner, and a voter again when healed")
          .targets(LEADER, ONE, MINORITY)
          .needs(Capability.DEMOTE_VOTERS)
          .effects(FaultEffect.CHANGES_MEMBERSHIP, FaultEffect.MAKES_LEARNER)
          .resolvedBy(TargetResolver::notAllNodes)
          .state((fault, state) -> state.demote(fault.nodes()))
          .phrases("%s is no longer voting", "the harness ends the demotion of %s")
          .unconfirmedPhrases(
              "the harness tries to demote %s", "the harness cancels the demotion of %s")),
  CAMPAIGN(
      define("Asks the target to start an election")
          .targets(ONE)
          .needs(Capability.START_ELECTIONS)
          .request(Request::campaign)
          .phrases("%s is asked to start an election", "")),
  COMMAND(
      define("Runs a command of the system file on one of the targets, and undoes it when healed")
          .targets(LEADER, ONE)
          .option(FaultOption.NAME, Runbook.Declaration.ANY)
          .needs(Capability.RUN_COMMANDS)
          .effects(FaultEffect.RUNS_COMMAND)
          .effectsFrom(fault -> fault.get(FaultOption.NAME).effects())
          .resolvedBy(TargetResolver::oneNode)
          .phrases(FaultPhrases::command)
          .unconfirmedPhrases(
              "a command is tried on %s, without confirmation",
              "the harness cleans up after the command on %s")),

  UPGRADE(
      define("Restarts the targets with the newer version, one at a time")
          .rollout(Release.NEWER)
          .phrases("%s is down for an upgrade", "")),

  DOWNGRADE(
      define("Restarts the targets with the older version, one at a time")
          .rollout(Release.OLDER)
          .phrases("%s is down for a downgrade", "")),

  ADVERSARY(
      define("Reacts to each message and event of all nodes with a tactic")
          .targets(ALL)
          .option(TACTIC, Tactic.Kind.SHORT_TERMS)
          .option(ELECTION_TIMEOUT, ofMillis(300))
          .option(CHANCE, Percentage.of(100))
          .needs(Capability.OBSERVE_STEPS)
          .needs(Capability.CLASSIFY_MESSAGES)
          .effectIf(fault -> fault.get(TACTIC).restartsNodes(), FaultEffect.MAY_RESTART_PROCESS)
          .effectIf(
              fault -> fault.get(TACTIC) == Tactic.Kind.SHORT_TERMS, FaultEffect.MAY_DEPOSE_LEADER)
          .hazardIf(fault -> fault.get(TACTIC) == Tactic.Kind.CHOSEN_CANDIDATES, Hazard.CLOCK)
          .hazardIf(fault -> fault.get(TACTIC).duplicatesMessages(), Hazard.DUPLICATES)
          .resolvedBy(TargetResolver::allNodes)
          .state((fault, state) ->
              state.use(
                  new Tactic(
                      fault.get(TACTIC),
                      fault.get(ELECTION_TIMEOUT).toNanos(),
                      millionths(fault, CHANCE))))
          .phrases("an adversary acts", ""));

  // It is not modified after the constant is initialized.
  @SuppressWarnings("ImmutableEnumChecker")
  private final FaultKindProperties definition;

  FaultKind(FaultKindProperties definition) {
    this.definition = definition;
  }

  /// Returns the kind that moves nodes to `release`.
  public static FaultKind changingTo(Release release) {
    return release == Release.NEWER ? UPGRADE : DOWNGRADE;
  }

  /// Returns a fault of this kind on `target`, with the default options.
  public Fault on(Target target) {
    return with(TARGET, target);
  }

  /// Returns a fault of this kind with one given option, and the defaults of the others.
  public <T> Fault with(FaultOption<T> option, T value) {
    return new Fault(this, Map.of(option, value));
  }

  /// Returns a fault of this kind with the default options, on named nodes or links.
  public Fault example() {
    if (definition.defaults.containsKey(TARGET)) {
      return on(Target.of(List.of(NodeId.numbered(1))));
    }
    return definition.defaults.containsKey(LINKS)
        ? with(LINKS, new LinkSet(List.of(new Link(NodeId.numbered(1), NodeId.numbered(2), true))))
        : new Fault(this, Map.of());
  }

  /// Returns a one-sentence description without a final period.
  public String description() {
    return definition.description;
  }

  /// Returns each option with its default values or an example, such as `delay=20ms|200ms|1s`.
  public List<String> optionTexts() {
    List<String> texts = new ArrayList<>();
    definition.defaults.forEach((option, defaults) -> {
      List<?> values = defaults.isEmpty() ? List.of(example().get(option)) : defaults;
      texts.add(
          values.stream().map(option::print).collect(Collectors.joining("|", option + "=", "")));
    });
    return texts;
  }

  /// Returns the user-facing name, such as `disk-full`.
  @Override
  public String toString() {
    return FaultOption.word(this);
  }

  public static Optional<FaultKind> find(String name) {
    return Arrays.stream(values()).filter(kind -> kind.toString().equals(name)).findFirst();
  }

  FaultKindProperties definition() {
    return definition;
  }

  /// Returns the name that selects this kind together with similar ones, such as `partition`.
  public Optional<String> group() {
    return definition.group;
  }

  /// Returns whether faults of this kind are a part of the [DesiredState].
  public boolean changesState() {
    return definition.state.isPresent();
  }

  /// Returns the release to which faults of this kind move their nodes.
  public Optional<Release> release() {
    return definition.release;
  }

  /// Injects a fault of this kind, which must be [instantaneous][Fault#isEvent].
  public void request(Cluster cluster, Set<NodeId> targets) throws IOException {
    definition.request.orElseThrow().send(cluster, targets);
  }

  /// Returns the options and their defaults.
  ///
  /// @param hasLinks whether links are given, which may replace the target and the direction
  public Map<FaultOption<?>, List<?>> defaults(boolean hasLinks) {
    if (!hasLinks || !definition.acceptsLinks) {
      return definition.defaults;
    }
    Map<FaultOption<?>, List<?>> defaults = new LinkedHashMap<>(Map.of(LINKS, List.of()));
    defaults.putAll(definition.defaults);
    defaults.keySet().removeAll(List.of(TARGET, DIRECTION));
    return defaults;
  }

  /// Returns the options, by name, that apply if the `given` ones are set.
  public Map<String, FaultOption<?>> options(Set<String> given) {
    Map<String, FaultOption<?>> options = new LinkedHashMap<>();
    defaults(given.contains(LINKS.toString()))
        .keySet()
        .forEach(option -> options.put(option.toString(), option));
    return options;
  }

  /// Parses the values of options, given by name.
  ///
  /// @throws InvalidInputException if an option is unknown or malformed
  public Map<FaultOption<?>, Object> parseOptions(Map<String, String> texts) {
    Map<String, FaultOption<?>> known = options(texts.keySet());
    requireOptions(texts.keySet(), known.keySet());
    Map<FaultOption<?>, Object> values = new LinkedHashMap<>();
    known.forEach((name, option) ->
        Optional.ofNullable(texts.get(name))
            .ifPresent(text -> values.put(option, option.parse(this, text))));
    return values;
  }

  <T> void requireOptions(Collection<T> given, Collection<T> known) {
    List<T> unknown = given.stream().filter(option -> !known.contains(option)).toList();
    if (!unknown.isEmpty()) {
      throw new InvalidInputException(
          "%s has no option %s; it has %s".formatted(this, Fault.join(unknown), Fault.join(known)));
    }
  }

  private static FaultKindProperties define(String description) {
    return new FaultKindProperties(description);
  }

  private static FaultKindProperties clock(String description) {
    return define(description)
        .group("clock")
        .targets(ONE, LEADER, MINORITY)
        .needs(Capability.SHIFT_CLOCK)
        .effects(FaultEffect.SHIFTS_CLOCK)
        .hazard(Hazard.CLOCK);
  }

  private static FaultKindProperties disk(String description, Capability need) {
    return define(description).group("disk").targets(LEADER, ONE, MINORITY).needs(need);
  }

  /// Defines a fault that makes writes fail, to which a node usually reacts by exiting.
  private static FaultKindProperties failingDisk(String description, Capability need, Disk disk) {
    return disk(description, need)
        .effects(FaultEffect.FAILS_WRITES)
        .hazard(Hazard.KILL)
        .conditions(_ -> DEFAULT.with(disk));
  }

  static int millionths(Fault fault, FaultOption<Percentage> option) {
    return Math.toIntExact(fault.get(option).millionths());
  }

  private static LinkState delayed(Fault fault) {
    long delayNanos = fault.get(DELAY).toNanos();
    return new LinkState.Delayed(delayNanos, Math.min(fault.get(JITTER).toNanos(), delayNanos));
  }

  private static LinkState unreliable(Fault fault) {
    return new LinkState.Unreliable(
        new LinkState.Chances(
            millionths(fault, DROP), millionths(fault, DUPLICATE), millionths(fault, REORDER)),
        fault.get(DELAY_RANGE).minNanos(),
        fault.get(DELAY_RANGE).maxNanos());
  }

  private static CrashTrigger trigger(Fault fault) {
    return new CrashTrigger(fault.get(AFTER), millionths(fault, CHANCE), fault.get(LOSS));
  }

  private static CrashTrigger point(Fault fault) {
    return CrashTrigger.atPoint(fault.get(FaultOption.NUMBER), fault.get(LOSS));
  }

  private static boolean truncates(Fault fault) {
    return fault.get(DAMAGE_TYPE) == NodeFiles.DamageType.TRUNCATE;
  }

  /// Returns the kind under which the record lists this one: a split is the links that it cuts.
  public FaultKind recordedAs() {
    return this == SPLIT ? CUT : this;
  }
}
