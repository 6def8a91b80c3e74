package dev.labrys.raft.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;

/// A response from [Sessions].
public sealed interface SessionResponse {

  /// The session was opened with a unique ID.
  record Opened(long session) implements SessionResponse {}

  /// The session is closed.
  record Closed() implements SessionResponse {}

  /// The command was executed, by this attempt or an earlier one, with the given result.
  record Executed(Bytes answer) implements SessionResponse {}

  /// The command was not executed by this attempt. An earlier attempt may still have been executed.
  record Refused(Reason reason) implements SessionResponse {}

  /// The reason for a refusal.
  enum Reason {
    /// The request is malformed or unsupported.
    MALFORMED,
    /// The session is unknown or has expired.
    EXPIRED,
    /// The client has already acknowledged or abandoned the request.
    ANSWERED,
    /// Too many requests are in flight.
    TOO_MANY
  }

  /// Encodes this response in the format returned by [Sessions].
  default Bytes toBytes() {
    return SessionCodec.encode(this);
  }

  /// Decodes a response.
  ///
  /// @throws WireFormatException if `bytes` is malformed
  static SessionResponse of(Bytes bytes) throws WireFormatException {
    return SessionCodec.decodeResponse(bytes);
  }
}
