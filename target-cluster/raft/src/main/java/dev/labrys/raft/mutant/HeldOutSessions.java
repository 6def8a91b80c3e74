package dev.labrys.raft.mutant;

import dev.labrys.raft.Bytes;
import dev.labrys.raft.StateMachine;
import dev.labrys.raft.store.SessionAnswer;
import dev.labrys.raft.store.SessionCommand;
import dev.labrys.raft.store.Sessions;

/// The correct sessions with one held-out mistake.
final class HeldOutSessions implements StateMachine {
  private static final Bytes OPEN = new SessionCommand.Open().toBytes();
  private static final Bytes ANSWERED =
      new SessionAnswer.Refused(SessionAnswer.Reason.ANSWERED).toBytes();

  private final Sessions sessions;
  private final Mistake mistake;
  private long opened;

  /// What the sessions get wrong.
  enum Mistake {
    LATE_COPIES,
    REUSED_NUMBERS
  }

  HeldOutSessions(StateMachine inside, Mistake mistake) {
    this.sessions = new Sessions(inside);
    this.mistake = mistake;
  }

  @Override
  public Bytes apply(long index, Bytes command) {
    if (mistake == Mistake.REUSED_NUMBERS && command.equals(OPEN)) {
      return sessions.apply(++opened, command);
    }
    Bytes answer = sessions.apply(index, command);
    return mistake == Mistake.LATE_COPIES
            && answer.equals(ANSWERED)
            && MutantSessions.parse(command) instanceof SessionCommand.Request late
        ? sessions.apply(index, new SessionCommand.Unprotected(late.command()).toBytes())
        : answer;
  }

  @Override
  public Bytes query(Bytes query) {
    return sessions.query(query);
  }

  @Override
  public Bytes snapshot() {
    return sessions.snapshot();
  }

  @Override
  public void restore(Bytes state) {
    sessions.restore(state);
  }
}
