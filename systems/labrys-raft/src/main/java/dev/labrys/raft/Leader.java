package dev.labrys.raft;

import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Input.MembershipRequested;
import dev.labrys.raft.Input.Proposed;
import dev.labrys.raft.Input.ReadRequested;
import dev.labrys.raft.Input.TransferRequested;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.AppendRejected;
import dev.labrys.raft.Message.ReadIndex;
import dev.labrys.raft.Message.SnapshotReply;
import dev.labrys.raft.Message.TimeoutNow;
import dev.labrys.raft.RaftOptions.Reads;
import dev.labrys.raft.Response.Done;
import dev.labrys.raft.Response.RejectReason;
import dev.labrys.raft.Status.RoleName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A server that replicates its log to the others and advances the commit index (§5.3).
///
/// Heartbeats and replication use the same mechanism: a message to each peer with the entries that
/// it is missing, if any. Messages are sent at the [end][#finish] of each step.
final class Leader implements Role {
  private final Server server;
  private final Peers peers;
  private final LeaderReads reads;
  private final MembershipChange change;

  /// The last entry of this term that is durable on this server. Like any other replica, the
  /// leader's own counts only once it is persisted.
  private long selfMatchIndex;

  /// The sequence number of the last message sent.
  private long round;

  private long heartbeatDeadline;

  /// The time by which the disk must have persisted another entry, if any is waiting for it.
  private long diskDeadline = Server.NEVER;

  private boolean isHeartbeatDue = true;
  private @Nullable Transfer transfer;

  /// Whether TimeoutNow has been sent in this term. If so, leases are no longer safe, because
  /// voters grant a transfer vote even while they have a leader.
  private boolean hasSentTimeoutNow;

  private Leader(Server server) {
    this.server = server;
    this.peers = new Peers(server.id);
    this.reads = new LeaderReads(server);
    this.change = new MembershipChange(server);
    this.heartbeatDeadline = server.now() + server.options.heartbeatNanos();
  }

  /// Starts the term of a newly elected leader.
  static Role start(Server server) {
    Leader leader = new Leader(server);
    server.becomeLeader();
    leader.updatePeers();
    if (server.options.hasNoop()) {
      server.append(new Content.Noop());
    }
    return leader.onCommit();
  }

  @Override
  public Server server() {
    return server;
  }

  @Override
  public RoleName name() {
    return RoleName.LEADER;
  }

  @Override
  public long deadline() {
    return heartbeatDeadline;
  }

  @Override
  public Role onTimer() {
    if (server.now() < heartbeatDeadline) {
      return this;
    }
    if (server.options.hasCheckQuorum() && (!isQuorumActive() || server.now() >= diskDeadline)) {
      return stepDown();
    }
    heartbeatDeadline = server.now() + server.options.heartbeatNanos();
    isHeartbeatDue = true;
    advanceTransfer();
    return this;
  }

  /// Returns whether a majority has responded recently (thesis §6.2).
  private boolean isQuorumActive() {
    long lastContact =
        server.rules.replicated(
            server.memberships.current(), peers.values(server.now(), Progress::lastContactNanos));
    return lastContact + server.options.electionMinNanos() > server.now();
  }

  private Role stepDown() {
    server.applyCommitted();
    resign(ServerId.NONE);
    return new Follower(server);
  }

  @Override
  public void resign(ServerId from) {
    server.forgetLeader();
    server.restartElectionTimer();
    server.abandonWaiting();
    reads.abandon();
    change.abandon();
    if (transfer != null) {
      if (transfer.target().equals(from)) {
        server.outbox.add(new Effect.Respond(transfer.request(), new Done()));
      } else {
        server.outbox.refuse(transfer.request(), RejectReason.LEADERSHIP_LOST, ServerId.NONE);
      }
      transfer = null;
    }
  }

  // Requests

  @Override
  public void onProposed(Proposed request) {
    if (tryAdmit(request.request())) {
      Entry entry = server.append(new Content.Command(request.command()));
      server.awaitResult(entry.index(), request.request());
    }
  }

  private boolean tryAdmit(RequestId request) {
    if (transfer != null) {
      server.outbox.refuse(request, RejectReason.TRANSFERRING, server.id);
      return false;
    }
    if (server.waitingCount() >= server.options.waitingRequests()) {
      server.outbox.refuse(request, RejectReason.BUSY, server.id);
      return false;
    }
    return true;
  }

  @Override
  public void onRead(ReadRequested request) {
    switch (server.options.reads()) {
      case INDEX, LEASE -> read(new LeaderReads.Reader.Client(request));
      case LOG -> {
        if (tryAdmit(request.request())) {
          Entry entry = server.append(new Content.Noop());
          server.awaitQuery(entry.index(), request.request(), request.query());
        }
      }
      case LOCAL -> Role.super.onRead(request);
    }
  }

  private void read(LeaderReads.Reader reader) {
    if (holdsLease()) {
      reads.serve(reader, server.commitIndex());
    } else {
      reads.add(reader, round);
      confirmReads();
    }
  }

  /// Returns whether a majority has acknowledged this leader so recently that no other server can
  /// have been elected (thesis §6.4.1).
  private boolean holdsLease() {
    if (server.options.reads() != Reads.LEASE
        || hasSentTimeoutNow
        || !server.hasCommittedInCurrentTerm()) {
      return false;
    }
    long leaseStart =
        server.rules.replicated(
            server.memberships.current(), peers.values(server.now(), Progress::leaseStartNanos));
    return leaseStart + server.rules.leaseNanos(server.options) > server.now();
  }

  private void confirmReads() {
    if (reads.isEmpty()) {
      return;
    }
    reads.onConfirmed(
        server.rules.replicated(
            server.memberships.current(), peers.values(Long.MAX_VALUE, Progress::ackedRound)));
  }

  @Override
  public void onMembership(MembershipRequested request) {
    if (transfer != null) {
      server.outbox.refuse(request.request(), RejectReason.TRANSFERRING, server.id);
    } else {
      change.begin(request);
      updatePeers();
    }
  }

  private void updatePeers() {
    peers.update(server.memberships.current(), server.log.lastIndex() + 1, round + 1, server.now());
  }

  @Override
  public void onTransfer(TransferRequested request) {
    if (request.target().equals(server.id)) {
      server.outbox.add(new Effect.Respond(request.request(), new Done()));
    } else if (transfer != null) {
      server.outbox.refuse(request.request(), RejectReason.TRANSFERRING, server.id);
    } else if (!server.memberships.current().isVoter(request.target())) {
      server.outbox.refuse(request.request(), RejectReason.IMPOSSIBLE, server.id);
    } else {
      long deadline = server.now() + server.options.electionMaxNanos();
      transfer = new Transfer(request.request(), request.target(), deadline);
      advanceTransfer();
    }
  }

  /// Sends TimeoutNow to the target once it has the whole log, and resends it in case it was lost.
  private void advanceTransfer() {
    if (transfer == null) {
      return;
    }
    Progress target = peers.find(transfer.target());
    if (target == null || server.now() >= transfer.deadlineNanos()) {
      server.outbox.refuse(transfer.request(), RejectReason.TRANSFER_FAILED, server.id);
      transfer = null;
    } else if (target.matchIndex() == server.log.lastIndex()) {
      hasSentTimeoutNow = true;
      server.outbox.send(transfer.target(), new TimeoutNow(server.term()));
    }
  }

  // Replies

  @Override
  public Role onPersisted(Persist write) {
    if (!write.entries().isEmpty() && write.entries().getLast().term() == server.term()) {
      selfMatchIndex = Math.max(selfMatchIndex, write.entries().getLast().index());
      diskDeadline = Server.NEVER;
      return advanceCommit();
    }
    return this;
  }

  @Override
  public Role onMessage(ServerId from, Message message) {
    if (message instanceof ReadIndex readIndex) {
      read(new LeaderReads.Reader.Peer(from, readIndex));
      return this;
    }
    Progress peer = peers.find(from);
    return peer == null ? this : onReply(peer, message);
  }

  private Role onReply(Progress peer, Message message) {
    return switch (message) {
      case AppendAccepted reply when recordReply(peer, reply.round()) -> onAccepted(peer, reply);
      case AppendRejected reply when recordReply(peer, reply.round()) -> onRejected(peer, reply);
      case SnapshotReply reply when recordReply(peer, reply.round()) ->
          onSnapshotReply(peer, reply);
      default -> this;
    };
  }

  private boolean recordReply(Progress peer, long repliedRound) {
    if (!peer.isCurrentReply(repliedRound)) {
      return false;
    }
    peer.onReply(repliedRound, server.now());
    confirmReads();
    return true;
  }

  private Role onAccepted(Progress peer, AppendAccepted reply) {
    boolean hasAdvanced = peer.onAccepted(reply.matchIndex());
    if (hasAdvanced && transfer != null && peer.peer.equals(transfer.target())) {
      advanceTransfer();
    }
    return hasAdvanced ? advanceCommit() : this;
  }

  private Role onRejected(Progress peer, AppendRejected reply) {
    if (peer.isNewRejection(reply.previousIndex(), reply.round())) {
      long next = server.rules.nextIndex(server.log, reply.previousIndex(), reply.conflict());
      peer.onRejected(Math.clamp(next, 1, Math.max(1, reply.previousIndex())));
    }
    return this;
  }

  private Role onSnapshotReply(Progress peer, SnapshotReply reply) {
    OutgoingSnapshot snapshot = peer.snapshot();
    if (snapshot == null || !snapshot.isCurrentReply(reply)) {
      return this;
    }
    snapshot.onAcknowledged(reply.nextOffset());
    if (!snapshot.isComplete()) {
      sendChunk(peer, snapshot);
      return this;
    }
    return peer.onAccepted(snapshot.lastIndex()) ? advanceCommit() : this;
  }

  /// Commits the entries that a quorum has stored (§5.3, §5.4.2).
  private Role advanceCommit() {
    long replicated =
        server.rules.replicated(
            server.memberships.current(),
            peers.values(server.rules.ownMatchIndex(selfMatchIndex), Progress::matchIndex));
    long commit =
        server.rules.leaderCommit(server.commitIndex(), replicated, server.log, server.term());
    if (commit == server.commitIndex()) {
      return this;
    }
    server.commitTo(commit);
    return onCommit();
  }

  /// Resumes the work that was waiting for a commit or for the start of the term.
  private Role onCommit() {
    if (server.hasCommittedInCurrentTerm()) {
      reads.onCommitKnown(round);
      confirmReads();
    }
    if (change.onCommit()) {
      updatePeers();
      return advanceCommit();
    }
    boolean isRemoved = !server.isVoter() && change.isDone();
    return isRemoved ? stepDown() : this;
  }

  // Messages

  @Override
  public void finish() {
    // A leader with a stalled disk can't apply anything, but its heartbeats would prevent an
    // election.
    if (server.log.last().term() == server.term() && server.log.lastIndex() > selfMatchIndex) {
      diskDeadline = Math.min(diskDeadline, server.now() + 2 * server.options.electionMaxNanos());
    }
    long previousRound = round;
    boolean isBroadcast = isHeartbeatDue || reads.needsRound();
    for (Progress peer : peers.all()) {
      replicate(peer);
      if (isBroadcast && peer.lastRound() <= previousRound) {
        sendHeartbeat(peer);
      }
    }
    if (isBroadcast) {
      isHeartbeatDue = false;
      heartbeatDeadline = server.now() + server.options.heartbeatNanos();
      reads.onRoundSent(previousRound + 1);
    }
  }

  /// Sends the entries that `peer` is missing, up to the limit of in-flight messages.
  private void replicate(Progress peer) {
    while (peer.nextIndex() <= server.log.lastIndex() && peer.maySend(server.options.pipeline())) {
      if (peer.nextIndex() <= server.log.snapshot().index()) {
        sendChunk(peer, peer.startSnapshot(server.snapshot()));
        return;
      }
      List<Entry> entries =
          server.log.from(
              peer.nextIndex(), server.options.batchEntries(), server.options.batchBytes());
      append(peer, entries);
      peer.onEntriesSent(entries.getLast().index());
    }
  }

  /// Sends a heartbeat: either an empty AppendEntries, or the current snapshot chunk again.
  private void sendHeartbeat(Progress peer) {
    OutgoingSnapshot snapshot = peer.snapshot();
    if (snapshot != null) {
      sendChunk(peer, snapshot);
    } else if (peer.nextIndex() <= server.log.snapshot().index()) {
      sendChunk(peer, peer.startSnapshot(server.snapshot()));
    } else {
      append(peer, List.of());
    }
  }

  private void append(Progress peer, List<Entry> entries) {
    round++;
    peer.onSent(round, server.now());
    LogPosition previous = server.log.positionAt(peer.nextIndex() - 1);
    server.outbox.sendImmediately(
        peer.peer,
        new AppendEntries(server.term(), previous, entries, server.commitIndex(), round));
  }

  private void sendChunk(Progress peer, OutgoingSnapshot snapshot) {
    round++;
    peer.onSent(round, server.now());
    server.outbox.send(
        peer.peer, snapshot.chunk(server.term(), server.options.snapshotChunkBytes(), round));
  }
}
