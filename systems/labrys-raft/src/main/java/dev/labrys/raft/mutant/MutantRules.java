package dev.labrys.raft.mutant;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.LogView;
import dev.labrys.raft.Message;
import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.Rules;
import dev.labrys.raft.ServerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/// Variants of [Rules] that each override one rule.
final class MutantRules {

  private MutantRules() {}

  /// Grants any number of votes per term.
  record VotesTwice() implements Rules {
    @Override
    public boolean grantsVote(
        HardState state, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
      return candidateLast.compareTo(myLast) >= 0;
    }
  }

  /// Votes for candidates whose logs are not up to date.
  record NoUpToDateCheck() implements Rules {
    @Override
    public boolean grantsVote(
        HardState state, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
      return state.votedFor().equals(ServerId.NONE) || state.votedFor().equals(candidate);
    }
  }

  /// Compares logs by length alone.
  record LongestLogWins() implements Rules {
    @Override
    public boolean grantsVote(
        HardState state, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
      boolean canVote =
          state.votedFor().equals(ServerId.NONE) || state.votedFor().equals(candidate);
      return canVote && candidateLast.index() >= myLast.index();
    }
  }

  /// Rejects a candidate with a later last term if its log is shorter.
  record RejectsShorterLog() implements Rules {
    @Override
    public boolean grantsVote(
        HardState state, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
      return RAFT.grantsVote(state, myLast, candidate, candidateLast)
          && candidateLast.index() >= myLast.index();
    }
  }

  /// Treats half of the voters as a majority.
  record ElectionWithoutMajority() implements Rules {
    @Override
    public boolean isElected(Configuration configuration, Predicate<ServerId> hasVotedForMe) {
      long votes = configuration.voters().stream().filter(hasVotedForMe).count();
      return 2 * votes >= configuration.voters().size();
    }
  }

  /// During joint consensus, wins an election with a quorum of only the new configuration.
  record NewQuorumElects() implements Rules {
    @Override
    public boolean isElected(Configuration configuration, Predicate<ServerId> hasVotedForMe) {
      return RAFT.isElected(withoutOutgoing(configuration), hasVotedForMe);
    }
  }

  /// During joint consensus, commits with a quorum of the new configuration alone.
  record NewQuorumCommits() implements Rules {
    @Override
    public long replicated(Configuration configuration, ToLongFunction<ServerId> matchIndex) {
      return RAFT.replicated(withoutOutgoing(configuration), matchIndex);
    }
  }

  private static Configuration withoutOutgoing(Configuration configuration) {
    return new Configuration(configuration.voters(), List.of(), configuration.learners());
  }

  /// Counts learners toward the commit quorum.
  record CountsLearners() implements Rules {
    @Override
    public long replicated(Configuration configuration, ToLongFunction<ServerId> matchIndex) {
      List<ServerId> all = new ArrayList<>(configuration.voters());
      all.addAll(configuration.learners());
      return RAFT.replicated(
          new Configuration(all, configuration.outgoing(), List.of()), matchIndex);
    }
  }

  /// Commits only what a majority of the others has stored.
  record OmitsSelf() implements Rules {
    @Override
    public long ownMatchIndex(long persistedIndex) {
      return 0;
    }
  }

  /// Commits with one server fewer than a majority.
  record MinorityCommits() implements Rules {
    @Override
    public long replicated(Configuration configuration, ToLongFunction<ServerId> matchIndex) {
      List<Long> indices =
          configuration.members().stream()
              .filter(configuration::isVoter)
              .map(matchIndex::applyAsLong)
              .sorted(Comparator.reverseOrder())
              .toList();
      return indices.isEmpty() ? 0 : indices.get(Math.max(0, indices.size() / 2 - 1));
    }
  }

  /// Does not check the term of the previous entry.
  record NoPrevLogTermCheck() implements Rules {
    @Override
    public boolean hasPrevious(LogView log, LogPosition previous) {
      return previous.index() <= log.last().index();
    }
  }

  /// Rewrites every entry that it receives, and so truncates entries from a later message.
  record TruncatesWithoutConflict() implements Rules {
    @Override
    public long firstToWrite(LogView log, List<Entry> entries) {
      for (Entry entry : entries) {
        if (entry.index() > log.snapshot().index()) {
          return entry.index();
        }
      }
      return RAFT.firstToWrite(log, entries);
    }
  }

  /// Never truncates its log, even on a conflict.
  record KeepsConflictingEntries() implements Rules {
    @Override
    public long firstToWrite(LogView log, List<Entry> entries) {
      return log.last().index() + 1;
    }
  }

  /// Commits entries of earlier terms by counting replicas (Figure 8).
  record CommitsOldTerms() implements Rules {
    @Override
    public long leaderCommit(long commitIndex, long replicated, LogView log, long term) {
      return Math.max(commitIndex, replicated);
    }
  }

  /// Adopts the leader's commit index without checking that the logs match up to it. The instance
  /// is stateful and serves a single server.
  static final class CommitsUnmatchedEntries implements Rules {
    private Optional<LogView> ownLog = Optional.empty();

    @Override
    public boolean hasPrevious(LogView log, LogPosition previous) {
      ownLog = Optional.of(log);
      return RAFT.hasPrevious(log, previous);
    }

    @Override
    public long followerCommit(long commitIndex, Message.AppendEntries message) {
      long last = ownLog.map(log -> log.last().index()).orElse(0L);
      return Math.max(commitIndex, Math.min(message.commitIndex(), last));
    }
  }

  /// Retains the entries after a snapshot even if they conflict with it.
  record KeepsConflictingSuffix() implements Rules {
    @Override
    public boolean keepsSuffix(LogView log, LogPosition snapshot) {
      return snapshot.index() <= log.last().index() && snapshot.index() >= log.snapshot().index();
    }
  }

  /// Discards the entries after a snapshot even if they match it.
  record DropsMatchingSuffix() implements Rules {
    @Override
    public boolean keepsSuffix(LogView log, LogPosition snapshot) {
      return false;
    }
  }

  /// As a new leader, serves reads before its commit index is up to date.
  record ReadsBeforeOwnTermCommit() implements Rules {
    @Override
    public boolean hasCommittedInCurrentTerm(LogView log, long commitIndex, long term) {
      return true;
    }
  }

  /// Uses leases that outlast the election timeout.
  record LongLease() implements Rules {
    @Override
    public long leaseNanos(RaftOptions options) {
      return 4 * options.electionMaxNanos();
    }
  }

  /// Uses a fixed election timeout.
  record FixedTimeout() implements Rules {
    @Override
    public long electionTimeoutNanos(RaftOptions options, RandomGenerator random) {
      return options.electionMinNanos();
    }
  }

  /// Installs any snapshot, even one that is older than its own state.
  record InstallsStaleSnapshots() implements Rules {
    @Override
    public boolean installsSnapshot(long commitIndex, LogPosition snapshot) {
      return true;
    }
  }

  /// Decrements the next index by one per rejection.
  record DecrementsNextIndex() implements Rules {
    @Override
    public long nextIndex(LogView log, long previousIndex, Message.Conflict conflict) {
      return previousIndex;
    }
  }

  /// Does not repeat a granted vote. This is correct; it only costs the candidate another election.
  record NeverResendsVote() implements Rules {
    @Override
    public boolean grantsVote(
        HardState state, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
      return state.votedFor().equals(ServerId.NONE) && candidateLast.compareTo(myLast) >= 0;
    }
  }

  /// Clears its vote whenever it hears from a leader, not only in a new term.
  static final class ClearsVote implements Rules {
    private long votedTerm;
    private boolean isCleared;

    @Override
    public boolean hasPrevious(LogView log, LogPosition previous) {
      isCleared = true;
      return RAFT.hasPrevious(log, previous);
    }

    @Override
    public boolean grantsVote(
        HardState state, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
      HardState effectiveState =
          isCleared && state.term() == votedTerm ? new HardState(votedTerm, ServerId.NONE) : state;
      boolean isGranted = RAFT.grantsVote(effectiveState, myLast, candidate, candidateLast);
      if (isGranted) {
        votedTerm = state.term();
        isCleared = false;
      }
      return isGranted;
    }
  }

  /// Looks up the previous entry even if it has been compacted.
  record LooksUpCompacted() implements Rules {
    @Override
    public boolean hasPrevious(LogView log, LogPosition previous) {
      return previous.index() <= log.last().index()
          && log.termAt(previous.index()) == previous.term();
    }
  }

  /// Searches for the start of a conflicting term as if the log started at index 1.
  record SearchesPastSnapshot() implements Rules {
    @Override
    public Message.Conflict conflict(LogView log, long previousIndex) {
      Message.Conflict correct = RAFT.conflict(log, previousIndex);
      long first = correct.firstIndex();
      while (first > 1 && log.termAt(first - 1) == correct.term()) {
        first--;
      }
      return new Message.Conflict(correct.term(), first, correct.lastIndex());
    }
  }

  /// During joint consensus, wins an election with a quorum of only the old configuration.
  record OldQuorumElects() implements Rules {
    @Override
    public boolean isElected(Configuration members, Predicate<ServerId> hasVotedForMe) {
      List<ServerId> oldVoters = members.isJoint() ? members.outgoing() : members.voters();
      return RAFT.isElected(new Configuration(oldVoters, List.of(), List.of()), hasVotedForMe);
    }
  }
}
