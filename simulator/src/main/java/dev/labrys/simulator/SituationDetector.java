package dev.labrys.simulator;

import static dev.labrys.history.record.node.Situation.BLOCKED_CANDIDATE;
import static dev.labrys.history.record.node.Situation.BROKEN_CONNECTION;
import static dev.labrys.history.record.node.Situation.CHALLENGED_LEADER;
import static dev.labrys.history.record.node.Situation.DIVERGENT_TAIL;
import static dev.labrys.history.record.node.Situation.ELECTED_DURING_SYNC;
import static dev.labrys.history.record.node.Situation.ELECTION_BEFORE_APPLY;
import static dev.labrys.history.record.node.Situation.HANDOVER;
import static dev.labrys.history.record.node.Situation.INHERITED_ENTRIES;
import static dev.labrys.history.record.node.Situation.LOST_TAIL;
import static dev.labrys.history.record.node.Situation.MESSAGE_DURING_SYNC;
import static dev.labrys.history.record.node.Situation.MIXED_CONFIGURATIONS;
import static dev.labrys.history.record.node.Situation.NEW_LEADER;
import static dev.labrys.history.record.node.Situation.OLD_TERM_ON_MAJORITY;
import static dev.labrys.history.record.node.Situation.READ_AT_DEPOSED_LEADER;
import static dev.labrys.history.record.node.Situation.READ_AT_NEW_LEADER;
import static dev.labrys.history.record.node.Situation.REMOVED_LEADER;
import static dev.labrys.history.record.node.Situation.RESUMED_LEADER;
import static dev.labrys.history.record.node.Situation.SNAPSHOT_INSTALLED;
import static dev.labrys.history.record.node.Situation.SNAPSHOT_MEETS_LONGER_LOG;
import static dev.labrys.history.record.node.Situation.SNAPSHOT_SENT;
import static dev.labrys.history.record.node.Situation.SOLE_VOTER;
import static dev.labrys.history.record.node.Situation.SPLIT_VOTE;
import static dev.labrys.history.record.node.Situation.STALE_RESPONSE;
import static dev.labrys.history.record.node.Situation.SUPERSEDED_LEADER;
import static dev.labrys.history.record.node.Situation.TRUNCATION;
import static dev.labrys.history.record.node.Situation.TWO_LEADERS;
import static dev.labrys.history.record.node.Situation.UNCOMMITTED_CONFIGURATION;
import static dev.labrys.history.record.node.Situation.VOTERS_CHANGED;

import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.Situation;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Detects [Situation]s by comparing the state of a node before and after each step with the states
/// of the others.
///
/// It also uses the logs that adapters estimate, because a situation never causes a finding.
final class SituationDetector implements Observer {
  private final Simulation simulation;
  private final List<Replica> replicas;
  private final Map<Situation, Long> counts = new EnumMap<>(Situation.class);
  private final Map<Optional<Situation>, List<Listener>> waiting = new HashMap<>();
  private Runnable onFirst = () -> {};
  private boolean areReadsReported;
  private long committed;
  private long latestLeaderTerm;
  private long latestCommitTerm;

  /// Receives the node that a situation concerns, and another one that takes part in it.
  @FunctionalInterface
  interface Listener {
    void reached(int actor, int peer);
  }

  private static final class Replica {
    private final int number;
    private final Set<Long> pendingReads = new HashSet<>();
    private ReplicaState now = ReplicaState.INITIAL;

    /// The state at the start of the step or, until the node has recovered, at its crash.
    private ReplicaState before = now;

    private boolean isRecovering;
    private int syncs;
    private boolean wasSyncing;

    /// The sender of its last message.
    private int peer;

    private Replica(int number) {
      this.number = number;
      this.peer = number;
    }
  }

  SituationDetector(Simulation simulation) {
    this.simulation = simulation;
    this.replicas = IntStream.rangeClosed(1, simulation.size()).mapToObj(Replica::new).toList();
  }

  /// Calls `listener` once, after the next step that reaches a situation or, if it is empty,
  /// handles a message.
  void afterNext(Optional<Situation> situation, Listener listener) {
    waiting.computeIfAbsent(situation, _ -> new ArrayList<>()).add(listener);
  }

  void onFirst(Runnable listener) {
    onFirst = listener;
  }

  Map<Situation, Long> counts() {
    return counts;
  }

  /// Returns the last known state of a node, even if it is down.
  ReplicaState state(int node) {
    return replica(node).now;
  }

  boolean areReadsReported() {
    return areReadsReported;
  }

  void readArrives(int node, long request) {
    Replica replica = replica(node);
    ReplicaState state = replica.now;
    if (state.isLeader()) {
      replica.pendingReads.add(request);
      countIf(state.term() < latestLeaderTerm, READ_AT_DEPOSED_LEADER, replica);
      countIf(
          state.log().lastIndex() > 0 && !state.hasCommittedInTerm(), READ_AT_NEW_LEADER, replica);
    }
  }

  @Override
  public void received(long nanos, Envelope envelope) {
    Replica replica = replica(envelope.message().to());
    Summary message = envelope.message().summary();
    replica.peer = envelope.from();
    wake(Optional.empty(), replica.number, replica.peer);
    boolean isResponse =
        message.kind() == Summary.Kind.APPEND_RESPONSE
            || message.kind() == Summary.Kind.VOTE_RESPONSE;
    countIf(
        isResponse
            && message.term() < replica.now.term()
            && replica.now.role() != Event.Role.FOLLOWER,
        STALE_RESPONSE,
        replica);
    countIf(
        replica.syncs > 0 && replica.now.state() != null && message.term() > replica.now.term(),
        MESSAGE_DURING_SYNC,
        replica);
    countIf(
        message.kind() == Summary.Kind.SNAPSHOT_REQUEST
            && message.index() > 0
            && message.index() < replica.now.log().lastIndex(),
        SNAPSHOT_MEETS_LONGER_LOG,
        replica);
  }

  @Override
  public void input(long nanos, int node, Input input) {
    Replica replica = replica(node);
    replica.before = replica.isRecovering ? replica.before : replica.now;
    if (input instanceof Input.Start) {
      replica.now = ReplicaState.INITIAL;
      replica.isRecovering = true;
      replica.syncs = 0;
    } else if (input instanceof Input.Synced) {
      replica.syncs--;
    } else if (input instanceof Input.Transfer(_, int target) && replica.now.isLeader()) {
      count(HANDOVER, node, target);
    } else if (input instanceof Input.Closed(_, boolean isComplete)) {
      countIf(!isComplete && replica.now.isLeader(), BROKEN_CONNECTION, replica);
    }
    replica.wasSyncing = replica.syncs > 0;
  }

  @Override
  public void output(long nanos, int node, Output output) {
    Replica replica = replica(node);
    if (output instanceof Event.Members
        && simulation.features().contains(Feature.ACKNOWLEDGMENTS)) {
      // The node has only proposed these voters.
      return;
    }
    if (output instanceof Event event) {
      areReadsReported |= event instanceof Event.Read;
      countIf(
          event instanceof Event.Config && replica.now.isLeader(),
          UNCOMMITTED_CONFIGURATION,
          replica);
      replica.now = replica.now.after(event);
    } else if (output instanceof Output.Estimate(Event event)
        && (!(event instanceof Event.State) || simulation.processes().isPresent())) {
      replica.now = replica.now.after(event);
    } else if (output instanceof Output.Reply reply) {
      replica.pendingReads.remove(reply.id());
    } else if (output instanceof Output.Sync) {
      replica.syncs++;
    } else if (output instanceof Output.Send send
        && send.summary().kind() == Summary.Kind.SNAPSHOT_REQUEST) {
      count(SNAPSHOT_SENT, send.to(), node);
    }
  }

  @Override
  public void completed(long nanos, int node, long request) {
    replica(node).pendingReads.remove(request);
  }

  @Override
  public void stepped(long nanos, int node) {
    Replica replica = replica(node);
    if (replica.isRecovering) {
      replica.isRecovering =
          replica.now.state() == null && Feature.STATE.isAvailableWith(simulation.features());
      countIf(
          !replica.isRecovering
              && simulation.features().contains(Feature.LOG)
              && replica.now.log().lastIndex() < replica.before.log().lastIndex(),
          LOST_TAIL,
          replica);
      if (replica.now.isLeader()) {
        countIf(replica.before.term() == replica.now.term(), RESUMED_LEADER, replica);
        elected(replica);
      }
    } else if (!replica.now.equals(replica.before)) {
      compareRoles(replica, replica.before, replica.now);
      if (!replica.now.log().equals(replica.before.log())) {
        compareLogs(replica, replica.before.log(), replica.now.log());
      }
      if (replica.before.isLeader()
          && replica.before.members() != null
          && !Objects.equals(replica.before.members(), replica.now.members())) {
        count(VOTERS_CHANGED, node, replica.peer);
        countIf(
            replica.before.hasVoter(node) && !replica.now.hasVoter(node), REMOVED_LEADER, replica);
      }
    }
    committed = Math.max(committed, replica.now.knownCommit());
  }

  private void compareRoles(Replica replica, ReplicaState before, ReplicaState now) {
    boolean isNewRole = now.term() != before.term() || now.role() != before.role();
    countIf(isNewRole && isBlocked(now), BLOCKED_CANDIDATE, replica);
    if (isNewRole && now.isLeader()) {
      elected(replica);
    } else if (isNewRole && now.role() == Event.Role.CANDIDATE) {
      countFirst(CHALLENGED_LEADER, replica, other -> precedes(other, replica));
      countFirst(
          SPLIT_VOTE,
          replica,
          other -> other.now.role() == now.role() && other.now.term() == now.term());
      countFirst(
          MIXED_CONFIGURATIONS,
          replica,
          other ->
              now.hasVoter(other.number)
                  && replicas.stream()
                      .anyMatch(
                          each -> now.hasVoter(each.number) != other.now.hasVoter(each.number)));
      countIf(
          simulation.features().contains(Feature.APPLY) && now.applied() < now.commitIndex(),
          ELECTION_BEFORE_APPLY,
          replica);
    }
    if (now.isLeader() && now.knownCommit() > committed && now.term() > latestCommitTerm) {
      latestCommitTerm = now.term();
      countFirst(SUPERSEDED_LEADER, replica, other -> precedes(other, replica));
    }
  }

  private boolean isBlocked(ReplicaState candidate) {
    Event.Members members = candidate.members();
    if (members == null || candidate.isLeader() || candidate.role() == Event.Role.FOLLOWER) {
      return false;
    }
    List<Integer> refusing =
        replicas.stream()
            .filter(
                each -> !each.now.hasVoter(each.number) && candidate.log().isBehind(each.now.log()))
            .map(each -> each.number)
            .toList();
    return Stream.of(members.voters(), members.outgoing())
        .anyMatch(voters ->
            !voters.isEmpty()
                && 2 * voters.stream().filter(refusing::contains).count() >= voters.size());
  }

  private void elected(Replica leader) {
    latestLeaderTerm = Math.max(latestLeaderTerm, leader.now.term());
    leader.pendingReads.clear();
    countIf(leader.wasSyncing, ELECTED_DURING_SYNC, leader);
    count(NEW_LEADER, leader.number, leader.peer);
    countIf(
        leader.before.term() > 1 && leader.before.log().lastIndex() > committed,
        INHERITED_ENTRIES,
        leader);
    countIf(
        replicas.stream().filter(each -> leader.now.hasVoter(each.number)).count() == 1,
        SOLE_VOTER,
        leader);
    countFirst(TWO_LEADERS, leader, other -> precedes(other, leader));
    countFirst(
        READ_AT_DEPOSED_LEADER,
        leader,
        other -> precedes(other, leader) && !other.pendingReads.isEmpty());
  }

  private static boolean precedes(Replica other, Replica leader) {
    return other.now.isLeader() && other.now.term() < leader.now.term();
  }

  private void compareLogs(Replica replica, ReplicaState.Log before, ReplicaState.Log now) {
    long snapshot = now.snapshotIndex();
    if (snapshot > before.snapshotIndex()
        && before.termAt(snapshot) != now.termAt(snapshot)
        && now.termAt(snapshot - 1) == 0) {
      count(SNAPSHOT_INSTALLED, replica.number, replica.peer);
      return;
    }
    long kept = before.commonPrefix(now);
    countIf(kept < before.lastIndex(), TRUNCATION, replica);
    countFirst(
        DIVERGENT_TAIL,
        replica,
        other -> now.conflictsWith(other.now.log()) && !before.conflictsWith(other.now.log()));
    long index = Math.max(kept, committed) + 1;
    long term = now.termAt(index);
    if (term > 0 && term < replica.now.term()) {
      List<Replica> voters =
          replicas.stream().filter(each -> replica.now.hasVoter(each.number)).toList();
      if (voters.stream().filter(each -> each.now.log().termAt(index) == term).count()
          == voters.size() / 2 + 1) {
        count(OLD_TERM_ON_MAJORITY, replica.peer, replica.number);
      }
    }
  }

  /// Counts a situation for the first other running node that passes a test.
  private void countFirst(Situation situation, Replica replica, Predicate<Replica> test) {
    for (Replica other : replicas) {
      if (other.number != replica.number
          && simulation.node(other.number).isUp()
          && test.test(other)) {
        count(situation, other.number, replica.number);
        return;
      }
    }
  }

  private void countIf(boolean isReached, Situation situation, Replica replica) {
    if (isReached) {
      count(situation, replica.number, replica.peer);
    }
  }

  void count(Situation situation, int actor, int peer) {
    if (counts.merge(situation, 1L, Long::sum) == 1) {
      onFirst.run();
    }
    wake(Optional.of(situation), actor, peer);
  }

  /// Notifies the listeners that wait for a situation. They run a nanosecond later, so that their
  /// faults also follow the step if a schedule repeats them.
  private void wake(Optional<Situation> situation, int actor, int peer) {
    List<Listener> listeners = waiting.remove(situation);
    if (listeners != null) {
      simulation.after(1, () -> listeners.forEach(listener -> listener.reached(actor, peer)));
    }
  }

  private Replica replica(int node) {
    return replicas.get(node - 1);
  }
}
