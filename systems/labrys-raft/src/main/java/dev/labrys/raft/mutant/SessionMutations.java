package dev.labrys.raft.mutant;

import dev.labrys.cluster.keyvalue.store.StateMachine;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.store.SessionCommand;
import dev.labrys.raft.store.SessionResponse;
import dev.labrys.raft.store.Sessions;

/// Planted bugs that are implemented by rewriting the commands of the correct session layer.
final class SessionMutations implements StateMachine {
  private static final Bytes OPEN = new SessionCommand.Open().toBytes();
  private static final Bytes ANSWERED =
      new SessionResponse.Refused(SessionResponse.Reason.ANSWERED).toBytes();

  private final Sessions sessions;
  private final Bug bug;
  private long openedCount;

  /// The bug to plant.
  enum Bug {
    REEXECUTES_EVICTED,
    REUSES_IDS
  }

  SessionMutations(StateMachine delegate, Bug bug) {
    this.sessions = new Sessions(delegate);
    this.bug = bug;
  }

  @Override
  public Bytes apply(long index, Bytes command) {
    if (bug == Bug.REUSES_IDS && command.equals(OPEN)) {
      return sessions.apply(++openedCount, command);
    }
    Bytes answer = sessions.apply(index, command);
    return bug == Bug.REEXECUTES_EVICTED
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
