package dev.labrys.simulator.os.net;

import java.nio.ByteBuffer;

/// A unit of TCP or UDP. A packet holds all that a host has for another at one time.
///
/// @param from the ID of the sending end of a connection. IDs are random, so that a segment never
///   reaches a later connection or process
/// @param to the ID of the receiving end; 0 if it is not known yet
/// @param number its position in the stream, if its kind is reliable
/// @param received the number of segments that the sender has received in order
/// @param consumed the number of bytes that the sender's program has read
// Segments are never compared, and never outlive the version of Labrys that has encoded them.
@SuppressWarnings({"ArrayRecordComponent", "EnumOrdinal"})
record Segment(
    Kind kind,
    long from,
    long to,
    int fromPort,
    int toPort,
    int number,
    int received,
    long consumed,
    byte[] data) {
  static final byte[] NO_DATA = {};

  /// The kind of a segment. The kinds up to `PROBE` are retransmitted until they are acknowledged.
  enum Kind {
    CONNECT,
    ACCEPT,
    DATA,
    FINISH,
    PROBE,
    ACKNOWLEDGE,
    RESET,
    DATAGRAM
  }

  Segment reset() {
    return new Segment(Kind.RESET, to, from, toPort, fromPort, 0, 0, 0, NO_DATA);
  }

  int size() {
    return 1 + 3 * Long.BYTES + 2 * Character.BYTES + 3 * Integer.BYTES + data.length;
  }

  void write(ByteBuffer out) {
    out.put((byte) kind.ordinal()).putLong(from).putLong(to);
    out.putChar((char) fromPort).putChar((char) toPort);
    out.putInt(number).putInt(received).putLong(consumed).putInt(data.length).put(data);
  }

  static Segment read(ByteBuffer in) {
    Segment segment =
        new Segment(
            Kind.values()[in.get()],
            in.getLong(),
            in.getLong(),
            in.getChar(),
            in.getChar(),
            in.getInt(),
            in.getInt(),
            in.getLong(),
            new byte[in.getInt()]);
    in.get(segment.data);
    return segment;
  }
}
