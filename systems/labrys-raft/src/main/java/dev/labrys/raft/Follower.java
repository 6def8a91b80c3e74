package dev.labrys.raft;

import dev.labrys.raft.Input.ReadRequested;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.AppendRejected;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.InstallSnapshot;
import dev.labrys.raft.Message.ReadIndexReply;
import dev.labrys.raft.Message.SnapshotReply;
import dev.labrys.raft.Message.TimeoutNow;
import dev.labrys.raft.Status.RoleName;
import org.jspecify.annotations.Nullable;

/// A server that follows the leader of its term, or waits for one to be elected (§5.2).
final class Follower implements Role {
  private final Server server;
  private final FollowerReads reads;
  private @Nullable IncomingSnapshot incoming;

  Follower(Server server) {
    this.server = server;
    this.reads = new FollowerReads(server);
  }

  @Override
  public Server server() {
    return server;
  }

  @Override
  public RoleName name() {
    return RoleName.FOLLOWER;
  }

  @Override
  public long deadline() {
    return Math.min(server.electionDeadline(), reads.deadline());
  }

  @Override
  public Role onTimer() {
    if (server.now() < server.electionDeadline()) {
      return this;
    }
    reads.abandon();
    return PreCandidate.start(server);
  }

  @Override
  public Role onMessage(ServerId from, Message message) {
    switch (message) {
      case AppendEntries append -> onAppend(from, append);
      case InstallSnapshot install -> onSnapshotChunk(from, install);
      case ReadIndexReply reply -> reads.onReply(reply);
      case TimeoutNow _ -> {
        if (server.isVoter() && from.equals(server.leader())) {
          reads.abandon();
          return Candidate.start(server, Campaign.TRANSFER);
        }
      }
      default -> {}
    }
    return this;
  }

  /// Handles the AppendEntries RPC (§5.3, Figure 2).
  private void onAppend(ServerId from, AppendEntries append) {
    server.onLeaderContact(from);
    LogPosition previous = append.previous();
    if (!server.rules.hasPrevious(server.log, previous)) {
      server.outbox.send(
          from,
          new AppendRejected(
              server.term(),
              append.round(),
              previous.index(),
              server.rules.conflict(server.log, previous.index())));
      return;
    }
    server.accept(append);
    server.outbox.send(from, new AppendAccepted(server.term(), append.round(), append.lastIndex()));
  }

  /// Handles a snapshot chunk (§7, Figure 13). Chunks arrive in order, because the leader waits for
  /// each one to be acknowledged.
  private void onSnapshotChunk(ServerId from, InstallSnapshot install) {
    server.onLeaderContact(from);
    if (!server.rules.installsSnapshot(server.commitIndex(), install.last())) {
      incoming = null;
      replyToChunk(from, install, install.size());
      return;
    }
    if (incoming == null || !incoming.matches(install)) {
      incoming = new IncomingSnapshot(install);
    }
    incoming.add(install);
    if (incoming.isComplete()) {
      server.install(incoming.snapshot());
      incoming = null;
      replyToChunk(from, install, install.size());
    } else {
      replyToChunk(from, install, incoming.length());
    }
  }

  private void replyToChunk(ServerId from, InstallSnapshot install, int nextOffset) {
    server.outbox.send(
        from, new SnapshotReply(server.term(), install.last(), nextOffset, install.round()));
  }

  @Override
  public void onRead(ReadRequested request) {
    switch (server.options.reads()) {
      case INDEX, LEASE -> reads.requestIndex(request);
      case LOG, LOCAL -> Role.super.onRead(request);
    }
  }

  @Override
  public void finish() {
    reads.serve();
  }

  @Override
  public void resign(ServerId from) {
    reads.abandon();
  }
}
