package dev.labrys.raft.store;

import dev.labrys.cluster.keyvalue.store.StateMachine;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/// Wraps a state machine so that each command is executed exactly once, even if clients retry it
/// (thesis §6.3).
///
/// It takes a [SessionCommand] and returns a [SessionResponse]. Sessions are included in snapshots,
/// so that a server restored from one does not execute a command again. When there are too many
/// sessions, the least recently used one is evicted. Eviction is deterministic, because only
/// commands count as use.
public final class Sessions implements StateMachine {
  private static final int VERSION = 1;

  private final StateMachine delegate;
  private final SessionLimits limits;

  /// Sessions by the index of the entry that opened them, the least recently used first.
  private final Map<Long, ResponseCache> open = new LinkedHashMap<>(16, 0.75f, true);

  /// Wraps `delegate` with [SessionLimits#DEFAULTS].
  public Sessions(StateMachine delegate) {
    this(delegate, SessionLimits.DEFAULTS);
  }

  public Sessions(StateMachine delegate, SessionLimits limits) {
    this.delegate = delegate;
    this.limits = limits;
  }

  @Override
  public Bytes apply(long index, Bytes command) {
    SessionCommand decoded;
    try {
      decoded = SessionCommand.of(command);
    } catch (WireFormatException e) {
      return refused(SessionResponse.Reason.MALFORMED);
    }
    return switch (decoded) {
      case SessionCommand.Open _ -> open(index);
      case SessionCommand.Close(long session) -> close(session);
      case SessionCommand.Request request -> execute(index, request);
      case SessionCommand.Unprotected(Bytes unprotected) ->
          new SessionResponse.Executed(delegate.apply(index, unprotected)).toBytes();
    };
  }

  private Bytes open(long index) {
    if (open.size() >= limits.sessions()) {
      open.remove(open.keySet().iterator().next());
    }
    open.put(index, new ResponseCache());
    return new SessionResponse.Opened(index).toBytes();
  }

  private Bytes close(long session) {
    open.remove(session);
    return new SessionResponse.Closed().toBytes();
  }

  private Bytes execute(long index, SessionCommand.Request request) {
    ResponseCache cache = open.get(request.session());
    if (cache == null) {
      return refused(SessionResponse.Reason.EXPIRED);
    }
    cache.evictBelow(request.lowestUnanswered());
    long windowOffset = request.number() - cache.lowest();
    if (windowOffset < 0) {
      return refused(SessionResponse.Reason.ANSWERED);
    }
    if (windowOffset >= limits.requestWindow()) {
      return refused(SessionResponse.Reason.TOO_MANY);
    }
    Bytes cached = cache.find(request.number());
    if (cached.length() > 0) {
      return cached;
    }
    Bytes answer = new SessionResponse.Executed(delegate.apply(index, request.command())).toBytes();
    cache.put(request.number(), answer);
    return answer;
  }

  private static Bytes refused(SessionResponse.Reason reason) {
    return new SessionResponse.Refused(reason).toBytes();
  }

  /// Runs a query, which arrives as [SessionCommand.Unprotected].
  @Override
  public Bytes query(Bytes query) {
    try {
      return SessionCommand.of(query) instanceof SessionCommand.Unprotected(Bytes unprotected)
          ? new SessionResponse.Executed(delegate.query(unprotected)).toBytes()
          : refused(SessionResponse.Reason.MALFORMED);
    } catch (WireFormatException e) {
      return refused(SessionResponse.Reason.MALFORMED);
    }
  }

  @Override
  public Bytes snapshot() {
    Bytes state = delegate.snapshot();
    WireWriter writer = new WireWriter(64 + state.length()).octet(VERSION).number(open.size());
    open.forEach((session, cache) -> {
      writer.number(session);
      cache.write(writer);
    });
    return writer.rest(state).toBytes();
  }

  @Override
  public void restore(Bytes state) {
    if (state.length() == 0) {
      open.clear();
      delegate.restore(state);
      return;
    }
    WireReader reader = new WireReader(state);
    Map<Long, ResponseCache> restored;
    try {
      restored = sessions(reader);
    } catch (WireFormatException e) {
      throw new IllegalArgumentException("malformed session snapshot", e);
    }
    delegate.restore(reader.rest());
    open.clear();
    open.putAll(restored);
  }

  private static Map<Long, ResponseCache> sessions(WireReader reader) throws WireFormatException {
    if (reader.octet() != VERSION) {
      throw reader.malformedAt(0, "expected snapshot format version " + VERSION);
    }
    Map<Long, ResponseCache> sessions = new LinkedHashMap<>();
    int count = reader.count();
    for (int i = 0; i < count; i++) {
      sessions.put(reader.number(), ResponseCache.read(reader));
    }
    return sessions;
  }
}
