package dev.labrys.checker.run.liveness;

import static dev.labrys.history.record.RecordedFault.NEVER;

import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.history.Interval;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Groups;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Timed;
import dev.labrys.history.record.Tolerance;
import dev.labrys.history.record.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The [windows][HealthyWindow] of a run, in which its cluster must make progress. This is the only
/// definition of a healthy cluster. It knows faults, and nothing about what the cluster owes.
///
/// Each fault becomes one or more spans, in which some nodes or links are in a certain state. A
/// node is *impaired* from the moment at which its fault is requested until that is fully healed,
/// but *silent* only while a kill, pause or cut is known to be in force. The ends of all spans
/// divide the run into periods. A period is a window if its unimpaired nodes include a connected
/// majority, and all other nodes are silent.
///
/// For example, a pause of n3 is requested at 2.0 s, is in force from 2.1 s to 9.0 s, and is healed
/// at 9.1 s. There is a window with the core n1 and n2 from 2.1 s to 9.0 s, and there are windows
/// with all three nodes before 2.0 s and after 9.1 s. A slow disk at n3 would leave no window in
/// between, because n3 could stay the leader and hold up the others.
///
/// A system that tolerates partial partitions needs no silence from the other nodes, as long as
/// each node that could still gather a majority has one over healthy links. Any of those may lead,
/// so the core shrinks to the nodes that reach them all. A chain or a star has no connected
/// majority, and is never a window.
///
/// In a cluster with several [groups][Topology], each needs its own quorum instead of the majority.
public final class ClusterHealth {
  /// Defines which faults are too mild to end a window: delays of up to the election timeout
  /// divided by this number, and clock drifts of up to its reciprocal.
  private static final int MILD_DIVISOR = 20;

  private final RunEvents events;
  private final Setup setup;
  private final List<Span> spans = new ArrayList<>();
  private final NavigableSet<Long> changes = new TreeSet<>();
  private final List<RecordedFault> faults;
  private final List<RecordedFault> membershipChanges;
  private final List<Timed<Entry.Polled>> polls;
  private final Set<String> withoutClients = new HashSet<>();
  private final long quietNanos;
  private final List<Topology.Group> groups;

  /// With a rule that does not fit the groups, it is not known which nodes they can spare.
  private final boolean areQuorumsKnown;

  private boolean awaitsPolls;

  private enum State {
    /// The node or link may misbehave.
    IMPAIRED,
    /// The node or link can't disturb the others.
    SILENT,
    /// The link is slow, but fast enough for the load.
    THROTTLED,
    /// Some node may not count this node's vote.
    MAYBE_NO_VOTE,
    /// No node counts this node's vote.
    NO_VOTE,
    /// The leader may have stopped sending entries to this node.
    MAYBE_REMOVED
  }

  /// A period in which some nodes, or links such as `n1>n2`, are in one state.
  private record Span(State state, List<String> parts, long fromNanos, long toNanos) {}

  /// Computes the health from the entries so far.
  public ClusterHealth(RunEvents events) {
    this.events = events;
    this.setup = events.setup();
    groups = new ArrayList<>(events.groups().all());
    areQuorumsKnown = events.groups().topology().mismatches(groups).isEmpty();
    if (groups.isEmpty() || setup.nodes().stream().anyMatch(events::hasReportedStatus)) {
      groups.add(events.groups().topology().group(Groups.MAIN, setup.nodes()));
    }
    faults = events.faults().stream().filter(this::disturbs).toList();
    membershipChanges =
        faults.stream().filter(fault -> fault.has(FaultEffect.CHANGES_MEMBERSHIP)).toList();
    polls = membershipChanges.isEmpty() ? List.of() : events.all(Entry.Polled.class);
    quietNanos = events.start(Entry.Phase.QUIET).orElse(NEVER);
    events
        .entries(Entry.NodesWithoutClients.class)
        .forEach(entry -> withoutClients.addAll(entry.nodes()));
    for (RecordedFault fault : faults) {
      if (fault.has(FaultEffect.CHANGES_MEMBERSHIP)) {
        addMembershipChange(fault);
      } else {
        addFault(fault);
      }
    }
    addDowntime();
    events
        .all(Entry.StartTimedOut.class)
        .forEach(start ->
            add(
                State.SILENT,
                List.of(start.entry().node()),
                start.entry().fromNanos(),
                start.nanos()));
    events.all(Entry.ErrorInjected.class).forEach(error -> changes.add(error.nanos()));
    // Who has a replica matters only while some node is away.
    events.groups().membershipChanges().stream()
        .filter(nanos ->
            spans.stream().anyMatch(span -> span.fromNanos() <= nanos && nanos < span.toNanos()))
        .forEach(changes::add);
    changes.add(events.start(Entry.Phase.LOAD).orElse(0));
    spans.sort(Comparator.comparingLong(Span::fromNanos));
  }

  /// Returns the windows of the load that last at least one bound.
  public List<HealthyWindow> judgedWindows() {
    return windows(
        events.start(Entry.Phase.LOAD).orElse(0), events.loadEndNanos(), setup.recoveryNanos());
  }

  /// Returns the periods that would be [#judgedWindows] if only `group` had to make progress.
  List<HealthyWindow> judgedWindowsOf(Topology.Group group) {
    List<Topology.Group> needed = new ArrayList<>(List.of(group));
    for (int next = 0; next < needed.size(); next++) {
      List<String> dependencies = needed.get(next).rule().dependencies();
      groups.stream()
          .filter(
              other -> dependencies.stream().anyMatch(other::isNamed) && !needed.contains(other))
          .forEach(needed::add);
    }
    return windows(
        events.start(Entry.Phase.LOAD).orElse(0),
        events.loadEndNanos(),
        setup.recoveryNanos(),
        needed);
  }

  /// Returns the total time of the suitable [#judgedWindows], without host stalls.
  public long judgedNanos(Predicate<HealthyWindow> isSuitable) {
    HostStalls stalls = new HostStalls(events);
    return judgedWindows().stream()
        .filter(isSuitable)
        .mapToLong(window -> stalls.calmNanos(window.fromNanos(), window.toNanos()))
        .sum();
  }

  /// Returns whether some nodes were away throughout a window, while the others had clients. A
  /// killed node is not away if a supervisor restarts it.
  public boolean lacksMinority(HealthyWindow window) {
    return !window.isWhole()
        && window.hasClients()
        && (!setup.hasExternalRestarts()
            || events.faults().stream()
                .filter(fault -> fault.has(FaultEffect.STOPS_PROCESS))
                .noneMatch(fault ->
                    fault.startNanos() < window.toNanos()
                        && fault.healedNanos() > window.fromNanos()));
  }

  /// Returns whether no fault was active between two times. Nodes may still have been restarting.
  boolean isFaultFree(long fromNanos, long toNanos) {
    return faults.stream()
        .noneMatch(fault -> fault.startNanos() < toNanos && fault.healingNanos() > fromNanos);
  }

  /// Returns the window that was open just before `nanos`, up to that time.
  public Optional<HealthyWindow> windowUntil(long nanos) {
    return Optional.ofNullable(changes.lower(nanos))
        .flatMap(from -> windows(from, nanos, 0).stream().findFirst());
  }

  /// Returns whether a suitable window lasted for a bound between two times, without host stalls.
  public boolean hadBound(long fromNanos, long toNanos, Predicate<HealthyWindow> isSuitable) {
    return windows(fromNanos, toNanos, setup.recoveryNanos()).stream()
        .filter(isSuitable)
        .anyMatch(
            window -> new HostStalls(events).leaveBound(window.fromNanos(), window.toNanos()));
  }

  /// Returns the parts of the windows between two times that last at least `minNanos`.
  public List<HealthyWindow> windows(long fromNanos, long toNanos, long minNanos) {
    return windows(fromNanos, toNanos, minNanos, groups);
  }

  private List<HealthyWindow> windows(
      long fromNanos, long toNanos, long minNanos, List<Topology.Group> needed) {
    List<HealthyWindow> windows = new ArrayList<>();
    List<Span> active = new ArrayList<>();
    int next = 0;
    for (long end = fromNanos; end < toNanos; ) {
      long start = end;
      end = Math.min(toNanos, Objects.requireNonNullElse(changes.higher(start), NEVER));
      if (end - start >= minNanos) {
        while (next < spans.size() && spans.get(next).fromNanos() <= start) {
          active.add(spans.get(next++));
        }
        active.removeIf(span -> span.toNanos() <= start);
        new Moment(active, start).window(end, needed).ifPresent(windows::add);
      }
    }
    return windows;
  }

  /// Returns whether later statuses may show that the nodes have learned of a membership change.
  boolean awaitsPolls() {
    return awaitsPolls;
  }

  private boolean disturbs(RecordedFault fault) {
    if (fault.has(FaultEffect.TRANSFERS_LEADERSHIP)) {
      // A transfer that is refused again and again must not excuse itself.
      return fault.wasInjected();
    }
    long drift = fault.fault().driftMillionths();
    boolean isMild =
        (drift > 0 || fault.has(FaultEffect.DELAYS_MESSAGES, FaultEffect.DELAYS_WRITES))
            && !fault.has(FaultEffect.RUNS_COMMAND)
            && drift <= 1_000_000 / MILD_DIVISOR
            && fault.fault().delayNanos() <= setup.electionNanos() / MILD_DIVISOR;
    return fault.wasStarted() && !isMild;
  }

  /// Returns whether a link of this speed is healthy. The load must leave room on it for a node to
  /// catch up, and bytes must be counted, so that a transfer is not taken for an outage.
  private boolean hasRoomForLoad(long bytesPerSecond) {
    return events.latest(Entry.TrafficCounted.class, NEVER).isPresent()
        && events
            .latest(Entry.LoadLimited.class, NEVER)
            .filter(load -> 2 * load.entry().bytesPerSecond() <= bytesPerSecond)
            .isPresent();
  }

  private void addFault(RecordedFault fault) {
    FaultDescription what = fault.fault();
    List<String> parts = what.links().isEmpty() ? what.nodes() : what.links();
    // A fault takes time to come into force and to be healed. Clients, for example, return one by
    // one.
    changes.addAll(List.of(fault.startNanos(), fault.activeNanos(), fault.healingNanos()));
    if (fault.has(FaultEffect.SHIFTS_CLOCK)) {
      changes.add(fault.healedNanos());
      return;
    }
    if (what.bytesPerSecond() > 0 && hasRoomForLoad(what.bytesPerSecond())) {
      add(State.THROTTLED, parts, fault.startNanos(), fault.healedNanos());
      return;
    }
    add(
        State.IMPAIRED,
        parts,
        fault.startNanos(),
        fault.healedNanos() == NEVER ? NEVER : fault.healedNanos() + what.delayNanos());
    if (fault.has(FaultEffect.STOPS_PROCESS, FaultEffect.PAUSES_PROCESS, FaultEffect.CUTS_LINKS)
        || (fault.has(FaultEffect.STALLS_WRITES) && setup.promises(Tolerance.STALLED_DISKS))) {
      add(State.SILENT, parts, fault.activeNanos(), fault.healingNanos());
    }
    // By making a fault permanent, a plan declares that the other nodes must tolerate it.
    if (fault.activeNanos() <= quietNanos && fault.healedNanos() > quietNanos) {
      add(State.IMPAIRED, what.nodes(), quietNanos, fault.healingNanos());
      add(State.SILENT, what.nodes(), quietNanos, fault.healingNanos());
    }
  }

  private void addMembershipChange(RecordedFault fault) {
    List<String> nodes = fault.fault().nodes();
    boolean isFinal = fault.has(FaultEffect.RETIRES_NODE);
    long healingNanos = isFinal ? NEVER : fault.healingNanos();
    long healedNanos = isFinal ? NEVER : fault.healedNanos();
    // Undoing a change is another request, even if the change was never confirmed.
    changes.add(fault.healingNanos());
    add(State.MAYBE_NO_VOTE, nodes, fault.startNanos(), knownNanos(healedNanos));
    add(State.NO_VOTE, nodes, knownNanos(fault.activeNanos()), healingNanos);
    if (!fault.has(FaultEffect.MAKES_LEARNER)) {
      add(State.MAYBE_REMOVED, nodes, fault.startNanos(), healedNanos);
      if (!setup.promises(Tolerance.MEMBERSHIP_CHANGES)
          && !setup.promises(Tolerance.REPLACEMENTS)) {
        // A removed node that keeps running may disrupt the others (Raft paper, §6).
        add(State.IMPAIRED, nodes, fault.activeNanos(), healingNanos);
      }
    }
  }

  /// Returns when all members that answer have applied a confirmed change. Until then, one of them
  /// may still count the votes of the old configuration. From its end on, a plan vouches for the
  /// majority.
  private long knownNanos(long confirmedNanos) {
    Map<String, Long> applied = new HashMap<>();
    long index = -1;
    for (Timed<Entry.Polled> poll : Timed.since(polls, Timed::nanos, confirmedNanos)) {
      if (poll.nanos() >= quietNanos) {
        break;
      }
      String node = poll.entry().node();
      Optional<NodeStatus.Log> log = poll.entry().status().map(NodeStatus::log);
      if (!applied.containsKey(node)) {
        index = Math.max(index, log.map(NodeStatus.Log::committed).orElse(-1L));
      }
      applied.put(
          node,
          log.isEmpty() || mayBeRemoved(node, poll.nanos())
              ? Long.MAX_VALUE
              : log.get().progress());
      if (applied.size() == setup.nodes().size() && Collections.min(applied.values()) >= index) {
        return poll.nanos();
      }
    }
    awaitsPolls |= confirmedNanos != NEVER && quietNanos == NEVER;
    return Math.max(confirmedNanos, quietNanos);
  }

  private boolean mayBeRemoved(String node, long nanos) {
    return membershipChanges.stream()
        .filter(fault -> fault.targets(node) && !fault.has(FaultEffect.MAKES_LEARNER))
        .anyMatch(fault -> fault.overlaps(fault.has(FaultEffect.RETIRES_NODE) ? 0 : nanos, nanos));
  }

  /// Adds the periods in which nodes were down, even without a fault. The check of crashes judges
  /// whether they should have been.
  private void addDowntime() {
    Map<String, NavigableMap<Long, RecordedFault>> stops = new HashMap<>();
    faults.stream()
        .filter(fault -> fault.has(FaultEffect.STOPS_PROCESS))
        .forEach(stop ->
            stop.fault()
                .nodes()
                .forEach(node ->
                    stops
                        .computeIfAbsent(node, _ -> new TreeMap<>())
                        .put(stop.activeNanos(), stop)));
    long endNanos = events.endNanos();
    for (NodePeriod period : events.periods()) {
      if (period.condition() == NodePeriod.Condition.DOWN) {
        Interval down = period.interval();
        // A poll that is late in noticing a fault must not restart the clock.
        long fromNanos =
            Optional.ofNullable(stops.get(period.node()))
                .map(byTime -> byTime.floorEntry(down.fromNanos()))
                .filter(stop -> stop.getValue().healingNanos() > down.fromNanos())
                .map(Map.Entry::getKey)
                .orElse(down.fromNanos());
        long toNanos =
            down.toNanos() >= endNanos
                    && events.current(period.node()).orElseThrow().condition() == period.condition()
                ? NEVER
                : down.toNanos();
        add(State.IMPAIRED, List.of(period.node()), fromNanos, toNanos);
        add(State.SILENT, List.of(period.node()), fromNanos, toNanos);
      }
    }
  }

  private void add(State state, List<String> parts, long fromNanos, long toNanos) {
    if (fromNanos < toNanos) {
      spans.add(new Span(state, parts, fromNanos, toNanos));
      changes.add(fromNanos);
      changes.add(toNanos);
    }
  }

  /// The states of all nodes and links between two changes.
  private final class Moment {
    private final Map<State, Set<String>> parts = new EnumMap<>(State.class);

    private final long fromNanos;

    /// The start of the oldest fault that is still active.
    private final long disturbedNanos;

    Moment(List<Span> active, long fromNanos) {
      this.fromNanos = fromNanos;
      this.disturbedNanos = active.isEmpty() ? fromNanos : active.getFirst().fromNanos();
      active.forEach(
          span -> parts.computeIfAbsent(span.state(), _ -> new HashSet<>()).addAll(span.parts()));
    }

    Optional<HealthyWindow> window(long toNanos, List<Topology.Group> needed) {
      Predicate<Set<String>> isQuorum =
          part -> needed.stream().allMatch(each -> hasQuorum(each, part));
      return setup.nodes().stream()
          .map(this::healthyPeers)
          .filter(part -> isUndisturbed(part) && isQuorum.test(part))
          .findFirst()
          .map(part -> window(toNanos, part, part))
          .or(() -> partitionedWindow(toNanos, needed, isQuorum))
          .filter(window -> window.hasClients() || setup.promises(Tolerance.IDLE_PERIODS));
    }

    private HealthyWindow window(long toNanos, Set<String> core, Set<String> leaders) {
      Set<String> serving = core.isEmpty() ? leaders : core;
      return new HealthyWindow(
          fromNanos,
          toNanos,
          members(core),
          members(leaders),
          core.size() == setup.nodes().size(),
          (core.isEmpty()
                  ? Collections.disjoint(withoutClients, leaders)
                  : !withoutClients.containsAll(core))
              && serving.stream().noneMatch(node -> is(State.IMPAIRED, "clients>" + node)),
          parts.containsKey(State.THROTTLED));
    }

    private SortedSet<String> members(Set<String> nodes) {
      return select(node -> nodes.contains(node) && !is(State.MAYBE_REMOVED, node));
    }

    /// Returns the window in which other nodes may be heard. While the membership is in doubt, so
    /// are the possible leaders.
    private Optional<HealthyWindow> partitionedWindow(
        long toNanos, List<Topology.Group> needed, Predicate<Set<String>> isQuorum) {
      if (!setup.promises(Tolerance.PARTIAL_PARTITIONS) || parts.containsKey(State.MAYBE_NO_VOTE)) {
        return Optional.empty();
      }
      Set<String> leaders =
          select(node ->
              !is(State.SILENT, node)
                  && needed.stream().anyMatch(group -> !hasQuorum(group, unheardBy(node))));
      Set<String> healthy = select(node -> !is(State.IMPAIRED, node));
      if (!healthy.containsAll(leaders)
          || !leaders.stream().map(this::healthyPeers).allMatch(isQuorum)
          || !hasConnectedQuorum(Set.of(), healthy, isQuorum)) {
        return Optional.empty();
      }
      return Optional.of(
          window(
              toNanos,
              select(node -> healthy.contains(node) && healthyPeers(node).containsAll(leaders)),
              leaders));
    }

    /// Returns the nodes that `node` can't reach. It may stay the leader unless they are a quorum:
    /// half of the nodes are enough to prevent an election and, with flexible quorums, to commit.
    private Set<String> unheardBy(String node) {
      Set<String> audible = peers(node, State.SILENT);
      return select(other -> !audible.contains(other));
    }

    /// Returns whether some of the `candidates`, which all reach the `chosen` nodes, complete them
    /// to a fully connected quorum.
    private boolean hasConnectedQuorum(
        Set<String> chosen, Set<String> candidates, Predicate<Set<String>> isQuorum) {
      if (!isQuorum.test(select(node -> chosen.contains(node) || candidates.contains(node)))) {
        return false;
      }
      if (candidates.isEmpty()) {
        return true;
      }
      String next = candidates.iterator().next();
      Set<String> peers = healthyPeers(next);
      Set<String> rest = select(node -> candidates.contains(node) && !node.equals(next));
      return hasConnectedQuorum(
              select(node -> chosen.contains(node) || node.equals(next)),
              select(node -> rest.contains(node) && peers.contains(node)),
              isQuorum)
          || hasConnectedQuorum(chosen, rest, isQuorum);
    }

    private Set<String> healthyPeers(String node) {
      return peers(node, State.IMPAIRED);
    }

    /// Returns the nodes that are not in a state, and whose links to and from `node` are not
    /// either.
    private Set<String> peers(String node, State excluded) {
      return select(peer ->
          !is(excluded, peer)
              && !is(excluded, node + ">" + peer)
              && !is(excluded, peer + ">" + node));
    }

    /// Returns whether the nodes of `part` are connected, and the other nodes can't disturb them.
    private boolean isUndisturbed(Set<String> part) {
      return part.stream().allMatch(node -> healthyPeers(node).containsAll(part))
          && setup.nodes().stream()
              .allMatch(other -> part.contains(other) || isHarmless(other, part));
    }

    /// Returns whether `part` has enough members of `group`. This assumes the worst configuration:
    /// a doubtful vote counts only if it is outside that part. So does that of a node that has a
    /// replica of the group only at other times.
    private boolean hasQuorum(Topology.Group group, Set<String> part) {
      if (!areQuorumsKnown) {
        return part.containsAll(setup.nodes());
      }
      if (part.containsAll(group.members())) {
        return true;
      }
      Set<String> current = events.groups().membersAt(group.name(), fromNanos);
      long votes =
          (current.isEmpty() ? group.members() : current)
              .stream()
                  .filter(node -> part.contains(node) && !is(State.MAYBE_NO_VOTE, node))
                  .count();
      long missingVotes =
          group.members().stream()
              .filter(node -> !part.contains(node) && !is(State.NO_VOTE, node))
              .count();
      return (group.rule().quorum() == Topology.Rule.MAJORITY
              ? votes > missingVotes
              : votes >= group.quorum())
          && (!group.rule().needsInSync() || wasInSync());
    }

    /// Returns whether all nodes had a bound to catch up before the active faults began, and no
    /// other fault has occurred since.
    private boolean wasInSync() {
      return spans.stream()
          .noneMatch(span ->
              span.toNanos() <= fromNanos
                  && span.toNanos() > disturbedNanos - setup.recoveryNanos());
    }

    private boolean isHarmless(String other, Set<String> part) {
      return is(State.SILENT, other)
          || part.stream().allMatch(node -> is(State.SILENT, other + ">" + node))
          || (setup.promises(Tolerance.PARTIAL_PARTITIONS)
              && part.stream().allMatch(node -> is(State.SILENT, node + ">" + other)));
    }

    private boolean is(State state, String part) {
      return parts.getOrDefault(state, Set.of()).contains(part);
    }

    private SortedSet<String> select(Predicate<String> test) {
      return setup.nodes().stream().filter(test).collect(Collectors.toCollection(TreeSet::new));
    }
  }
}
