package dev.labrys.nemesis.toxiproxy.toxic;

import java.nio.ByteBuffer;
import java.util.Optional;

/// Splits a byte stream into messages.
interface Framing {
  /// The names of all framings, for error messages.
  String NAMES = "labrys, lines, length:4:big";

  /// Returns the framing with the given name.
  static Optional<Framing> named(String text) {
    return switch (text) {
      case "labrys" -> Optional.of(new PeerFraming());
      case "lines" -> Optional.of(new LineFraming());
      default -> LengthFraming.parse(text);
    };
  }

  /// Returns a decoder that starts at the beginning of a stream.
  Decoder fromStart();

  /// Returns a decoder that starts in the middle of a stream and passes bytes through until it
  /// finds a message boundary. Returns empty if this framing can't find one; the whole stream then
  /// passes through.
  default Optional<Decoder> midStream() {
    return Optional.empty();
  }

  /// Finds the frames in one direction of a connection.
  interface Decoder {

    /// Returns the next frame of the stream.
    ///
    /// @param bytes all bytes since the end of the previous frame; never empty. After
    ///   [Pending#MORE], the next call receives the same bytes followed by new ones. The buffer is
    ///   read-only, but its position may be changed.
    Frame next(ByteBuffer bytes);
  }

  /// The result of decoding the next frame.
  sealed interface Frame {}

  /// A message, to which faults can be applied.
  ///
  /// @param length the length in bytes, which may exceed the bytes received so far
  record Message(long length) implements Frame {
    public Message {
      require(length);
    }
  }

  /// Bytes that are not a message, such as a handshake, and pass through unchanged.
  ///
  /// @param length the length in bytes, which may exceed the bytes received so far
  record Plain(long length) implements Frame {
    public Plain {
      require(length);
    }
  }

  /// No frame could be decoded.
  enum Pending implements Frame {
    /// More bytes are needed.
    MORE,
    /// The bytes do not match this framing, so the rest of the stream passes through unchanged.
    MALFORMED
  }

  private static void require(long length) {
    if (length <= 0) {
      throw new IllegalArgumentException("length must be positive: " + length);
    }
  }
}
