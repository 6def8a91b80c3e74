package dev.labrys.raft;

import dev.labrys.raft.Message.InstallSnapshot;
import dev.labrys.raft.Message.SnapshotReply;

/// A snapshot that is being sent to another server in chunks.
final class OutgoingSnapshot {
  private final Snapshot snapshot;
  private int offset;

  /// The round in which the chunk at `offset` was first sent.
  private long firstRound;

  private int sentOffset = -1;

  OutgoingSnapshot(Snapshot snapshot) {
    this.snapshot = snapshot;
  }

  long lastIndex() {
    return snapshot.last().index();
  }

  /// Returns the message for the current chunk, to be sent as round `newRound`.
  InstallSnapshot chunk(long term, int maxBytes, long newRound) {
    if (sentOffset != offset) {
      sentOffset = offset;
      firstRound = newRound;
    }
    int size = snapshot.state().length();
    int end = offset + Math.min(maxBytes, size - offset);
    return new InstallSnapshot(
        term,
        snapshot.last(),
        snapshot.configuration(),
        offset,
        snapshot.state().slice(offset, end),
        size,
        newRound);
  }

  /// Returns whether `reply` refers to the current chunk rather than an earlier one.
  boolean isCurrentReply(SnapshotReply reply) {
    return reply.round() >= firstRound && reply.last().equals(snapshot.last());
  }

  /// Records that the peer has received everything before `nextOffset`.
  void onAcknowledged(int nextOffset) {
    offset = Math.clamp(nextOffset, 0, snapshot.state().length());
  }

  boolean isComplete() {
    return offset == snapshot.state().length();
  }
}
