package dev.labrys.checker.run.raft;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/// Checks which entries are committed, applied and read.
final class CommitInvariants {
  private final Waivers waivers;
  private final Set<Feature> features;
  private final List<NodeView> nodes;
  private final ElectionInvariants elections;
  private final LogInvariants logs;
  private final MembershipInvariants memberships;
  private final CommittedLog committed;
  private final Map<Long, Observation> applied;
  private final Map<Long, Observation> digests;
  private final Map<Command, Long> executions;

  /// The last committed index at the time of each pending request.
  private final Map<Long, Long> requests = new HashMap<>();

  /// For each sole voter, the last state in which it committed entries that were not yet durable.
  /// Such a commit takes effect when the entries are synced, and is safe unless the node acts on
  /// them earlier.
  private final Map<NodeView, Event.State> unsyncedCommits = new HashMap<>();

  /// The last entry of its own term that was on a majority when a leader stepped down.
  private final Map<NodeView, Position> committable = new HashMap<>();

  private boolean isCommitUnknown;

  /// The end of the snapshots that nodes restored before the first election.
  private long bootstrapIndex;

  private record Observation(NodeView node, long hash) {}

  private record Command(long session, long sequence) {}

  CommitInvariants(
      Set<Feature> features,
      List<NodeView> nodes,
      ElectionInvariants elections,
      LogInvariants logs,
      MembershipInvariants memberships,
      CommittedLog committed,
      Waivers waivers) {
    this.waivers = waivers;
    this.applied = EntryMaps.create(features);
    this.digests = EntryMaps.create(features);
    this.executions = EntryMaps.create(features);
    this.features = features;
    this.nodes = nodes;
    this.elections = elections;
    this.logs = logs;
    this.memberships = memberships;
    this.committed = committed;
  }

  /// Checks the node's current state against the one before it.
  void state(NodeView node, Event.State before) {
    long index = node.state.commitIndex();
    boolean hasLog = features.contains(Feature.LOG);
    if (hasLog
        && node.isLeader()
        && (before.role() != Event.Role.LEADER || before.term() != node.state.term())) {
      requireComplete(node);
    }
    if (index == Event.State.UNKNOWN_COMMIT) {
      isCommitUnknown = true;
      return;
    }
    if (index < before.commitIndex()) {
      waivers.raise(
          Invariant.MONOTONE_COMMIT_INDEX
              .violated(
                  "the commit index of %s went from %d back to %d"
                      .formatted(node, before.commitIndex(), index),
                  node)
              .about(before.commitIndex()));
    }
    if (hasLog && before.role() == Event.Role.LEADER && !node.isLeader()) {
      noteResignation(node, before.term());
    }
    if (index == before.commitIndex()) {
      return;
    }
    if (hasLog && index > node.log.lastIndex()) {
      waivers.raise(
          Invariant.COMMITMENT
              .violated(
                  "%s committed entry %d, but its log ends at entry %s"
                      .formatted(node, index, node.log.last()),
                  node)
              .about(index));
      index = node.log.lastIndex();
    }
    if (hasLog) {
      requireAgreement(
          node, node.log.at(Math.min(index, committed.lastIndex())), "considers committed");
    }
    if (index > committed.lastIndex()
        && isUnsyncedOnSoleVoter(node, index)
        && !waivers.invariants().contains(Invariant.COMMITMENT)) {
      unsyncedCommits.put(node, node.state);
      durable(node);
    } else if (index > committed.lastIndex() && couldCommitAsLeader(node, index)) {
      Position entry = node.log.at(index);
      requireInLaterLeaders(node, entry, entry.term());
      committed.advance(node.log, index, entry.term());
    } else if (index > committed.lastIndex()) {
      // Some libraries bootstrap a cluster with entries that count as committed.
      boolean hasCounted = node.isLeader() && before.role() == Event.Role.LEADER;
      if (features.contains(Feature.UNORDERED) ? hasCounted : elections.hasHadLeader()) {
        requireCommittable(node, index);
      }
      committed.advance(node.log, index, node.state.term());
    }
  }

  private void noteResignation(NodeView node, long term) {
    for (long index = node.log.lastIndex();
        index > committed.lastIndex() && node.log.at(index).term() == term;
        index--) {
      if (node.isQuorum(storing(node, node.log.at(index)))) {
        committable.put(node, node.log.at(index));
        return;
      }
    }
  }

  /// Returns whether `node` was entitled to commit `index` when it last stepped down. A leader may
  /// decide a commit just before it steps down, and act on it only afterward. If it leads again by
  /// then, it must have received the acknowledgments in the earlier term.
  private boolean couldCommitAsLeader(NodeView node, long index) {
    Position last = committable.get(node);
    return last != null
        && index <= last.index()
        && node.log.at(index).term() == last.term()
        && (!node.isLeader()
            || node.isQuorum(voter ->
                voter == node.number() || logs.matchIndex(node, last.term(), voter) >= index));
  }

  private IntPredicate storing(NodeView leader, Position entry) {
    return voter ->
        voter >= 1 && voter <= nodes.size() && logs.isReplica(leader, nodes.get(voter - 1), entry);
  }

  private boolean isUnsyncedOnSoleVoter(NodeView node, long index) {
    return features.contains(Feature.DURABLE)
        && node.isLeader()
        && index > node.durableIndex
        && node.isQuorum(voter -> voter == node.number());
  }

  void durable(NodeView node) {
    Event.State decision = unsyncedCommits.get(node);
    if (decision != null) {
      long index = Math.min(decision.commitIndex(), node.durableIndex);
      if (index > committed.lastIndex()) {
        requireInLaterLeaders(node, node.log.at(index), decision.term());
        committed.advance(node.log, index, decision.term());
      }
    }
  }

  void starting(NodeView node) {
    unsyncedCommits.remove(node);
    committable.remove(node);
  }

  /// Rejects the use of an entry that is committed only in the memory of a sole voter.
  private void requireSynced(NodeView node, long index, String verb) {
    // Without a global order, another node's report of its sync may be yet to come.
    for (NodeView leader : features.contains(Feature.UNORDERED) ? List.of(node) : nodes) {
      Event.State decision = unsyncedCommits.get(leader);
      if (decision != null && index > committed.lastIndex() && index <= decision.commitIndex()) {
        waivers.raise(
            Invariant.COMMITMENT
                .violated(
                    "%s %s entry %d, which the sole voter %s had committed but not yet stored"
                        .formatted(node, verb, index, leader),
                    Stream.of(leader, node).distinct().toArray(NodeView[]::new))
                .about(index));
      }
    }
  }

  /// Checks the log of a new leader, or of one that resumes its term. Without a global order, a
  /// commit in its own term may have come later.
  private void requireComplete(NodeView leader) {
    long term = leader.state.term();
    long index = committed.lastIndexBy(features.contains(Feature.UNORDERED) ? term - 1 : term);
    if (!committed.isIn(leader.log, index)) {
      throw Invariant.LEADER_COMPLETENESS
          .violated(
              "%s leads term %d without the committed entry %d; its log ends at entry %s"
                  .formatted(leader, leader.state.term(), index, leader.log.last()),
              leader)
          .about(index);
    }
  }

  private void requireAgreement(NodeView node, Position position, String verb) {
    Event.Entry agreed = committed.entry(position.index());
    if (agreed != null && position.term() != LogView.UNKNOWN && position.term() != agreed.term()) {
      throw Invariant.STATE_MACHINE_SAFETY
          .violated(
              "%s %s entry %s, but the committed entry at that index has term %d"
                  .formatted(node, verb, position, agreed.term()),
              node)
          .about(position.index());
    }
  }

  private void requireCommittable(NodeView node, long index) {
    long term = node.state.term();
    if (!node.equals(elections.leader(term))) {
      requireSynced(node, index, "considers committed");
      waivers.raise(
          Invariant.COMMITMENT
              .violated(
                  "%s committed entry %d in term %d, which it does not lead; no leader has committed more than %d"
                      .formatted(node, index, term, committed.lastIndex()),
                  node)
              .about(index));
    }
    if (features.contains(Feature.LOG)) {
      requireReplicated(node, index);
    }
  }

  private void requireReplicated(NodeView node, long index) {
    long term = node.state.term();
    Position entry = node.log.at(index);
    IntPredicate hasStored = storing(node, entry);
    // An entry that every voter has can't be overwritten (§5.4.2).
    if (entry.term() != term && !node.isUnanimous(hasStored)) {
      waivers.raise(
          Invariant.OWN_TERM_COMMITMENT
              .violated(
                  "%s, the leader of term %d, committed entry %s by counting its replicas"
                      .formatted(node, term, entry),
                  node)
              .about(index));
    }
    IntPredicate isLeader = voter -> voter == node.number();
    IntPredicate hasAcknowledged =
        isLeader.or(voter -> logs.mayHaveAcknowledged(node, voter, entry));
    if (!isCommitQuorum(node, hasStored)) {
      List<NodeView> replicas =
          nodes.stream().filter(each -> logs.isReplica(node, each, entry)).toList();
      waivers.raise(
          Invariant.COMMITMENT
              .violated(
                  "%s, the leader of term %d, committed entry %s, which is %s %s and not on a majority of %s"
                      .formatted(
                          node, term, entry, describeReplicas(), replicas, node.describeVoters()),
                  node)
              .about(index));
    } else if (entry.term() == term && !isCommitQuorum(node, hasAcknowledged)) {
      // Only entries of this term are judged, because some adapters can't tell which entry of an
      // earlier term a response confirms.
      waivers.raise(
          Invariant.CONFIRMED_COMMITMENT
              .violated(
                  "%s, the leader of term %d, committed entry %s, although only %s had confirmed it in that term, which is not a majority of %s"
                      .formatted(
                          node,
                          term,
                          entry,
                          nodes.stream()
                              .filter(each -> hasAcknowledged.test(each.number()))
                              .toList(),
                          node.describeVoters()),
                  node)
              .about(index));
    } else if (!isCommitQuorum(node, hasStored.and(isLeader.negate()))
        && !isCommitQuorum(node, isLeader)) {
      // A leader that is a quorum by itself may commit in memory.
      logs.countedItself(node, index);
    }
    memberships.committing(node, entry, nodes);
    requireInLaterLeaders(node, entry, term);
  }

  private boolean isCommitQuorum(NodeView leader, IntPredicate test) {
    return leader.isQuorum(test)
        || (features.contains(Feature.FLEXIBLE) && leader.intersectsEveryMajority(test));
  }

  /// Returns the words that introduce the replicas of an entry in a message. They claim no more
  /// than the events show.
  private String describeReplicas() {
    if (features.contains(Feature.UNORDERED)) {
      return "known to be only on";
    }
    return features.contains(Feature.DURABLE) ? "stored only on" : "only on";
  }

  private void requireInLaterLeaders(NodeView node, Position entry, long term) {
    for (NodeView other : nodes) {
      if (other.isLeader() && other.state.term() > term && !other.log.covers(entry)) {
        throw Invariant.LEADER_COMPLETENESS
            .violated(
                "%s leads term %d without entry %s, which %s committed in term %d"
                    .formatted(other, other.state.term(), entry, node, term),
                other,
                node)
            .about(entry.index());
      }
    }
  }

  void snapshot(NodeView node, Position last) {
    if (!elections.hasHadLeader() && last.index() > committed.lastIndex()) {
      committed.advance(node.log, last.index(), last.term());
    }
    requireCommitted(node, last.index(), "has a snapshot at");
    requireAgreement(node, last, "has a snapshot at");
  }

  private void requireCommitted(NodeView node, long index, String verb) {
    requireSynced(node, index, verb);
    if (features.contains(Feature.STATE)
        && !features.contains(Feature.UNORDERED)
        && !isCommitUnknown
        && elections.hasHadLeader()
        && index > committed.lastIndex()) {
      throw Invariant.STATE_MACHINE_SAFETY
          .violated(
              "%s %s entry %d, but no leader has committed more than %d"
                  .formatted(node, verb, index, committed.lastIndex()),
              node)
          .about(index);
    }
  }

  void apply(NodeView node, Event.Apply entry) {
    if (entry.index() != node.applied + 1) {
      throw Invariant.APPLY_ORDER
          .violated(
              "%s applied entry %d after entry %d".formatted(node, entry.index(), node.applied),
              node)
          .about(entry.index());
    }
    node.applied = entry.index();
    requireCommitted(node, entry.index(), "applied");
    Event.Entry agreed = committed.entry(entry.index());
    if (agreed == null) {
      requireSame(
          applied,
          node,
          entry.index(),
          entry.hash(),
          "%s and %s applied different entries at index %d");
    } else if (agreed.hash() != entry.hash()) {
      throw Invariant.STATE_MACHINE_SAFETY
          .violated(
              "%s applied an entry at index %d that differs from the committed one"
                  .formatted(node, entry.index()),
              node)
          .about(entry.index());
    }
    if (isCommitUnknown && !features.contains(Feature.UNORDERED)) {
      inferCommit(node, entry);
    }
  }

  /// Takes an applied entry as committed. Which leader has committed it is unknown, so only those
  /// of terms that have had no leader yet are sure to have it.
  private void inferCommit(NodeView node, Event.Apply apply) {
    Event.Entry entry = node.log.entry(apply.index());
    if (apply.index() > committed.lastIndex() && entry != null && entry.hash() == apply.hash()) {
      committed.advance(node.log, apply.index(), elections.lastLedTerm());
    }
  }

  void restore(NodeView node, long index) {
    if (index < node.applied) {
      throw Invariant.APPLY_ORDER
          .violated(
              "%s had applied entry %d, and then restored a snapshot at entry %d"
                  .formatted(node, node.applied, index),
              node)
          .about(node.applied);
    }
    if (!elections.hasHadLeader()) {
      bootstrapIndex = Math.max(bootstrapIndex, index);
    } else if (index > bootstrapIndex) {
      requireCommitted(node, index, "restored a snapshot at");
    }
    node.applied = index;
  }

  void digest(NodeView node, Event.Digest digest) {
    requireSame(
        digests,
        node,
        digest.index(),
        digest.hash(),
        "the state machines of %s and %s differ after entry %d");
  }

  private static void requireSame(
      Map<Long, Observation> seen, NodeView node, long index, long hash, String evidence) {
    Observation first = seen.putIfAbsent(index, new Observation(node, hash));
    if (first != null && first.hash() != hash) {
      String other = first.node() + (first.node().equals(node) ? " (earlier)" : "");
      throw Invariant.STATE_MACHINE_SAFETY
          .violated(evidence.formatted(node, other, index), node, first.node())
          .about(index);
    }
  }

  void execute(NodeView node, Event.Execute execution) {
    Long first =
        executions.putIfAbsent(
            new Command(execution.session(), execution.sequence()), execution.index());
    if (first != null && first != execution.index()) {
      throw Invariant.EXACTLY_ONCE
          .violated(
              "%s executed request %d of session %d at entry %d, but entry %d had already executed it"
                  .formatted(
                      node, execution.sequence(), execution.session(), execution.index(), first),
              node)
          .about(first, execution.index());
    }
  }

  void requested(long id) {
    requests.put(id, committed.lastIndex());
  }

  void replied(long id) {
    requests.remove(id);
  }

  /// Checks a read against what any node had committed when it arrived. A read index that is too
  /// low is wrong even if the node happens to have applied more.
  void read(NodeView node, Event.Read read) {
    long required = requests.getOrDefault(read.request(), 0L);
    String basis;
    if (features.contains(Feature.APPLY) && node.applied < required) {
      basis = "after applying entry " + node.applied;
    } else if (read.index() != Event.Read.UNKNOWN_INDEX && read.index() < required) {
      basis = "with the read index " + read.index();
    } else {
      return;
    }
    waivers.raise(
        Invariant.LINEARIZABLE_READS
            .violated(
                "%s served a read %s, but entry %d was committed before the read arrived"
                    .formatted(node, basis, required),
                node)
            .about(required));
  }
}
