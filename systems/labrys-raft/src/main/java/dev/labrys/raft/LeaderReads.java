package dev.labrys.raft;

import dev.labrys.raft.Input.ReadRequested;
import dev.labrys.raft.Message.ReadIndex;
import dev.labrys.raft.Message.ReadIndexReply;
import dev.labrys.raft.Response.RejectReason;
import java.util.ArrayDeque;
import java.util.Deque;

/// Reads that wait until a majority has confirmed that this server is still the leader (thesis
/// §6.4).
final class LeaderReads {
  private static final long UNKNOWN = -1;

  private final Server server;

  /// In arrival order, so reads are confirmed from the front.
  private final Deque<PendingRead> pending = new ArrayDeque<>();

  /// The first round sent to confirm the pending reads, or 0 if there is none.
  private long confirmingRound;

  private boolean needsRound;

  /// The origin of a read.
  sealed interface Reader {

    /// A client of this server.
    record Client(ReadRequested request) implements Reader {}

    /// A follower that is serving a read for its own client.
    record Peer(ServerId peer, ReadIndex readIndex) implements Reader {}
  }

  private static final class PendingRead {
    final Reader reader;
    long index = UNKNOWN;
    long round;

    PendingRead(Reader reader) {
      this.reader = reader;
    }
  }

  LeaderReads(Server server) {
    this.server = server;
  }

  /// @param lastRound the last round sent; only replies to later rounds confirm this read
  void add(Reader reader, long lastRound) {
    if (pending.size() >= server.options.waitingRequests()) {
      reject(reader, RejectReason.BUSY);
      return;
    }
    PendingRead read = new PendingRead(reader);
    pending.add(read);
    if (server.hasCommittedInCurrentTerm()) {
      admit(read, lastRound);
    }
  }

  boolean isEmpty() {
    return pending.isEmpty();
  }

  /// Called once the leader's commit index is up to date. Admits the reads that were waiting for
  /// that.
  void onCommitKnown(long lastRound) {
    if (pending.isEmpty() || pending.getLast().index != UNKNOWN) {
      return;
    }
    for (PendingRead read : pending) {
      if (read.index == UNKNOWN) {
        admit(read, lastRound);
      }
    }
  }

  private void admit(PendingRead read, long lastRound) {
    read.index = server.commitIndex();
    read.round = lastRound + 1;
    needsRound |= confirmingRound == 0;
  }

  /// Returns whether a round of messages is needed to confirm reads.
  boolean needsRound() {
    return needsRound;
  }

  /// Records that messages were sent to all peers, starting with `firstRound`.
  void onRoundSent(long firstRound) {
    needsRound = false;
    confirmingRound = pending.isEmpty() ? 0 : firstRound;
  }

  /// Records that a majority has acknowledged all rounds up to `round`.
  void onConfirmed(long round) {
    while (!pending.isEmpty()
        && pending.getFirst().index != UNKNOWN
        && pending.getFirst().round <= round) {
      PendingRead read = pending.removeFirst();
      serve(read.reader, read.index);
    }
    if (confirmingRound != 0 && confirmingRound <= round) {
      confirmingRound = 0;
      needsRound |= !pending.isEmpty() && pending.getFirst().index != UNKNOWN;
    }
  }

  /// Serves `reader` with the read index `index`.
  void serve(Reader reader, long index) {
    switch (reader) {
      case Reader.Client(ReadRequested request) -> {
        server.applyCommitted();
        server.outbox.add(new Effect.Query(request.request(), request.query()));
      }
      case Reader.Peer(ServerId peer, ReadIndex readIndex) ->
          server.outbox.send(peer, new ReadIndexReply(server.term(), readIndex.read(), index));
    }
  }

  private void reject(Reader reader, RejectReason refusal) {
    switch (reader) {
      case Reader.Client(ReadRequested request) ->
          server.outbox.refuse(request.request(), refusal, server.leader());
      case Reader.Peer(ServerId peer, ReadIndex readIndex) ->
          server.outbox.send(
              peer, new ReadIndexReply(server.term(), readIndex.read(), ReadIndexReply.REFUSED));
    }
  }

  /// Rejects all client reads, because this server is no longer the leader. Followers' reads time
  /// out on their own.
  void abandon() {
    for (PendingRead read : pending) {
      if (read.reader instanceof Reader.Client) {
        reject(read.reader, RejectReason.NOT_LEADER);
      }
    }
    pending.clear();
  }
}
