package dev.labrys.raft.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import java.util.TreeSet;

/// The client side of a session, which numbers requests and tracks the unanswered ones.
///
/// The client resends a request, to any server, until it gets a response. Several requests may be
/// in flight at a time.
public final class Session {
  private final long id;
  private final TreeSet<Long> unanswered = new TreeSet<>();
  private long lastNumber;

  /// Creates the client side of a newly opened session.
  public Session(SessionResponse.Opened opened) {
    id = opened.session();
  }

  /// Returns a new request to execute `command`.
  public SessionCommand.Request request(Bytes command) {
    lastNumber++;
    unanswered.add(lastNumber);
    return new SessionCommand.Request(id, lastNumber, unanswered.getFirst(), command);
  }

  /// Records that the client has received the response to `request` or has abandoned it; the
  /// request must not be sent again. Once all earlier requests are also finished, the next request
  /// lets the servers evict it. If it has not been executed by then, it never will be.
  public void finished(SessionCommand.Request request) {
    unanswered.remove(request.number());
  }

  /// Returns the command that closes the session.
  public SessionCommand.Close close() {
    return new SessionCommand.Close(id);
  }
}
