package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Message.AppendEntries;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.random.RandomGenerator;

/// The state that is common to all roles (Figure 2).
///
/// All state changes are made here; the roles decide when.
final class Server {
  /// A deadline that never expires.
  static final long NEVER = Long.MAX_VALUE;

  final ServerId id;
  final RaftOptions options;
  final Rules rules;
  final RaftLog log;
  final Memberships memberships;
  final Outbox outbox;
  private final RandomGenerator random;

  private Snapshot snapshot;
  private long commitIndex;
  private long lastApplied;
  private boolean isSnapshotPending;
  private ServerId leader = ServerId.NONE;

  /// Requests that are waiting for entries that this server appended as leader, in log order.
  private final Queue<PendingRequest> pending = new ArrayDeque<>();

  private long now;
  private long electionDeadline = NEVER;
  private long leaseEnd = Long.MIN_VALUE;

  /// A request that is waiting for the entry `index`.
  ///
  /// @param query the query to run once the entry is applied; empty if the response is the result
  ///   of the entry itself
  private record PendingRequest(long index, RequestId request, List<Bytes> query) {}

  Server(
      ServerId id,
      RaftOptions options,
      Rules rules,
      PersistentState stored,
      RandomGenerator random) {
    this.id = id;
    this.options = options;
    this.rules = rules;
    this.random = random;
    this.snapshot = stored.snapshot();
    this.log = new RaftLog(snapshot.last(), stored.entries());
    this.memberships = new Memberships(snapshot, stored.entries());
    this.outbox = new Outbox(stored.state());
    this.commitIndex = snapshot.last().index();
    this.lastApplied = commitIndex;
  }

  // Time

  void now(long nowNanos) {
    now = nowNanos;
  }

  long now() {
    return now;
  }

  /// Returns the time at which the server starts an election unless it hears from a leader first. A
  /// non-voter never starts one, unless it was a voter before a change that is not known to be
  /// committed: it may be the only server that can complete that change (thesis §4.2.2).
  long electionDeadline() {
    return memberships.mayBeVoter(id, commitIndex) ? electionDeadline : NEVER;
  }

  void restartElectionTimer() {
    electionDeadline = now + rules.electionTimeoutNanos(options, random);
  }

  // Terms and votes

  long term() {
    return outbox.state().term();
  }

  ServerId votedFor() {
    return outbox.state().votedFor();
  }

  ServerId leader() {
    return leader;
  }

  boolean isVoter() {
    return memberships.current().isVoter(id);
  }

  /// Enters a later term, whose leader is unknown.
  void enterTerm(long newTerm) {
    outbox.write(new HardState(newTerm, ServerId.NONE));
    leader = ServerId.NONE;
  }

  /// Increments the term and votes for this server (§5.2).
  void startNextTerm() {
    outbox.write(new HardState(term() + 1, id));
    leader = ServerId.NONE;
  }

  void vote(ServerId candidate) {
    outbox.write(new HardState(term(), candidate));
  }

  void forgetLeader() {
    leader = ServerId.NONE;
  }

  void becomeLeader() {
    leader = id;
  }

  /// Records a message from `sender`, the leader of this term.
  void onLeaderContact(ServerId sender) {
    leader = sender;
    restartElectionTimer();
    extendLease();
  }

  /// Extends the leader's lease: this server rejects other candidates for the minimum election
  /// timeout (thesis §4.2.3).
  void extendLease() {
    leaseEnd = now + options.electionMinNanos();
  }

  /// Returns whether this server must still reject other candidates.
  boolean isInLease() {
    return now < leaseEnd;
  }

  // The log

  /// Appends a new entry in the current term.
  Entry append(Content content) {
    Entry entry = new Entry(log.lastIndex() + 1, term(), content);
    write(List.of(entry));
    return entry;
  }

  /// Appends the leader's entries that this log is missing.
  void accept(AppendEntries message) {
    List<Entry> entries = message.entries();
    long first = rules.firstToWrite(log, entries);
    if (!entries.isEmpty() && first <= entries.getLast().index()) {
      if (first <= commitIndex) {
        throw new IllegalStateException(
            "%s: the leader of term %d tried to overwrite committed entry %d"
                .formatted(id, term(), first));
      }
      write(entries.subList((int) (first - entries.getFirst().index()), entries.size()));
    }
    commitTo(rules.followerCommit(commitIndex, message));
  }

  private void write(List<Entry> entries) {
    log.append(entries);
    memberships.append(entries);
    outbox.write(entries);
  }

  long commitIndex() {
    return commitIndex;
  }

  long lastApplied() {
    return lastApplied;
  }

  /// Returns whether this leader's commit index is up to date.
  boolean hasCommittedInCurrentTerm() {
    return rules.hasCommittedInCurrentTerm(log, commitIndex, term());
  }

  void commitTo(long index) {
    commitIndex = Math.max(commitIndex, index);
  }

  /// Applies committed entries to the state machine and responds to pending requests.
  void applyCommitted() {
    while (lastApplied < commitIndex) {
      lastApplied++;
      apply(log.at(lastApplied));
    }
    if (options.snapshotEntries() > 0
        && !isSnapshotPending
        && lastApplied - log.snapshot().index() >= options.snapshotEntries()
        && knowsConfigurationAt(lastApplied)) {
      isSnapshotPending = true;
      outbox.add(new Effect.TakeSnapshot());
    }
  }

  private void apply(Entry entry) {
    PendingRequest first = pending.peek();
    if (first == null || first.index() != entry.index()) {
      outbox.add(new Effect.Apply(entry, RequestId.NONE));
      return;
    }
    pending.remove();
    if (first.query().isEmpty()) {
      outbox.add(new Effect.Apply(entry, first.request()));
    } else {
      outbox.add(new Effect.Apply(entry, RequestId.NONE));
      outbox.add(new Effect.Query(first.request(), first.query().getFirst()));
    }
  }

  // Pending requests

  int waitingCount() {
    return pending.size();
  }

  /// Responds to `request` with the result of the entry `index` once it is applied.
  void awaitResult(long index, RequestId request) {
    pending.add(new PendingRequest(index, request, List.of()));
  }

  /// Responds to `request` with the result of `query` once the entry `index` is applied.
  void awaitQuery(long index, RequestId request, Bytes query) {
    pending.add(new PendingRequest(index, request, List.of(query)));
  }

  /// Reports to all waiting clients that the outcome of their requests is unknown.
  void abandonWaiting() {
    for (PendingRequest abandoned : pending) {
      outbox.refuse(abandoned.request(), Response.RejectReason.LEADERSHIP_LOST, leader);
    }
    pending.clear();
  }

  // Snapshots

  Snapshot snapshot() {
    return snapshot;
  }

  /// Replaces the log up to `index` with a snapshot of the state machine.
  void compact(long index, Bytes state) {
    isSnapshotPending = false;
    if (index > lastApplied) {
      throw new IllegalArgumentException(
          "%s has applied entries up to %d and cannot take a snapshot at %d"
              .formatted(id, lastApplied, index));
    }
    if (index <= log.snapshot().index() || !knowsConfigurationAt(index)) {
      return;
    }
    snapshot = new Snapshot(log.positionAt(index), memberships.asOf(index), state);
    log.compactTo(snapshot.last());
    memberships.compactTo(index);
    outbox.add(new Effect.SaveSnapshot(snapshot));
  }

  /// Returns whether the configuration at `index` is known. The initial configuration is not in any
  /// log, so a server that joined later knows none until it receives a membership entry.
  private boolean knowsConfigurationAt(long index) {
    return !memberships.asOf(index).equals(Configuration.NONE);
  }

  /// Installs the leader's snapshot, which is ahead of this server. Later entries are retained only
  /// if the log contains the snapshot's last entry (Figure 13, steps 6 to 8).
  void install(Snapshot newSnapshot) {
    snapshot = newSnapshot;
    if (rules.keepsSuffix(log, newSnapshot.last())) {
      log.compactTo(newSnapshot.last());
      memberships.compactTo(newSnapshot.last().index());
    } else {
      log.replaceBy(newSnapshot.last());
      memberships.replaceBy(newSnapshot);
    }
    commitIndex = newSnapshot.last().index();
    lastApplied = commitIndex;
    isSnapshotPending = false;
    outbox.add(new Effect.SaveSnapshot(newSnapshot));
    outbox.add(new Effect.Restore(newSnapshot));
  }

  /// Restores the newly created state machine from the stored snapshot.
  void restoreStored() {
    if (snapshot.last().index() > 0) {
      outbox.add(new Effect.Restore(snapshot));
    }
  }
}
