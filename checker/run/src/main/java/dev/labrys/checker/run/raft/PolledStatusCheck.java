package dev.labrys.checker.run.raft;

import static dev.labrys.history.record.FaultEffect.CHANGES_MEMBERSHIP;
import static dev.labrys.history.record.FaultEffect.DELAYS_WRITES;
import static dev.labrys.history.record.FaultEffect.FAILS_WRITES;
import static dev.labrys.history.record.FaultEffect.MAY_RESTART_PROCESS;
import static dev.labrys.history.record.FaultEffect.STOPS_PROCESS;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Groups;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Turns the polled statuses of real nodes into events for the [RaftInvariantChecker]: terms,
/// roles, commit indexes and hashes of the state machine. Each group is checked on its own. Not
/// thread-safe.
///
/// A status does not say whether the node has restarted since the last one, or what it has
/// persisted. This class assumes whatever is in the node's favor.
public final class PolledStatusCheck {
  /// The time within which a node must have persisted a term that it reported.
  private static final long PERSIST_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

  /// The maximum age of a status at the time it is requested.
  private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final RunEvents events;
  private final Map<String, Group> groups = new TreeMap<>();

  /// The invariants of one group, and what each of its members has reported.
  private record Group(RaftCheck check, Map<String, Reports> reports) {}

  /// What one node has reported.
  private static final class Reports {
    private NodeStatus last = new NodeStatus(false, 0, -1);

    /// The time of the last poll, and the earliest time at which the last status can have been
    /// requested.
    private long pollNanos;

    private long requestedNanos;

    private long termSinceNanos;

    /// A term that was reported long enough to have been persisted, and the time of its first
    /// report.
    private long durableTerm;

    private long durableSinceNanos;
    private boolean wasDown;
  }

  public PolledStatusCheck(RunEvents events) {
    this.events = events;
  }

  /// Checks all statuses of a run.
  public static Optional<CheckResult> check(RunEvents events) {
    PolledStatusCheck check = new PolledStatusCheck(events);
    events.all(Entry.Polled.class).forEach(check::accept);
    return check.result();
  }

  /// Returns the first violation, if there is one so far.
  public Optional<CheckResult> result() {
    return groups.entrySet().stream()
        .flatMap(group ->
            group.getValue().check().checkResults().stream()
                .limit(1)
                .map(result -> naming(group.getKey(), result)))
        .max(Comparator.comparing(CheckResult::status));
  }

  private static CheckResult naming(String group, CheckResult result) {
    return group.equals(Groups.MAIN)
        ? result
        : result
            .violation()
            .<CheckResult>map(found ->
                new CheckResult.Violated(
                    result.checker(),
                    new Violation(
                        found.property(),
                        found.kind(),
                        found.nodes(),
                        found.timeNanos(),
                        "in group %s, %s".formatted(group, found.evidence()))))
            .orElse(result);
  }

  /// Checks the next entry of a run.
  public void accept(Timed<?> timed) {
    if (timed.entry() instanceof Entry.Polled polled
        && events.setup().nodes().contains(polled.node())) {
      events
          .groups()
          .split(timed.nanos(), polled)
          .forEach((name, own) -> accept(timed.nanos(), group(name), own));
    }
  }

  private Group group(String name) {
    return groups.computeIfAbsent(
        name,
        _ ->
            new Group(
                new RaftCheck(events, Set.of(Feature.STATE, Feature.UNORDERED), _ -> false),
                new HashMap<>()));
  }

  private void accept(long nanos, Group group, Entry.Polled polled) {
    Reports earlier = group.reports().computeIfAbsent(polled.node(), _ -> new Reports());
    earlier.wasDown |= polled.state() == NodeState.STOPPED;
    polled
        .status()
        .ifPresent(status -> accept(group.check(), nanos, polled.node(), status, earlier));
    earlier.pollNanos = nanos;
  }

  private void accept(
      RaftCheck check, long nanos, String node, NodeStatus status, Reports earlier) {
    int number = events.setup().nodes().indexOf(node) + 1;
    long clockNanos = events.origin().monotonicNanos() + nanos;
    if (!status.hasTerm()) {
      checkHash(check, clockNanos, number, status);
      return;
    }
    if (isBehind(status, earlier.last) && mayHaveRestarted(node, earlier, nanos)) {
      // A removed node may rejoin empty.
      if (isAffected(
          node,
          earlier.durableSinceNanos,
          nanos,
          FAILS_WRITES,
          DELAYS_WRITES,
          CHANGES_MEMBERSHIP)) {
        earlier.durableTerm = 0;
      }
      check.check(clockNanos, "", invariants -> invariants.restarted(number, earlier.durableTerm));
    }
    Event.Role role = status.isLeader() ? Event.Role.LEADER : Event.Role.FOLLOWER;
    check.output(
        clockNanos,
        number,
        new Event.State(
            status.term(),
            Event.State.UNKNOWN_VOTE,
            role,
            Math.max(Event.State.UNKNOWN_COMMIT, status.log().committed())));
    checkHash(check, clockNanos, number, status);
    if (status.term() != earlier.last.term()) {
      earlier.termSinceNanos = nanos;
    } else if (nanos - earlier.termSinceNanos >= PERSIST_TIMEOUT_NANOS) {
      earlier.durableTerm = status.term();
      earlier.durableSinceNanos = earlier.termSinceNanos;
    }
    earlier.last = status;
    earlier.requestedNanos = earlier.pollNanos;
    earlier.wasDown = false;
  }

  private static void checkHash(RaftCheck check, long clockNanos, int number, NodeStatus status) {
    status
        .hash()
        .ifPresent(hash ->
            check.output(clockNanos, number, new Event.Digest(status.log().applied(), hash)));
  }

  /// Returns whether the term or the commit index has decreased. Only such a status can need a
  /// restart as its explanation.
  private static boolean isBehind(NodeStatus status, NodeStatus last) {
    return status.term() < last.term() || status.log().committed() < last.log().committed();
  }

  private boolean mayHaveRestarted(String node, Reports earlier, long nanos) {
    long fromNanos = earlier.requestedNanos - MAX_AGE_NANOS;
    return earlier.wasDown
        || isAffected(
            node, fromNanos, nanos, STOPS_PROCESS, MAY_RESTART_PROCESS, CHANGES_MEMBERSHIP)
        || Stream.concat(
                events.all(Entry.Exited.class).stream()
                    .filter(exit -> exit.entry().node().equals(node)),
                events.all(Entry.ProcessChanged.class).stream()
                    .filter(change ->
                        change.entry().equals(new Entry.ProcessChanged(node, NodeState.STOPPED))))
            .anyMatch(stop -> stop.nanos() >= fromNanos && stop.nanos() <= nanos);
  }

  private boolean isAffected(String node, long fromNanos, long toNanos, FaultEffect... effects) {
    return events.faults().stream()
        .anyMatch(fault ->
            fault.has(effects) && fault.targets(node) && fault.overlaps(fromNanos, toNanos));
  }
}
