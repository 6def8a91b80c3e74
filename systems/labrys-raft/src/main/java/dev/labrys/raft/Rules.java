package dev.labrys.raft;

import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.Conflict;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/// The decisions that Raft makes, as one small pure function per rule of the paper.
///
/// [#RAFT] is the correct implementation. Tests override a rule to plant a bug.
public interface Rules {

  /// The rules of the paper.
  Rules RAFT = new Rules() {};

  /// Returns an election timeout. It is randomized so that servers rarely become candidates at the
  /// same time (§5.2).
  default long electionTimeoutNanos(RaftOptions options, RandomGenerator random) {
    return random.nextLong(options.electionMinNanos(), options.electionMaxNanos() + 1);
  }

  /// Returns whether a server votes for `candidate`, which is in the same term. A server votes at
  /// most once per term (§5.2), and only for a log that is at least as up to date as its own
  /// (§5.4.1).
  default boolean grantsVote(
      HardState state, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
    boolean canVote = state.votedFor().equals(ServerId.NONE) || state.votedFor().equals(candidate);
    return canVote && candidateLast.compareTo(myLast) >= 0;
  }

  /// Returns whether these votes elect a leader (§5.2).
  default boolean isElected(Configuration configuration, Predicate<ServerId> hasVotedForMe) {
    return Quorum.isReached(configuration, hasVotedForMe);
  }

  /// Returns whether the log contains `previous`, so that entries may be appended after it (§5.3).
  /// Entries included in the snapshot are committed, and therefore always match.
  default boolean hasPrevious(LogView log, LogPosition previous) {
    return previous.index() <= log.last().index()
        && (previous.index() < log.snapshot().index()
            || log.termAt(previous.index()) == previous.term());
  }

  /// Returns the index of the first of `entries` that the log does not contain, or one past the
  /// last if it contains them all. Matching entries are not rewritten, because that would truncate
  /// entries from a later message (§5.3).
  default long firstToWrite(LogView log, List<Entry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      boolean isCompacted = entry.index() <= log.snapshot().index();
      if (!isCompacted
          && (entry.index() > log.last().index() || log.termAt(entry.index()) != entry.term())) {
        return entry.index();
      }
    }
    return entries.isEmpty() ? log.last().index() + 1 : entries.getLast().index() + 1;
  }

  /// Returns the hint that a follower sends with a rejection, which lets the leader skip a whole
  /// term at a time (§5.3).
  default Conflict conflict(LogView log, long previousIndex) {
    long last = log.last().index();
    if (previousIndex > last) {
      return new Conflict(0, last + 1, last);
    }
    long term = log.termAt(previousIndex);
    long first = previousIndex;
    while (first - 1 > log.snapshot().index() && log.termAt(first - 1) == term) {
      first--;
    }
    return new Conflict(term, first, last);
  }

  /// Returns the next index for a follower that rejected `previousIndex`: just after the leader's
  /// last entry of the conflicting term if it has one, and otherwise the follower's first index of
  /// that term (§5.3).
  default long nextIndex(LogView log, long previousIndex, Conflict conflict) {
    if (conflict.term() == 0) {
      return conflict.lastIndex() + 1;
    }
    long index = Math.min(previousIndex, log.last().index());
    while (index > log.snapshot().index() && log.termAt(index) > conflict.term()) {
      index--;
    }
    boolean hasTerm = index >= log.snapshot().index() && log.termAt(index) == conflict.term();
    return hasTerm ? index + 1 : conflict.firstIndex();
  }

  /// Returns the highest index stored on a quorum (§5.3).
  default long replicated(Configuration configuration, ToLongFunction<ServerId> matchIndex) {
    return Quorum.reached(configuration, matchIndex);
  }

  /// Returns the last entry of the leader's own replica that counts toward a quorum.
  default long ownMatchIndex(long persistedIndex) {
    return persistedIndex;
  }

  /// Returns the leader's commit index, given that `replicated` is stored on a quorum. Only entries
  /// of the leader's own term are committed by counting replicas; earlier entries are committed
  /// along with them. An entry from an earlier term may still be overwritten, no matter how many
  /// servers have it (§5.4.2, Figure 8).
  default long leaderCommit(long commitIndex, long replicated, LogView log, long term) {
    return replicated > commitIndex && log.termAt(replicated) == term ? replicated : commitIndex;
  }

  /// Returns the commit index of a follower that has accepted `message`: never beyond the entries
  /// that the message confirms (§5.3, Figure 2).
  default long followerCommit(long commitIndex, AppendEntries message) {
    return Math.max(commitIndex, Math.min(message.commitIndex(), message.lastIndex()));
  }

  /// Returns whether a server installs a snapshot, which it does only if the snapshot is ahead of
  /// its commit index (§7).
  default boolean installsSnapshot(long commitIndex, LogPosition snapshot) {
    return snapshot.index() > commitIndex;
  }

  /// Returns whether the entries after a snapshot are retained, which requires that the log
  /// contains the snapshot's last entry (Figure 13).
  default boolean keepsSuffix(LogView log, LogPosition snapshot) {
    return snapshot.index() <= log.last().index()
        && snapshot.index() >= log.snapshot().index()
        && log.termAt(snapshot.index()) == snapshot.term();
  }

  /// Returns whether a leader's commit index is up to date, which is the case once it has committed
  /// an entry of its own term (§8).
  default boolean hasCommittedInCurrentTerm(LogView log, long commitIndex, long term) {
    return log.termAt(commitIndex) == term;
  }

  /// Returns the duration of a lease on the leader's clock: how long after a heartbeat it can rely
  /// on a follower not to vote for another server (thesis §6.4.1).
  default long leaseNanos(RaftOptions options) {
    return options.electionMinNanos() / 1000 * options.leasePermille();
  }
}
