package dev.labrys.lab;

import dev.labrys.record.node.Event;
import java.util.Optional;

/// The labs' `one`: the agreement of some servers on a command.
///
/// Each attempt gives the command to the first connected server that considers itself the leader,
/// and waits up to 2 seconds until it is applied. All attempts together have 10 seconds. The caller
/// has to call [#poll] every [#POLL_MILLIS].
final class Agreement {
  static final long POLL_MILLIS = 20;
  private static final long ALL_MILLIS = 10_000;
  private static final long ATTEMPT_MILLIS = 2_000;

  private final RaftLab lab;
  private final String command;
  private final int servers;
  private final Retry retry;
  private final long startMillis;
  private int nextServer;
  private Optional<Event.Entry> entry = Optional.empty();
  private long attemptMillis;

  /// The handling of a command that was not applied in time.
  enum Retry {
    NEVER,
    ALWAYS
  }

  /// @param servers the number of servers that must apply the command
  /// @param firstServer the server to try first, counted from 0
  Agreement(RaftLab lab, String command, int servers, Retry retry, int firstServer) {
    this.lab = lab;
    this.command = command;
    this.servers = servers;
    this.retry = retry;
    this.nextServer = firstServer;
    this.startMillis = lab.nowMillis();
  }

  /// Returns the index of the command.
  long index() {
    return entry.orElseThrow().index();
  }

  /// Returns whether the agreement is reached, and otherwise starts the next attempt if it is due.
  ///
  /// @throws LabFailure after the timeout
  boolean poll() {
    long now = lab.nowMillis();
    if (entry.isPresent()) {
      if (lab.isApplied(entry.get(), servers)) {
        return true;
      } else if (now - attemptMillis < ATTEMPT_MILLIS) {
        return false;
      }
    }
    if (now - startMillis >= ALL_MILLIS || (entry.isPresent() && retry == Retry.NEVER)) {
      throw new LabFailure(
          "%d servers did not agree within %d ms; last attempt: %s"
              .formatted(servers, now - startMillis, entry));
    }
    entry = Optional.empty();
    attemptMillis = now;
    for (int i = 0; i < lab.size() && entry.isEmpty(); i++) {
      int server = lab.server(nextServer++);
      entry = lab.isConnected(server) ? lab.start(server, command) : Optional.empty();
    }
    return false;
  }
}
