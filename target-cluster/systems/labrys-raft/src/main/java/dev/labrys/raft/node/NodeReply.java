package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.keyvalue.wire.WireWriter;

/// The reply to a [NodeRequest].
sealed interface NodeReply {

  /// The request succeeded with the given result, which may be empty.
  record Answered(Bytes answer) implements NodeReply {}

  /// The request has not taken effect and never will.
  ///
  /// @param leader the client address of the leader; empty if unknown or irrelevant
  record Refused(String reason, String leader) implements NodeReply {}

  /// The request may have taken effect, may do so later, or never.
  record Unknown(String reason) implements NodeReply {}

  /// Writes this reply for [#read].
  default void write(WireWriter writer) {
    switch (this) {
      case Answered(Bytes answer) -> writer.octet(1).rest(answer);
      case Refused(String reason, String leader) -> writer.octet(2).text(reason).text(leader);
      case Unknown(String reason) -> writer.octet(3).text(reason);
    }
  }

  static NodeReply read(WireReader reader) throws WireFormatException {
    int position = reader.position();
    return switch (reader.octet()) {
      case 1 -> new Answered(reader.rest());
      case 2 -> new Refused(reader.text(), reader.text());
      case 3 -> new Unknown(reader.text());
      default -> throw reader.malformedAt(position, "unknown reply type");
    };
  }
}
