package dev.labrys.raft.mutant;

import dev.labrys.cluster.keyvalue.store.StateMachine;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.raft.store.SessionCommand;
import dev.labrys.raft.store.SessionResponse;
import java.util.HashMap;
import java.util.Map;

/// A session layer that fails to execute commands exactly once.
final class MutantSessions implements StateMachine {
  private final StateMachine delegate;
  private final boolean remembers;
  private final Map<String, Bytes> responses = new HashMap<>();

  /// @param remembers whether requests are remembered until a snapshot is restored, or not at all
  MutantSessions(StateMachine delegate, boolean remembers) {
    this.delegate = delegate;
    this.remembers = remembers;
  }

  @Override
  public Bytes apply(long index, Bytes command) {
    return switch (parse(command)) {
      case SessionCommand.Open _ -> new SessionResponse.Opened(index).toBytes();
      case SessionCommand.Close _ -> new SessionResponse.Closed().toBytes();
      case SessionCommand.Unprotected(Bytes unprotected) ->
          new SessionResponse.Executed(delegate.apply(index, unprotected)).toBytes();
      case SessionCommand.Request request -> execute(index, request).toBytes();
    };
  }

  private SessionResponse execute(long index, SessionCommand.Request request) {
    String name = request.session() + "/" + request.number();
    Bytes cached = responses.get(name);
    if (cached != null && remembers) {
      return new SessionResponse.Executed(cached);
    }
    Bytes answer = delegate.apply(index, request.command());
    responses.put(name, answer);
    return new SessionResponse.Executed(answer);
  }

  static SessionCommand parse(Bytes bytes) {
    try {
      return SessionCommand.of(bytes);
    } catch (WireFormatException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @Override
  public Bytes query(Bytes query) {
    return parse(query) instanceof SessionCommand.Unprotected(Bytes unprotected)
        ? new SessionResponse.Executed(delegate.query(unprotected)).toBytes()
        : Bytes.EMPTY;
  }

  @Override
  public Bytes snapshot() {
    return delegate.snapshot();
  }

  @Override
  public void restore(Bytes state) {
    responses.clear();
    delegate.restore(state);
  }
}
