package dev.labrys.checker.run.raft;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Summary;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks how logs change, and that nodes keep what they have acknowledged.
///
/// A node may report a change of its log before the change of role or term that allows it, so those
/// checks wait for the end of the step.
final class LogInvariants {
  private final Waivers waivers;
  private final Set<Feature> features;
  private final boolean isOrdered;
  private final ElectionInvariants elections;
  private final CommittedLog committed;

  /// The first report of each entry. Every copy must have the same content and predecessor, from
  /// which Log Matching follows by induction.
  private final Map<Position, Origin> origins;

  /// The last entry of each term that has reached a second node.
  private final Map<Long, Position> lastReplicated = new HashMap<>();

  private final Map<NodeView, Obligations> obligations = new HashMap<>();

  /// The highest index that each follower has acknowledged to a leader.
  private final Map<Acknowledger, Long> matchIndexes = new HashMap<>();

  private record Acknowledger(int leader, long term, int follower) {}

  /// The first report of an entry.
  private static final class Origin {
    private final long hash;
    private final long previousTerm;
    private final NodeView creator;
    private final int start;
    private boolean isReplicated;

    private Origin(long hash, long previousTerm, NodeView creator) {
      this.hash = hash;
      this.previousTerm = previousTerm;
      this.creator = creator;
      this.start = creator.starts;
    }

    private String creatorBeside(NodeView node) {
      return creator + (creator.equals(node) ? " (earlier)" : "");
    }
  }

  /// What a node must keep, and what it did in the current step.
  private static final class Obligations {
    /// The last entry that the node acknowledged, and the term in which it did so.
    private Position acknowledged = Position.ZERO;

    private long acknowledgedInTerm;

    /// The node's log before the last restart, and the end of the stored prefix.
    private LogView logAtCrash = new LogView();

    private long storedAtCrash;

    /// The prefix of its log that the node has acknowledged in any term, or has counted for a
    /// commit as the leader.
    private long acknowledgedIndex;

    /// The committed prefix that the node must have after a restart.
    private long requiredAtRestart;

    /// The committed prefix that the node had before it removed entries in this step.
    private long committedBeforeRemoval;

    /// The first entry that the node removed in this step as a leader, and the term that it led.
    private @Nullable Position removedAsLeader;

    private long ledTerm;
    private @Nullable Position created;

    /// The last entry of the latest snapshot that the node has received.
    private Position offeredSnapshot = Position.ZERO;

    /// For each entry that the node has removed since it started, the prefix that it has kept ever
    /// since.
    private final Map<Position, Long> keptBefore = new HashMap<>();
  }

  LogInvariants(
      Set<Feature> features,
      ElectionInvariants elections,
      CommittedLog committed,
      Waivers waivers) {
    this.waivers = waivers;
    this.origins = EntryMaps.create(features);
    this.features = features;
    this.isOrdered = !features.contains(Feature.UNORDERED);
    this.elections = elections;
    this.committed = committed;
  }

  private Obligations of(NodeView node) {
    return obligations.computeIfAbsent(node, _ -> new Obligations());
  }

  void append(NodeView node, Event.Entry entry) {
    if (entry.index() > node.log.lastIndex() + 1) {
      throw Invariant.LOG_MATCHING
          .violated(
              "%s appended entry %d to a log that ends at entry %d"
                  .formatted(node, entry.index(), node.log.lastIndex()),
              node)
          .about(entry.index());
    }
    if (entry.equals(node.log.entry(entry.index())) && entry.index() == node.log.lastIndex()) {
      return;
    }
    truncate(node, entry.index());
    long previousTerm = node.log.termAt(entry.index() - 1);
    requireSameAsElsewhere(node, entry, previousTerm);
    if (entry.term() < previousTerm) {
      throw Invariant.LOG_MATCHING
          .violated(
              "%s appended entry %s after an entry of the later term %d"
                  .formatted(node, new Position(entry.index(), entry.term()), previousTerm),
              node)
          .about(entry.index(), entry.index() - 1);
    }
    node.log.append(entry);
  }

  private void requireSameAsElsewhere(NodeView node, Event.Entry entry, long previousTerm) {
    Position position = new Position(entry.index(), entry.term());
    Origin origin = origins.get(position);
    // A leader may resume its term after a restart, and reuse the indexes that only it had.
    if (origin == null
        || (!origin.isReplicated
            && origin.creator.equals(node)
            && origin.start != node.starts
            && !node.isRecovering)) {
      origins.put(position, new Origin(entry.hash(), previousTerm, node));
      if (!node.isRecovering) {
        of(node).created = position;
      }
    } else if (origin.hash != entry.hash()) {
      throw Invariant.LOG_MATCHING
          .violated(
              "entry %s has different contents on %s and %s"
                  .formatted(position, node, origin.creatorBeside(node)),
              node,
              origin.creator)
          .about(entry.index());
    } else if (origin.previousTerm != previousTerm) {
      throw Invariant.LOG_MATCHING
          .violated(
              "entry %s follows an entry of term %d on %s, but of term %d on %s"
                  .formatted(
                      position,
                      previousTerm,
                      node,
                      origin.previousTerm,
                      origin.creatorBeside(node)),
              node,
              origin.creator)
          .about(entry.index(), entry.index() - 1);
    } else if (!origin.creator.equals(node)) {
      origin.isReplicated = true;
      lastReplicated.merge(entry.term(), position, Position::max);
    }
  }

  /// Lets another leader create the entries of a term, unless they were replicated or committed.
  void releaseTerm(long term) {
    origins
        .entrySet()
        .removeIf(each ->
            each.getKey().term() == term
                && !each.getValue().isReplicated
                && !committed.contains(each.getKey()));
  }

  void truncate(NodeView node, long index) {
    if (index > node.log.lastIndex()) {
      return;
    }
    if (index <= node.log.snapshot().index()) {
      throw Invariant.LOG_MATCHING
          .violated(
              "%s rewrote its log from entry %d on, but its snapshot covers the entries up to %d"
                  .formatted(node, index, node.log.snapshot().index()),
              node)
          .about(index);
    }
    Obligations nodeObligations = of(node);
    if (node.isLeader() && nodeObligations.removedAsLeader == null) {
      nodeObligations.removedAsLeader = node.log.at(index);
      nodeObligations.ledTerm = node.state.term();
    }
    for (long removed = index; removed <= node.log.lastIndex(); removed++) {
      nodeObligations.keptBefore.putIfAbsent(node.log.at(removed), index - 1);
    }
    removing(node, index - 1);
    node.log.truncate(index);
  }

  /// Notes that only the entries up to `keptIndex` will remain.
  private void removing(NodeView node, long keptIndex) {
    Obligations nodeObligations = of(node);
    if (isSuperseded(node)) {
      if (keptIndex < nodeObligations.acknowledged.index()) {
        nodeObligations.acknowledged = node.log.at(keptIndex);
      }
    } else {
      nodeObligations.committedBeforeRemoval =
          Math.max(
              nodeObligations.committedBeforeRemoval, committed.prefixOf(node.log, Long.MAX_VALUE));
    }
    nodeObligations.acknowledgedIndex = Math.min(nodeObligations.acknowledgedIndex, keptIndex);
    node.durableIndex = Math.min(node.durableIndex, keptIndex);
    nodeObligations.keptBefore.replaceAll((_, kept) -> Math.min(kept, keptIndex));
  }

  /// Returns whether a node has received a snapshot whose last entry is not in its log. It may then
  /// discard its log before it installs the snapshot (§7): that entry was committed without it, so
  /// a majority has all earlier ones.
  private boolean isSuperseded(NodeView node) {
    Position snapshot = of(node).offeredSnapshot;
    return !node.log.covers(snapshot) && (!isOrdered || committed.contains(snapshot));
  }

  void compact(NodeView node, Position snapshot) {
    if (snapshot.index() < node.log.snapshot().index()) {
      throw Invariant.APPLY_ORDER
          .violated(
              "%s replaced its snapshot at entry %d with an older one at entry %d"
                  .formatted(node, node.log.snapshot().index(), snapshot.index()),
              node)
          .about(node.log.snapshot().index());
    }
    if (!node.log.covers(snapshot)) {
      removing(node, committed.prefixOf(node.log, snapshot.index()));
    }
    node.log.compact(snapshot);
  }

  void durable(NodeView node, Position written) {
    if (!features.contains(Feature.LOG)) {
      throw new AdapterException(
          "%s reported a durable entry without the feature 'log'".formatted(node));
    }
    // A write may complete after its entries were replaced in memory, even by a snapshot.
    long kept = of(node).keptBefore.getOrDefault(written, 0L);
    Position end =
        !node.log.covers(written) && kept > node.log.snapshot().index()
            ? node.log.at(kept)
            : written;
    Event.Entry agreed =
        end.index() < node.log.snapshot().index() ? committed.entry(end.index()) : null;
    if (node.log.covers(end) && (agreed == null || agreed.term() == end.term())) {
      node.durableIndex = Math.max(node.durableIndex, end.index());
    }
  }

  void received(NodeView node, int from, Summary message) {
    if (message.kind() == Summary.Kind.SNAPSHOT_REQUEST
        && message.index() > of(node).offeredSnapshot.index()) {
      of(node).offeredSnapshot = new Position(message.index(), message.logTerm());
    }
    if ((!isOrdered || message.term() == node.state.term())
        && message.kind() == Summary.Kind.APPEND_RESPONSE
        && message.isOk()
        && message.index() > 0) {
      matchIndexes.merge(
          new Acknowledger(node.number(), message.term(), from), message.index(), Math::max);
    }
  }

  /// Returns whether `node` is a replica of an entry. Without a global order, only what `leader`
  /// has received shows that.
  boolean isReplica(NodeView leader, NodeView node, Position entry) {
    return (isOrdered || node.equals(leader))
        ? hasStored(node, entry)
        : mayHaveAcknowledged(leader, node.number(), entry);
  }

  /// Returns whether `leader` has received an acknowledgment of an entry in its current term, or if
  /// acknowledgments have no indexes, whether it may have. One from an earlier term may refer to
  /// another log.
  boolean mayHaveAcknowledged(NodeView leader, int follower, Position entry) {
    return !hasIndexedAcknowledgments()
        || matchIndex(leader, leader.state.term(), follower) >= entry.index();
  }

  /// Returns whether any leader has received an acknowledgment that names an index.
  boolean hasIndexedAcknowledgments() {
    return !matchIndexes.isEmpty();
  }

  long matchIndex(NodeView leader, long term, int follower) {
    return matchIndexes.getOrDefault(new Acknowledger(leader.number(), term, follower), 0L);
  }

  /// Returns whether `node` has stored an entry, as far as it reports.
  private boolean hasStored(NodeView node, Position entry) {
    // A node that is still recovering has not reported its log yet.
    if (node.isRecovering) {
      Obligations nodeObligations = of(node);
      return nodeObligations.logAtCrash.covers(entry)
          && nodeObligations.storedAtCrash >= entry.index();
    }
    return node.log.covers(entry) && storedIndex(node) >= entry.index();
  }

  private long storedIndex(NodeView node) {
    return features.contains(Feature.DURABLE) ? node.durableIndex : node.log.lastIndex();
  }

  /// Notes that a commit up to `index` needed the leader's own copy, which it must therefore keep.
  void countedItself(NodeView leader, long index) {
    of(leader).acknowledgedIndex = Math.max(of(leader).acknowledgedIndex, index);
  }

  void sent(NodeView node, NodeView receiver, Summary message) {
    if (!features.contains(Feature.LOG)) {
      return;
    }
    // A former leader may still send requests, but only from the log that it had in their term.
    if (message.kind() == Summary.Kind.APPEND_REQUEST
        && message.index() > 0
        && message.logTerm() > message.term()) {
      throw Invariant.LOG_MATCHING
          .violated(
              "%s asked %s in term %d to follow entry %s, but the leader of that term can't have had an entry of a later term"
                  .formatted(
                      node,
                      receiver,
                      message.term(),
                      new Position(message.index(), message.logTerm())),
              node)
          .about(message.index());
    }
    if (message.kind() == Summary.Kind.APPEND_RESPONSE
        && message.isOk()
        && features.contains(Feature.STATE)
        && (message.term() == node.state.term() || isStillInLog(node, message))) {
      accepted(node, receiver, message);
    }
  }

  /// Returns whether a node has kept the entry that it acknowledges in an earlier term. A response
  /// may be sent after the node has moved on to another log, so only an entry of the response's
  /// term is sure to be the one that it means.
  private boolean isStillInLog(NodeView node, Summary response) {
    Position entry = new Position(response.index(), response.term());
    return response.term() < node.state.term()
        && entry.index() > node.log.snapshot().index()
        && node.log.covers(entry)
        && !of(node).keptBefore.containsKey(entry);
  }

  private void accepted(NodeView node, NodeView leader, Summary message) {
    long index = message.index();
    // A follower may acknowledge a snapshot that it has not stored yet, up to its commit index:
    // those entries are safe on other nodes.
    if (index
        > Math.max(
            storedIndex(node), Math.min(node.state.commitIndex(), node.log.snapshot().index()))) {
      waivers.raise(
          Invariant.LOG_DURABILITY
              .violated(
                  "%s acknowledged entry %d in term %d, but %s only the entries up to %d"
                      .formatted(
                          node,
                          index,
                          message.term(),
                          features.contains(Feature.DURABLE) ? "has stored" : "has",
                          storedIndex(node)),
                  node)
              .about(index));
      return;
    }
    Position entry = node.log.at(index);
    if (entry.term() != LogView.UNKNOWN && message.term() == node.state.term()) {
      acknowledged(node, leader, message, entry);
    }
    // The entries of a snapshot are committed, so no vote can endanger them.
    if (index > node.log.snapshot().index()) {
      elections.acknowledged(node, message.term(), entry);
    }
  }

  private void acknowledged(NodeView node, NodeView leader, Summary message, Position entry) {
    long index = entry.index();
    // A crash may separate a snapshot from the term in which it arrived.
    if (isOrdered && entry.term() > message.term() && index > node.log.snapshot().index()) {
      throw Invariant.LOG_MATCHING
          .violated(
              "%s acknowledged entry %s to %s in term %d, whose leader can't have had an entry of a later term"
                  .formatted(node, entry, leader, message.term()),
              node,
              leader)
          .about(index);
    }
    if (isOrdered
        && leader.isLeader()
        && leader.state.term() == message.term()
        && !leader.log.covers(entry)) {
      waivers.raise(
          Invariant.LOG_DURABILITY
              .violated(
                  "%s acknowledged entry %s to %s, the leader of term %d, which does not have that entry"
                      .formatted(node, entry, leader, message.term()),
                  node,
                  leader)
              .about(index));
    }
    Obligations nodeObligations = of(node);
    if (index == node.log.lastIndex()) {
      // Any removal was for this term's leader, even if the step ends in a later term.
      nodeObligations.committedBeforeRemoval =
          Math.min(nodeObligations.committedBeforeRemoval, committed.lastIndexBy(message.term()));
    }
    if (index > storedIndex(node)) {
      // A crash may undo what the node has confirmed from memory.
      return;
    }
    nodeObligations.acknowledgedIndex = Math.max(nodeObligations.acknowledgedIndex, index);
    if (message.term() > nodeObligations.acknowledgedInTerm
        || index > nodeObligations.acknowledged.index()) {
      nodeObligations.acknowledged = entry;
      nodeObligations.acknowledgedInTerm = message.term();
    }
  }

  void stepped(NodeView node) {
    Obligations nodeObligations = of(node);
    if (features.contains(Feature.STATE)) {
      requireLeaderRules(node, nodeObligations);
      requireKept(node, nodeObligations);
    }
    if (!mayHaveWon(node, nodeObligations.created)) {
      nodeObligations.created = null;
    }
    nodeObligations.removedAsLeader = null;
    nodeObligations.committedBeforeRemoval = 0;
  }

  /// Returns whether a candidate that has created an entry may already have won its election. A
  /// node with threads may report its first entry as a leader some steps before its role.
  private boolean mayHaveWon(NodeView node, @Nullable Position created) {
    return created != null
        && node.state.role() == Event.Role.CANDIDATE
        && node.state.term() == created.term()
        && elections.leader(created.term()) == null;
  }

  private void requireLeaderRules(NodeView node, Obligations nodeObligations) {
    Position created = nodeObligations.created;
    if (isOrdered
        && created != null
        && elections.hasHadLeader()
        && !mayHaveWon(node, created)
        && !node.equals(elections.leader(created.term()))) {
      throw Invariant.LOG_MATCHING
          .violated("%s has entry %s, which no leader created".formatted(node, created), node)
          .about(created.index());
    }
    if (nodeObligations.removedAsLeader != null
        && node.isLeader()
        && node.state.term() == nodeObligations.ledTerm) {
      throw Invariant.LEADER_APPEND_ONLY
          .violated(
              "%s, the leader of term %d, removed entry %s"
                  .formatted(node, nodeObligations.ledTerm, nodeObligations.removedAsLeader),
              node)
          .about(nodeObligations.removedAsLeader.index());
    }
    // A leader that resumes its term after a restart would reuse the index.
    Position replicated = lastReplicated.getOrDefault(node.state.term(), Position.ZERO);
    if (isOrdered && node.isLeader() && !node.log.covers(replicated)) {
      throw Invariant.LEADER_APPEND_ONLY
          .violated(
              "%s leads term %d without entry %s, which it has replicated; its log ends at entry %s"
                  .formatted(node, node.state.term(), replicated, node.log.last()),
              node)
          .about(replicated.index());
    }
  }

  private void requireKept(NodeView node, Obligations nodeObligations) {
    String verb = node.isRecovering ? "restarted without" : "removed";
    if (node.isRecovering && node.log.last().term() > node.state.term()) {
      // It stored a later leader's entries, but crashed before it stored that term.
      nodeObligations.acknowledged = Position.ZERO;
    }
    if (node.state.term() == nodeObligations.acknowledgedInTerm) {
      requireAcknowledged(node, verb + " it in the same term");
    }
    // A node in an earlier term may still accept other entries from an earlier leader.
    long required =
        node.isRecovering
            ? nodeObligations.requiredAtRestart
            : Math.min(
                nodeObligations.committedBeforeRemoval, committed.lastIndexBy(node.state.term()));
    if (required > 0 && !committed.isIn(node.log, required)) {
      waivers.raise(
          Invariant.LOG_DURABILITY
              .violated(
                  "%s had entry %d, which is committed, and %s it; its log ends at entry %s"
                      .formatted(node, required, verb, node.log.last()),
                  node)
              .about(required));
    }
    // Only the leader of a later term can replace an acknowledged entry.
    if (isOrdered && elections.lastLedTerm() <= nodeObligations.acknowledgedInTerm) {
      requireAcknowledged(node, verb + " it before any later term had a leader");
    }
    if (node.isRecovering) {
      nodeObligations.acknowledgedIndex = required;
    }
  }

  private void requireAcknowledged(NodeView node, String loss) {
    Position entry = of(node).acknowledged;
    if (!node.log.covers(entry)) {
      waivers.raise(
          Invariant.LOG_DURABILITY
              .violated(
                  "%s acknowledged entry %s in term %d, and %s; its log ends at entry %s"
                      .formatted(node, entry, of(node).acknowledgedInTerm, loss, node.log.last()),
                  node)
              .about(entry.index()));
    }
  }

  /// Notes what a node must recover, before its view is reset.
  void starting(NodeView node) {
    Obligations nodeObligations = of(node);
    nodeObligations.keptBefore.clear();
    // A node that crashed while it was recovering has not reported its whole log.
    if (!node.isRecovering) {
      nodeObligations.logAtCrash = node.log;
      nodeObligations.storedAtCrash = storedIndex(node);
      long stored = Math.max(node.durableIndex, nodeObligations.acknowledgedIndex);
      // Events that are missing may have replaced any entry that the node did not know to be
      // committed.
      nodeObligations.requiredAtRestart =
          committed.prefixOf(
              node.log,
              isOrdered ? stored : Math.min(stored, Math.max(0, node.state.commitIndex())));
    }
    nodeObligations.created = null;
    nodeObligations.removedAsLeader = null;
    nodeObligations.committedBeforeRemoval = 0;
  }
}
