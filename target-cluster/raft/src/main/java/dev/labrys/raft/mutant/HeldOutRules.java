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

/// Wrong rules of the held-out mutants.
final class HeldOutRules {

  private HeldOutRules() {}

  /// Clears the vote that it gave whenever it hears a leader, not only in a new term.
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
        HardState mine, LogPosition myLast, ServerId candidate, LogPosition candidateLast) {
      HardState known =
          isCleared && mine.term() == votedTerm ? new HardState(votedTerm, ServerId.NOBODY) : mine;
      boolean isGranted = RAFT.grantsVote(known, myLast, candidate, candidateLast);
      if (isGranted) {
        votedTerm = mine.term();
        isCleared = false;
      }
      return isGranted;
    }
  }

  /// Looks up the previous entry even if a snapshot has replaced it.
  record LooksUpCompacted() implements Rules {
    @Override
    public boolean hasPrevious(LogView log, LogPosition previous) {
      return previous.index() <= log.last().index()
          && log.termAt(previous.index()) == previous.term();
    }
  }

  /// Searches for the start of a conflicting term as if the log began at 1.
  record SearchesPastSnapshot() implements Rules {
    @Override
    public Message.Conflict conflict(LogView log, long previousIndex) {
      Message.Conflict right = RAFT.conflict(log, previousIndex);
      long first = right.firstIndex();
      while (first > 1 && log.termAt(first - 1) == right.term()) {
        first--;
      }
      return new Message.Conflict(right.term(), first, right.lastIndex());
    }
  }

  /// Is elected by the old cluster alone while both must agree.
  record OldClusterElects() implements Rules {
    @Override
    public boolean isElected(Configuration members, Predicate<ServerId> hasVotedForMe) {
      List<ServerId> old = members.isJoint() ? members.outgoing() : members.voters();
      return RAFT.isElected(new Configuration(old, List.of(), List.of()), hasVotedForMe);
    }
  }
}
