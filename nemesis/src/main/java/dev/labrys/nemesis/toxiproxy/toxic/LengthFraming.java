package dev.labrys.nemesis.toxiproxy.toxic;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Length-prefixed messages. For example, `length:4:big` has a four-byte big-endian prefix.
///
/// In `length:4:big:8`, each message has eight more bytes than the prefix states. In
/// `length:4:big:-4`, the length includes the prefix. This framing can't start in the middle of a
/// stream.
///
/// @param width the size of the length field, in bytes
/// @param extra the difference between the size of the rest of the message and the value of the
///   field
record LengthFraming(int width, ByteOrder order, int extra) implements Framing {
  private static final Pattern SYNTAX =
      Pattern.compile("length:([1248]):(big|little)(?::(-?\\d{1,5}))?");

  static Optional<Framing> parse(String text) {
    Matcher matcher = SYNTAX.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    String extra = matcher.group(3);
    return Optional.of(
        new LengthFraming(
            Integer.parseInt(matcher.group(1)),
            matcher.group(2).equals("big") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN,
            extra == null ? 0 : Integer.parseInt(extra)));
  }

  @Override
  public Decoder fromStart() {
    return this::next;
  }

  private Frame next(ByteBuffer bytes) {
    if (bytes.remaining() < width) {
      return Pending.MORE;
    }
    bytes.order(order);
    int at = bytes.position();
    long length =
        switch (width) {
          case 1 -> bytes.get(at) & 0xFF;
          case 2 -> bytes.getShort(at) & 0xFFFF;
          case 4 -> bytes.getInt(at) & 0xFFFF_FFFFL;
          default -> bytes.getLong(at);
        };
    long total = width + extra + length;
    return length < 0 || total < width ? Pending.MALFORMED : new Message(total);
  }
}
