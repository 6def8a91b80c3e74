package dev.labrys.nemesis;

import static dev.labrys.cluster.NodeConditions.DEFAULT;
import static dev.labrys.nemesis.FaultOption.oneOf;
import static dev.labrys.nemesis.FaultOption.percentage;
import static dev.labrys.nemesis.FaultOption.probability;
import static dev.labrys.nemesis.FaultOption.target;
import static dev.labrys.nemesis.FaultOption.time;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeConditions.Disk;
import dev.labrys.cluster.NodeConditions.Timers;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.WallClock;
import dev.labrys.cluster.config.InvalidInputException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// A kind of fault: its effect on the desired state of a cluster, its options and their defaults,
/// and the capabilities that it requires.
public enum FaultKind {
  ISOLATE(
      "Cuts the links between the target and all other nodes: inbound, outbound or both",
      fault -> cuts(fault.optionText("direction").equals("both")),
      (fault, state) -> state.cutOff(fault.nodes(), fault.direction()),
      target("leader", "one", "minority"),
      oneOf("direction", Fault.Direction.values())),
  SPLIT(
      "Partitions the cluster, assigning the nodes to the layout at random",
      // In a small ring, some links are cut in only one direction.
      fault -> cuts(!fault.optionText("layout").equals("majorities-ring")),
      FaultKind::unresolved,
      oneOf("layout", SplitLayout.values())),
  CUT(
      "Cuts individual links: n1<>n2 in both directions, n1>n2 only from n1 to n2",
      fault -> cuts(fault.links().stream().allMatch(Link::isMutual)),
      (fault, state) -> state.link(fault, LinkState.Blocked.HELD),
      FaultOption.links()),
  CUT_CLIENTS(
      "Cuts the target off from its clients, but not from other nodes",
      Capability.CUT_CLIENTS,
      (fault, state) -> state.cutClients(fault.nodes()),
      target("leader", "one", "majority")),
  DELAY_CLIENTS(
      "Delays each client request to the target independently, so that requests are reordered",
      Capability.DELAY_CLIENTS,
      (fault, state) ->
          state.delayRequests(fault.nodes(), TimeRange.parse(fault.optionText("delay"))),
      target("all", "leader"),
      FaultOption.range("delay", "0s..2s")),
  LATENCY(
      "Delays the target's outbound or inbound peer traffic, preserving its order",
      Capability.DELAY_LINKS,
      (fault, state) ->
          state.link(
              fault,
              new LinkState.Delayed(
                  fault.nanos("delay"), Math.min(fault.nanos("jitter"), fault.nanos("delay")))),
      target("all", "leader", "one"),
      time("delay", FaultKind::requirePositive, "20ms", "200ms", "1s"),
      time("jitter", FaultKind::requireNotNegative, "10ms"),
      FaultOption.direction()),
  UNRELIABLE(
      "Drops, duplicates, reorders and delays individual messages that the target sends",
      Capability.DROP_MESSAGES,
      (fault, state) -> state.link(fault, fault.unreliable()),
      target("all", "leader", "one"),
      probability("drop", "10%"),
      probability("duplicate", "5%"),
      probability("reorder", "20%"),
      FaultOption.range("delay", "0s..26ms"),
      FaultOption.direction()),
  LOSE_PACKETS(
      "Drops packets that the target sends; TCP retransmits them",
      Capability.DROP_PACKETS,
      (fault, state) -> state.link(fault, lossy(fault.millionths("share"))),
      target("all", "leader", "one"),
      percentage("share", FaultKind::lossy, "2%", "20%", "50%"),
      FaultOption.direction()),
  KILL(
      "Kills the target with SIGKILL, and restarts it when the fault is healed",
      Capability.KILL,
      (fault, state) -> state.setProcess(fault.nodes(), DesiredState.ProcessState.KILLED),
      target("leader", "leader", "one", "minority", "majority", "all")),
  CRASH(
      "Crashes the target once, right after a kind of message or write, and restarts it at once",
      fault -> fault.crashTrigger().needs(),
      conditions(fault -> DEFAULT.with(fault.crashTrigger())),
      target("leader", "one", "all"),
      oneOf("after", CrashTrigger.After.values()),
      oneOf("how", CrashTrigger.Loss.values()),
      probability("chance", "100%")),
  STOP(
      "Shuts the target down gracefully, and restarts it when the fault is healed",
      Capability.KILL,
      (fault, state) -> state.setProcess(fault.nodes(), DesiredState.ProcessState.STOPPED),
      target("leader", "one", "all")),
  PAUSE(
      "Suspends the target's process",
      Capability.PAUSE,
      (fault, state) -> state.setProcess(fault.nodes(), DesiredState.ProcessState.PAUSED),
      target("leader", "leader", "one", "minority", "majority", "all")),
  STALL_TIMERS(
      "Prevents the target's timers from firing while it keeps processing messages",
      Capability.STALL_TIMERS,
      conditions(fault -> DEFAULT.with(Timers.STALLED)),
      target("leader", "one")),
  TIMER_DRIFT(
      "Speeds up or slows down the target's monotonic clock, and therefore its timers",
      Capability.DRIFT_TIMERS,
      conditions(fault -> DEFAULT.with(Timers.drifting(fault.millionths("rate")))),
      target("leader", "one", "minority", "majority"),
      // The maximum drift that leases tolerate.
      percentage("rate", Timers::drifting, "-5%", "5%")),
  CLOCK_JUMP(
      "Moves the target's wall clock",
      Capability.SHIFT_CLOCK,
      conditions(fault -> DEFAULT.with(WallClock.ahead(fault.nanos("offset")))),
      target("one", "leader", "minority"),
      time("offset", WallClock::ahead, "-1m", "-500ms", "500ms", "1m")),
  CLOCK_DRIFT(
      "Makes the target's wall clock run faster or slower",
      Capability.SHIFT_CLOCK,
      conditions(fault -> DEFAULT.with(WallClock.drifting(fault.millionths("rate")))),
      target("one", "leader", "minority"),
      percentage("rate", WallClock::drifting, "-20%", "20%")),
  CLOCK_STROBE(
      "Moves the target's wall clock back and forth",
      Capability.SHIFT_CLOCK,
      conditions(
          fault -> DEFAULT.with(WallClock.strobing(fault.nanos("offset"), fault.nanos("period")))),
      target("one", "leader", "minority"),
      time("offset", WallClock::ahead, "5s"),
      time("period", period -> WallClock.strobing(1, period), "1s")),
  POWER_LOSS(
      "Kills the target and discards its unsynced writes",
      Capability.LOSE_UNSYNCED_WRITES,
      (fault, state) -> state.setProcess(fault.nodes(), DesiredState.ProcessState.POWERED_OFF),
      target("leader", "leader", "one", "minority", "majority", "all")),
  DISK_FULL("Fills the target's disk", Capability.FILL_DISK, Disk.FULL),
  DISK_STALL("Makes the target's disk syncs hang", Capability.STALL_DISK, Disk.STALLED),
  DISK_READ_ONLY("Makes the target's disk read-only", Capability.PROTECT_DISK, Disk.READ_ONLY),
  DISK_ERROR("Makes the target's disk syncs fail", Capability.FAIL_SYNCS, Disk.FAILING),
  DISK_SLOW(
      "Delays each of the target's disk syncs",
      Capability.DELAY_SYNCS,
      conditions(fault -> DEFAULT.withSyncDelay(fault.nanos("delay"))),
      target("leader", "one", "minority"),
      time("delay", FaultKind::requirePositive, "200ms")),
  DAMAGE(
      "Kills the target and corrupts one of its files with a bit flip, truncation or a torn write",
      Capability.DAMAGE_FILES,
      (fault, state) ->
          state.damage(
              fault.nodes(),
              new NodeFiles.Damaged(
                  fault.choice("file", NodeFiles.Part.values()),
                  fault.choice("how", NodeFiles.DamageType.values()))),
      target("leader", "one", "minority"),
      oneOf("file", NodeFiles.Part.values()),
      // A node can detect a flipped bit. Raft does not tolerate the silent loss of acknowledged
      // data.
      oneOf("how", NodeFiles.DamageType.values()).withDefaults("flipped")),
  WIPE(
      "Kills the target and deletes all its files",
      Capability.WIPE_FILES,
      (fault, state) -> state.damage(fault.nodes(), NodeFiles.Whole.WIPED),
      target("leader", "one", "minority")),
  ROLL_BACK(
      "Kills the target and reverts its files to their state at its last start",
      Capability.ROLL_BACK_FILES,
      (fault, state) -> state.damage(fault.nodes(), NodeFiles.Whole.ROLLED_BACK),
      target("leader", "one", "minority")),
  TRANSFER(
      "Transfers leadership to the target; instantaneous",
      Capability.TRANSFER_LEADERSHIP,
      FaultKind::unresolved,
      target("one")),
  SNAPSHOT(
      "Makes the target take a snapshot and compact its log; instantaneous",
      Capability.TAKE_SNAPSHOTS,
      FaultKind::unresolved,
      target("leader", "one", "all")),
  REMOVE(
      "Removes the target from the membership; it keeps running, and rejoins when healed",
      Capability.CHANGE_MEMBERS,
      (fault, state) -> state.remove(fault.nodes()),
      target("leader", "one", "minority")),
  ADD(
      "Starts new nodes and adds them to the membership until healed",
      Capability.CHANGE_MEMBERS,
      (fault, state) -> state.add(fault.nodes()),
      FaultOption.newNodes());

  private final String description;

  // The functions are stateless.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Function<Fault, Set<Capability>> needs;

  // The functions are stateless.
  @SuppressWarnings("ImmutableEnumChecker")
  private final BiConsumer<Fault, DesiredState.Builder> effect;

  // The list is an unmodifiable copy.
  @SuppressWarnings("ImmutableEnumChecker")
  private final List<FaultOption> options;

  FaultKind(
      String description,
      Function<Fault, Set<Capability>> needs,
      BiConsumer<Fault, DesiredState.Builder> effect,
      FaultOption... options) {
    this.description = description;
    this.needs = needs;
    this.effect = effect;
    this.options = List.of(options);
  }

  FaultKind(
      String description,
      Capability need,
      BiConsumer<Fault, DesiredState.Builder> effect,
      FaultOption... options) {
    this(description, _ -> Set.of(need), effect, options);
  }

  FaultKind(String description, Capability need, Disk disk) {
    this(
        description,
        need,
        conditions(fault -> DEFAULT.with(disk)),
        target("leader", "one", "minority"));
  }

  private static BiConsumer<Fault, DesiredState.Builder> conditions(
      Function<Fault, NodeConditions> conditions) {
    return (fault, state) -> state.setConditions(fault.nodes(), conditions.apply(fault));
  }

  private static Set<Capability> cuts(boolean isMutual) {
    return isMutual
        ? Set.of(Capability.CUT_LINKS)
        : Set.of(Capability.CUT_LINKS, Capability.CUT_ONE_WAY);
  }

  private static void unresolved(Fault fault, DesiredState.Builder state) {
    throw new IllegalArgumentException(fault + " does not describe a cluster state");
  }

  private static LinkState lossy(long millionths) {
    return new LinkState.Lossy(Math.toIntExact(millionths), 0, 0);
  }

  private static void requirePositive(long nanos) {
    if (nanos <= 0) {
      throw new InvalidInputException("expected a positive duration");
    }
  }

  private static void requireNotNegative(long nanos) {
    if (nanos < 0) {
      throw new InvalidInputException("expected a non-negative duration");
    }
  }

  static Optional<FaultKind> find(String name) {
    return Arrays.stream(values()).filter(kind -> kind.toString().equals(name)).findFirst();
  }

  /// Returns a one-sentence description without a final period.
  public String description() {
    return description;
  }

  /// Returns the options that apply when the `given` ones are set. For link faults, `links`
  /// replaces `target` and `direction`.
  List<FaultOption> options(Set<String> given) {
    if (!given.contains(FaultOption.LINKS)
        || !Set.of(LATENCY, UNRELIABLE, LOSE_PACKETS).contains(this)) {
      return options;
    }
    Set<String> replaced = Set.of(FaultOption.TARGET, "direction");
    return Stream.concat(
            Stream.of(FaultOption.links()),
            options.stream().filter(option -> !replaced.contains(option.name())))
        .toList();
  }

  /// Returns each option with its default values or an example, such as `delay=20ms|200ms|1s`.
  public List<String> optionTexts() {
    Fault example = example();
    return options.stream()
        .map(option ->
            option.name()
                + "="
                + (option.defaults().isEmpty()
                    ? example.optionText(option.name())
                    : String.join("|", option.defaults())))
        .toList();
  }

  /// Returns an example fault of this kind.
  public Fault example() {
    return switch (this) {
      case SPLIT -> new Fault(this, Map.of());
      case CUT -> new Fault(this, Map.of(FaultOption.LINKS, "n1<>n2"));
      case ADD -> new Fault(this, Map.of(FaultOption.TARGET, "n6"));
      default -> new Fault(this, Map.of(FaultOption.TARGET, "n1"));
    };
  }

  Set<Capability> needs(Fault fault) {
    return needs.apply(fault);
  }

  /// Returns the hazards that a system must tolerate to survive `fault`. Disk faults include
  /// [Hazard#KILL], because they may make a node exit.
  Set<Hazard> hazards(Fault fault) {
    return switch (this) {
      case KILL, STOP -> Set.of(Hazard.KILL);
      case POWER_LOSS -> Set.of(Hazard.KILL, Hazard.POWER_LOSS);
      case CRASH ->
          fault.crashTrigger().loss() == CrashTrigger.Loss.KILL
              ? Set.of(Hazard.KILL)
              : Set.of(Hazard.KILL, Hazard.POWER_LOSS);
      case DISK_FULL, DISK_READ_ONLY, DISK_ERROR, DAMAGE, WIPE, ROLL_BACK ->
          Set.of(Hazard.KILL, Hazard.DISK);
      case DISK_STALL, DISK_SLOW -> Set.of(Hazard.DISK);
      case UNRELIABLE -> fault.millionths("duplicate") > 0 ? Set.of(Hazard.DUPLICATES) : Set.of();
      case PAUSE, STALL_TIMERS -> Set.of(Hazard.PAUSE);
      case TIMER_DRIFT, CLOCK_JUMP, CLOCK_DRIFT, CLOCK_STROBE -> Set.of(Hazard.CLOCK);
      case ISOLATE, SPLIT, CUT, CUT_CLIENTS, DELAY_CLIENTS, LATENCY, LOSE_PACKETS -> Set.of();
      case TRANSFER, SNAPSHOT, REMOVE, ADD -> Set.of();
    };
  }

  /// Adds the effect of `fault`, whose target must be resolved, to `state`.
  void apply(Fault fault, DesiredState.Builder state) {
    effect.accept(fault, state);
  }

  /// Returns the user-facing name, such as `disk-full`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns whether the fault terminates or pauses its targets.
  public boolean haltsProcess() {
    return this == KILL || this == STOP || this == POWER_LOSS || this == PAUSE;
  }
}
