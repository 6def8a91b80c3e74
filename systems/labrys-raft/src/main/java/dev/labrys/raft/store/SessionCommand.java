package dev.labrys.raft.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;

/// A command to [Sessions].
public sealed interface SessionCommand {

  /// Opens a session. Returns [SessionResponse.Opened].
  record Open() implements SessionCommand {}

  /// Closes a session. Returns [SessionResponse.Closed], even if the session no longer exists.
  record Close(long session) implements SessionCommand {}

  /// Executes `command` once, no matter how often this request is sent.
  ///
  /// @param session the session ID
  /// @param number the sequence number of the request, starting at 1
  /// @param lowestUnanswered the lowest number that the client is still waiting for or will use
  ///   next; it never resends requests below this
  record Request(long session, long number, long lowestUnanswered, Bytes command)
      implements SessionCommand {
    public Request {
      if (lowestUnanswered < 1 || lowestUnanswered > number) {
        throw new IllegalArgumentException(
            "request %d has an invalid lowest unanswered number: %d"
                .formatted(number, lowestUnanswered));
      }
    }
  }

  /// Executes `command` without deduplication: a query, or a command that is safe to repeat.
  record Unprotected(Bytes command) implements SessionCommand {}

  /// Encodes this command for [Sessions].
  default Bytes toBytes() {
    return SessionCodec.encode(this);
  }

  /// Decodes a command.
  ///
  /// @throws WireFormatException if `bytes` is malformed
  static SessionCommand of(Bytes bytes) throws WireFormatException {
    return SessionCodec.command(bytes);
  }
}
