package dev.labrys.raft;

import java.util.List;

/// A message between servers. Each one has the term of its sender, and each reply enough to
/// identify the request.
public sealed interface Message {

  /// Returns the term of the sender.
  long term();

  /// Returns whether this is a reply to another message.
  default boolean isReply() {
    return switch (this) {
      case VoteReply _, AppendAccepted _, AppendRejected _, SnapshotReply _, ReadIndexReply _ ->
          true;
      case RequestVote _, AppendEntries _, InstallSnapshot _, TimeoutNow _, ReadIndex _ -> false;
    };
  }

  /// Asks for a vote (§5.2).
  ///
  /// @param term the term of the election, which for [Campaign#PRE_VOTE] no server has entered yet
  /// @param last the end of the sender's log
  record RequestVote(long term, LogPosition last, Campaign campaign) implements Message {}

  /// The reason for a request for votes.
  enum Campaign {
    /// The sender checks whether it could win an election before it disturbs the others (thesis
    /// §9.6).
    PRE_VOTE,
    /// The sender has not heard from a leader for too long.
    ELECTION,
    /// The leader requested the election (thesis §3.10), so voters need not have missed it.
    TRANSFER
  }

  /// Answers [RequestVote].
  ///
  /// @param term the term of the voter after it received the request
  /// @param asked the term of the request
  record VoteReply(long term, long asked, Campaign campaign, boolean isGranted)
      implements Message {}

  /// Replicates entries; without entries, a heartbeat (§5.3).
  ///
  /// @param previous the position that the log must have before the first of `entries`
  /// @param commitIndex the commit index of the leader
  /// @param round the number of this message among those sent by this leader in this term
  record AppendEntries(
      long term, LogPosition previous, List<Entry> entries, long commitIndex, long round)
      implements Message {
    public AppendEntries {
      entries = List.copyOf(entries);
    }

    /// Returns the index of the last entry that a server certainly has once it has accepted this
    /// message.
    public long lastIndex() {
      return previous.index() + entries.size();
    }
  }

  /// Reports that the log is stored and equals the leader's up to `matchIndex`.
  ///
  /// @param round the number of the request
  record AppendAccepted(long term, long round, long matchIndex) implements Message {}

  /// Reports that the entry at `previousIndex` is missing or differs from the leader's.
  ///
  /// @param round the number of the request; 0 if that was of an earlier term
  /// @param conflict where the leader may continue
  record AppendRejected(long term, long round, long previousIndex, Conflict conflict)
      implements Message {}

  /// The part of a follower's log that conflicts with the leader's (§5.3, last paragraph but one).
  ///
  /// @param term the term of the follower's entry at the requested index, 0 if its log ends before
  /// @param firstIndex the first index of that term in its log
  /// @param lastIndex the last index of its log
  record Conflict(long term, long firstIndex, long lastIndex) {}

  /// A piece of a snapshot (Figure 13).
  ///
  /// @param last the last entry that the snapshot replaces
  /// @param configuration the cluster as of that entry
  /// @param offset the position of `chunk` in the snapshot's state
  /// @param size the size of the whole state
  record InstallSnapshot(
      long term,
      LogPosition last,
      Configuration configuration,
      int offset,
      Bytes chunk,
      int size,
      long round)
      implements Message {}

  /// Reports how much of the snapshot up to `last` has arrived.
  ///
  /// @param nextOffset the start of the next piece; the size once everything is stored
  record SnapshotReply(long term, LogPosition last, int nextOffset, long round)
      implements Message {}

  /// Asks the receiver to stand for election at once (thesis §3.10).
  record TimeoutNow(long term) implements Message {}

  /// Asks the leader which index a state machine must reach for a new read (thesis §6.4).
  ///
  /// @param read the number of the question, assigned by the sender
  record ReadIndex(long term, long read) implements Message {}

  /// Answers [ReadIndex].
  ///
  /// @param index the commit index to wait for; [#REFUSED] if the receiver doesn't know it
  record ReadIndexReply(long term, long read, long index) implements Message {
    public static final long REFUSED = -1;
  }
}
