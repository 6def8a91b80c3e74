package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import java.util.List;

/// A message between servers. Every message carries the sender's term, and every reply identifies
/// its request.
public sealed interface Message {

  /// Returns the term of the sender.
  long term();

  /// Requests a vote (§5.2).
  ///
  /// @param term the term of the election; for [Campaign#PRE_VOTE], the term that the sender would
  ///   start
  /// @param last the position of the sender's last entry
  record RequestVote(long term, LogPosition last, Campaign campaign) implements Message {}

  /// The reason for a vote request.
  enum Campaign {
    /// The sender checks whether it could win an election before it increments its term (thesis
    /// §9.6).
    PRE_VOTE,
    /// The sender's election timeout has expired.
    ELECTION,
    /// The leader requested the election (thesis §3.10), so voters may grant it even while they
    /// have a leader.
    TRANSFER
  }

  /// The reply to [RequestVote].
  ///
  /// @param term the voter's term after it received the request
  /// @param requestTerm the term of the request
  record VoteReply(long term, long requestTerm, Campaign campaign, boolean isGranted)
      implements Message {}

  /// Replicates entries, or acts as a heartbeat if there are none (§5.3).
  ///
  /// @param previous the position of the entry immediately before `entries`
  /// @param commitIndex the leader's commit index
  /// @param round the sequence number of this message among those sent by this leader in this term
  record AppendEntries(
      long term, LogPosition previous, List<Entry> entries, long commitIndex, long round)
      implements Message {
    public AppendEntries {
      entries = List.copyOf(entries);
    }

    /// Returns the index up to which the receiver's log matches the leader's if it accepts this
    /// message.
    public long lastIndex() {
      return previous.index() + entries.size();
    }
  }

  /// Reports that the log is durable and matches the leader's up to `matchIndex`.
  ///
  /// @param round the round of the request
  record AppendAccepted(long term, long round, long matchIndex) implements Message {}

  /// Reports that the entry at `previousIndex` is missing or differs from the leader's.
  ///
  /// @param round the round of the request, or 0 if it was from an earlier term
  /// @param conflict a hint for where the leader should retry
  record AppendRejected(long term, long round, long previousIndex, Conflict conflict)
      implements Message {}

  /// The part of a follower's log that conflicts with the leader's (the optimization at the end of
  /// §5.3).
  ///
  /// @param term the term of the follower's entry at the requested index, or 0 if its log is too
  ///   short
  /// @param firstIndex the first index of that term in its log
  /// @param lastIndex the last index of its log
  record Conflict(long term, long firstIndex, long lastIndex) {}

  /// A chunk of a snapshot (Figure 13).
  ///
  /// @param last the last entry included in the snapshot
  /// @param configuration the configuration as of that entry
  /// @param offset the byte offset of `chunk` in the snapshot's state
  /// @param size the total size of the state
  record InstallSnapshot(
      long term,
      LogPosition last,
      Configuration configuration,
      int offset,
      Bytes chunk,
      int size,
      long round)
      implements Message {}

  /// Reports how much of the snapshot up to `last` has been received.
  ///
  /// @param nextOffset the offset of the next chunk, or the total size once the snapshot is stored
  record SnapshotReply(long term, LogPosition last, int nextOffset, long round)
      implements Message {}

  /// Asks the receiver to start an election immediately (thesis §3.10).
  record TimeoutNow(long term) implements Message {}

  /// Asks the leader for the index that must be applied before a read is served (thesis §6.4).
  ///
  /// @param read the ID of the request, assigned by the sender
  record ReadIndex(long term, long read) implements Message {}

  /// The reply to [ReadIndex].
  ///
  /// @param index the commit index to wait for, or [#REFUSED] if the server cannot provide one
  record ReadIndexReply(long term, long read, long index) implements Message {
    public static final long REFUSED = -1;
  }
}
