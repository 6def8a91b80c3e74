package dev.labrys.raft.mutant;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.HardState;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.LogView;
import dev.labrys.raft.Message;
import dev.labrys.raft.Rules;
import dev.labrys.raft.ServerId;
import java.util.List;
import java.util.function.Predicate;

/// The faulty rules of the held-out mutants.
final class HeldOutRules {

  private HeldOutRules() {}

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
