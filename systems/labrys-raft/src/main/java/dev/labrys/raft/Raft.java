package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.AppendRejected;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.Conflict;
import dev.labrys.raft.Message.InstallSnapshot;
import dev.labrys.raft.Message.ReadIndex;
import dev.labrys.raft.Message.ReadIndexReply;
import dev.labrys.raft.Message.RequestVote;
import dev.labrys.raft.Message.SnapshotReply;
import dev.labrys.raft.Message.VoteReply;
import dev.labrys.raft.RaftOptions.Reads;
import java.util.List;
import java.util.random.RandomGenerator;

/// A server that implements the Raft protocol.
///
/// This class handles terms (§5.1), which are common to all roles. The rest is in [Follower],
/// [PreCandidate], [Candidate] and [Leader]; their decisions are in [Rules], and their state is in
/// [Server].
public final class Raft implements Replica {
  /// The round used to reject a request from an earlier term. The sender may also be the leader of
  /// the current term, and would mistake the original round for one of this term.
  private static final long NO_ROUND = 0;

  private final Server server;
  private Role role;

  private Raft(Server server) {
    this.server = server;
    this.role = new Follower(server);
  }

  /// Creates the server `id` from the state on its disk.
  ///
  /// @param random the source of election timeouts
  public static Replica open(
      ServerId id,
      RaftOptions options,
      Rules rules,
      PersistentState stored,
      RandomGenerator random) {
    return new Raft(new Server(id, options, rules, stored, random));
  }

  @Override
  public List<Effect> step(long nowNanos, Input input) {
    server.now(nowNanos);
    handle(input);
    role.finish();
    server.applyCommitted();
    return server.outbox.drain(role.deadline());
  }

  private void handle(Input input) {
    switch (input) {
      case Input.Started _ -> start();
      case Input.TimerFired _ -> role = role.onTimer();
      case Input.Received(ServerId from, Message message) -> receive(from, message);
      case Input.Persisted(Effect.Persist write) -> role = role.onPersisted(write);
      case Input.Proposed request -> role.onProposed(request);
      case Input.ReadRequested request -> role.onRead(request);
      case Input.MembershipRequested request -> role.onMembership(request);
      case Input.TransferRequested request -> role.onTransfer(request);
      case Input.SnapshotTaken(long index, Bytes state) -> server.compact(index, state);
      case Input.Batch(List<Input> inputs) -> {
        for (Input batched : inputs) {
          handle(batched);
          // Respond to pending clients before the next input can change the state.
          server.applyCommitted();
        }
      }
    }
  }

  private void start() {
    server.restoreStored();
    server.restartElectionTimer();
    if (server.options.reads() == Reads.LEASE) {
      // A leader may hold a lease that this server acknowledged just before it restarted.
      server.extendLease();
    }
  }

  private void receive(ServerId from, Message message) {
    if (message instanceof RequestVote request) {
      onRequestVote(from, request);
      return;
    }
    if (message.term() > server.term()) {
      enterTerm(message.term(), from);
    }
    if (message.term() == server.term() || isPreVoteReply(message)) {
      role = role.onMessage(from, message);
    } else {
      rejectStale(from, message);
    }
  }

  private void onRequestVote(ServerId from, RequestVote request) {
    if (request.campaign() == Campaign.PRE_VOTE) {
      VoteRequests.preVote(role, from, request);
      return;
    }
    if (request.term() > server.term()) {
      if (VoteRequests.isDisruptive(role, request)) {
        return;
      }
      enterTerm(request.term(), from);
    }
    role = VoteRequests.vote(role, from, request);
  }

  /// Enters a later term as a follower (§5.1).
  private void enterTerm(long term, ServerId from) {
    role.resign(from);
    server.enterTerm(term);
    role = new Follower(server);
  }

  /// Returns whether `message` belongs to a pre-vote. Servers that grant a pre-vote may stay in an
  /// earlier term.
  private static boolean isPreVoteReply(Message message) {
    return message instanceof VoteReply reply && reply.campaign() == Campaign.PRE_VOTE;
  }

  /// Rejects a request from an earlier term, so that its sender learns the current one (§5.1).
  /// Stale replies are ignored.
  private void rejectStale(ServerId from, Message message) {
    long last = server.log.lastIndex();
    switch (message) {
      case AppendEntries append ->
          server.outbox.send(
              from,
              new AppendRejected(
                  server.term(),
                  NO_ROUND,
                  append.previous().index(),
                  new Conflict(0, last + 1, last)));
      case InstallSnapshot install ->
          server.outbox.send(from, new SnapshotReply(server.term(), install.last(), 0, NO_ROUND));
      case ReadIndex readIndex ->
          server.outbox.send(
              from, new ReadIndexReply(server.term(), readIndex.read(), ReadIndexReply.REFUSED));
      default -> {}
    }
  }

  @Override
  public Status status() {
    return new Status(
        server.id,
        role.name(),
        server.term(),
        server.votedFor(),
        server.leader(),
        server.commitIndex(),
        server.lastApplied(),
        server.log.last(),
        server.memberships.current());
  }

  @Override
  public LogView log() {
    return server.log;
  }
}
