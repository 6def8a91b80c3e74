package dev.labrys.nemesis.proxy;

import dev.labrys.cluster.config.InvalidInputException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How a stream of bytes is divided into frames.
sealed interface Framing {
  Pattern LENGTH = Pattern.compile("length:([1248]):(big|little)(?::(-?\\d{1,5}))?");

  /// Returns the framing that a system file names.
  ///
  /// @throws InvalidInputException if there is none
  static Framing named(String name) {
    Matcher length = LENGTH.matcher(name);
    if (length.matches()) {
      return new LengthPrefix(
          Integer.parseInt(length.group(1)),
          length.group(2).equals("big") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN,
          length.group(3) == null ? 0 : Integer.parseInt(length.group(3)));
    }
    return switch (name) {
      case "lines" -> new Lines();
      case "labrys" -> new LabrysRaft();
      default ->
          throw new InvalidInputException(
              "unknown framing '%s'; expected lines, labrys, or a prefix such as length:4:big"
                  .formatted(name));
    };
  }

  /// Each line is a message.
  record Lines() implements Framing {}

  /// A framing in which each frame begins with a header of a fixed size.
  sealed interface WithHeader extends Framing {
    int headerBytes();

    /// Returns the length of the frame after its header; negative if the header is malformed.
    long bodyBytes(ByteBuffer header);

    /// Returns whether faults apply to the frame, unlike to a handshake.
    default boolean isMessage(ByteBuffer header) {
      return true;
    }
  }

  /// Each message begins with its length.
  ///
  /// @param extra what must be added to that number to get the length of the rest
  record LengthPrefix(int headerBytes, ByteOrder order, int extra) implements WithHeader {
    @Override
    public long bodyBytes(ByteBuffer header) {
      header.order(order);
      long length =
          switch (headerBytes) {
            case 1 -> Byte.toUnsignedLong(header.get(0));
            case 2 -> Short.toUnsignedLong(header.getShort(0));
            case 4 -> Integer.toUnsignedLong(header.getInt(0));
            default -> header.getLong(0);
          };
      return length < 0 ? length : length + extra;
    }
  }

  /// The peer protocol of labrys-raft: a length and a checksum of four bytes each, and a payload
  /// whose first byte is its type. Handshakes and pings are not messages.
  record LabrysRaft() implements WithHeader {
    private static final int TYPE_OFFSET = 8;
    private static final int MESSAGE_TYPE = 4;

    @Override
    public int headerBytes() {
      return TYPE_OFFSET + 1;
    }

    @Override
    public long bodyBytes(ByteBuffer header) {
      return header.getInt(0) - 1L;
    }

    @Override
    public boolean isMessage(ByteBuffer header) {
      return header.get(TYPE_OFFSET) == MESSAGE_TYPE;
    }
  }
}
