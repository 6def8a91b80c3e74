package dev.labrys.raft;

import dev.labrys.raft.Input.ReadRequested;
import dev.labrys.raft.Message.ReadIndex;
import dev.labrys.raft.Message.ReadIndexReply;
import dev.labrys.raft.Response.RejectReason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/// Reads that a follower serves from its own state machine, once it has applied the read index
/// returned by the leader (thesis §6.4).
final class FollowerReads {
  private static final long UNKNOWN = -1;

  private final Server server;
  private final Deque<PendingRead> pending = new ArrayDeque<>();

  /// The ID of the last ReadIndex request. IDs start at the current time, so that a reply to a
  /// request from before a restart is not mistaken for a new one.
  private long lastRequestId;

  private static final class PendingRead {
    final long number;
    final long deadlineNanos;
    final ReadRequested request;
    long index = UNKNOWN;

    PendingRead(long number, long deadlineNanos, ReadRequested request) {
      this.number = number;
      this.deadlineNanos = deadlineNanos;
      this.request = request;
    }
  }

  FollowerReads(Server server) {
    this.server = server;
  }

  /// Requests a read index for `request` from the leader.
  void requestIndex(ReadRequested request) {
    if (server.leader().equals(ServerId.NONE)) {
      server.outbox.refuse(request.request(), RejectReason.NOT_LEADER, ServerId.NONE);
      return;
    }
    if (pending.size() >= server.options.waitingRequests()) {
      server.outbox.refuse(request.request(), RejectReason.BUSY, server.leader());
      return;
    }
    lastRequestId = Math.max(lastRequestId + 1, server.now());
    pending.add(
        new PendingRead(lastRequestId, server.now() + server.options.electionMaxNanos(), request));
    server.outbox.send(server.leader(), new ReadIndex(server.term(), lastRequestId));
  }

  /// Returns the time at which the oldest read times out.
  long deadline() {
    return pending.isEmpty() ? Server.NEVER : pending.getFirst().deadlineNanos;
  }

  void onReply(ReadIndexReply reply) {
    for (Iterator<PendingRead> iterator = pending.iterator(); iterator.hasNext(); ) {
      PendingRead read = iterator.next();
      if (read.number == reply.read()) {
        if (reply.index() == ReadIndexReply.REFUSED) {
          iterator.remove();
          server.outbox.refuse(read.request.request(), RejectReason.NOT_READY, server.leader());
        } else {
          read.index = reply.index();
        }
        return;
      }
    }
  }

  /// Serves the reads whose index has been applied, and rejects those that have timed out.
  void serve() {
    if (pending.isEmpty()) {
      return;
    }
    server.applyCommitted();
    for (Iterator<PendingRead> iterator = pending.iterator(); iterator.hasNext(); ) {
      PendingRead read = iterator.next();
      if (read.index != UNKNOWN && read.index <= server.lastApplied()) {
        iterator.remove();
        server.outbox.add(new Effect.Query(read.request.request(), read.request.query()));
      } else if (server.now() >= read.deadlineNanos) {
        iterator.remove();
        server.outbox.refuse(read.request.request(), RejectReason.NOT_READY, server.leader());
      }
    }
  }

  /// Rejects all pending reads, because the leader has changed.
  void abandon() {
    for (PendingRead read : pending) {
      server.outbox.refuse(read.request.request(), RejectReason.NOT_LEADER, ServerId.NONE);
    }
    pending.clear();
  }
}
