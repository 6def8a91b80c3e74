package dev.labrys.raft.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// A naive reference implementation of sessions that remembers everything.
final class PlainSessions {
  private final SessionLimits limits;

  /// The open sessions, least recently used first.
  private final List<Long> open = new ArrayList<>();

  private final Map<Long, Long> lowest = new HashMap<>();
  private final Map<Long, Set<Long>> executed = new HashMap<>();

  private int repetitions;

  PlainSessions(SessionLimits limits) {
    this.limits = limits;
  }

  SessionResponse apply(long index, SessionCommand command) {
    return switch (command) {
      case SessionCommand.Open _ -> {
        if (open.size() == limits.sessions()) {
          open.removeFirst();
        }
        open.add(index);
        lowest.put(index, 1L);
        executed.put(index, new TreeSet<>());
        yield new SessionResponse.Opened(index);
      }
      case SessionCommand.Close(long session) -> {
        open.remove(session);
        yield new SessionResponse.Closed();
      }
      case SessionCommand.Request request -> execute(request);
      case SessionCommand.Unprotected _ -> throw new AssertionError("not drawn");
    };
  }

  private SessionResponse execute(SessionCommand.Request request) {
    long session = request.session();
    if (!open.remove(session)) {
      return new SessionResponse.Refused(SessionResponse.Reason.EXPIRED);
    }
    open.add(session);
    long from = lowest.merge(session, request.lowestUnanswered(), Math::max);
    if (request.number() < from) {
      return new SessionResponse.Refused(SessionResponse.Reason.ANSWERED);
    }
    if (request.number() - from >= limits.requestWindow()) {
      return new SessionResponse.Refused(SessionResponse.Reason.TOO_MANY);
    }
    if (!executed.getOrDefault(session, Set.of()).add(request.number())) {
      repetitions++;
    }
    return new SessionResponse.Executed(CommandCounts.times(1));
  }

  /// How many requests were executed.
  int executions() {
    return executed.values().stream().mapToInt(Set::size).sum();
  }

  /// Returns how many requests were answered from the cache.
  int repetitions() {
    return repetitions;
  }
}
