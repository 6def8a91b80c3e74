package dev.labrys.raft.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;

/// Encodes session commands and responses as one byte for type and version, followed by the fields.
final class SessionCodec {
  private static final int OPEN = 0x10;
  private static final int CLOSE = 0x11;
  private static final int REQUEST = 0x12;
  private static final int UNPROTECTED = 0x13;

  private static final int OPENED = 0x18;
  private static final int CLOSED = 0x19;
  private static final int EXECUTED = 0x1A;
  private static final int MALFORMED = 0x1C;
  private static final int EXPIRED = 0x1D;
  private static final int ANSWERED = 0x1E;
  private static final int TOO_MANY = 0x1F;

  private SessionCodec() {}

  static Bytes encode(SessionCommand command) {
    WireWriter writer = new WireWriter(32);
    switch (command) {
      case SessionCommand.Open _ -> writer.octet(OPEN);
      case SessionCommand.Close(long session) -> writer.octet(CLOSE).number(session);
      case SessionCommand.Request(long session, long number, long lowest, Bytes inner) ->
          writer.octet(REQUEST).number(session).number(number).number(number - lowest).rest(inner);
      case SessionCommand.Unprotected(Bytes inner) -> writer.octet(UNPROTECTED).rest(inner);
    }
    return writer.toBytes();
  }

  static SessionCommand command(Bytes bytes) throws WireFormatException {
    WireReader reader = new WireReader(bytes);
    SessionCommand command =
        switch (reader.octet()) {
          case OPEN -> new SessionCommand.Open();
          case CLOSE -> new SessionCommand.Close(reader.number());
          case REQUEST -> request(reader);
          case UNPROTECTED -> new SessionCommand.Unprotected(reader.rest());
          default -> throw reader.malformedAt(0, "unknown request type");
        };
    reader.end();
    return command;
  }

  private static SessionCommand request(WireReader reader) throws WireFormatException {
    long session = reader.number();
    long number = reader.numberWithin(1, Long.MAX_VALUE);
    long lowestUnanswered = number - reader.numberWithin(0, number - 1);
    return new SessionCommand.Request(session, number, lowestUnanswered, reader.rest());
  }

  static Bytes encode(SessionResponse answer) {
    WireWriter writer = new WireWriter(16);
    switch (answer) {
      case SessionResponse.Opened(long session) -> writer.octet(OPENED).number(session);
      case SessionResponse.Closed _ -> writer.octet(CLOSED);
      case SessionResponse.Executed(Bytes inner) -> writer.octet(EXECUTED).rest(inner);
      case SessionResponse.Refused(SessionResponse.Reason reason) ->
          writer.octet(
              switch (reason) {
                case MALFORMED -> MALFORMED;
                case EXPIRED -> EXPIRED;
                case ANSWERED -> ANSWERED;
                case TOO_MANY -> TOO_MANY;
              });
    }
    return writer.toBytes();
  }

  static SessionResponse decodeResponse(Bytes bytes) throws WireFormatException {
    WireReader reader = new WireReader(bytes);
    SessionResponse answer =
        switch (reader.octet()) {
          case OPENED -> new SessionResponse.Opened(reader.number());
          case CLOSED -> new SessionResponse.Closed();
          case EXECUTED -> new SessionResponse.Executed(reader.rest());
          case MALFORMED -> new SessionResponse.Refused(SessionResponse.Reason.MALFORMED);
          case EXPIRED -> new SessionResponse.Refused(SessionResponse.Reason.EXPIRED);
          case ANSWERED -> new SessionResponse.Refused(SessionResponse.Reason.ANSWERED);
          case TOO_MANY -> new SessionResponse.Refused(SessionResponse.Reason.TOO_MANY);
          default -> throw reader.malformedAt(0, "unknown response type");
        };
    reader.end();
    return answer;
  }
}
