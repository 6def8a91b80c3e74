package dev.labrys.nemesis.toxiproxy.toxic;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/// The peer protocol of the built-in Raft implementation. A frame consists of a four-byte length, a
/// four-byte checksum (both big-endian), and a payload whose first byte is the frame type.
///
/// Only Raft messages are subject to faults. Handshakes and keep-alive pings belong to the
/// connection and pass through unchanged.
final class PeerFraming implements Framing {
  private static final int HEADER = 8;

  private static final int MESSAGE = 4;
  private static final int LAST_KIND = 6;

  private static final int MAX_PAYLOAD = 1 << 30;

  @Override
  public Decoder fromStart() {
    return PeerFraming::next;
  }

  @Override
  public Optional<Decoder> midStream() {
    return Optional.of(new Resynchronizer());
  }

  private static Frame next(ByteBuffer bytes) {
    if (bytes.remaining() < Integer.BYTES) {
      return Pending.MORE;
    }
    int at = bytes.position();
    int payload = bytes.getInt(at);
    if (payload < 1 || payload > MAX_PAYLOAD) {
      return Pending.MALFORMED;
    }
    if (bytes.remaining() <= HEADER) {
      return Pending.MORE;
    }
    long length = (long) HEADER + payload;
    int kind = bytes.get(at + HEADER);
    if (kind < 1 || kind > LAST_KIND) {
      return Pending.MALFORMED;
    }
    return kind == MESSAGE ? new Message(length) : new Plain(length);
  }

  /// Finds a frame boundary in the middle of a stream by looking for a valid checksum. Bytes are
  /// forwarded immediately, and the search runs on a copy.
  private static final class Resynchronizer implements Decoder {
    private static final int WINDOW = 1 << 18;

    private final CRC32C crc = new CRC32C();

    /// The most recently forwarded bytes. Once a frame has been found, they start at a frame
    /// boundary.
    private ByteBuffer forwarded = ByteBuffer.allocate(0);

    /// The number of bytes remaining in the current frame. Valid once its length field is complete.
    private long missing;

    private Search search = Search.SEARCHING;

    private enum Search {
      SEARCHING,
      /// The start of the current frame is known.
      FOUND,
      /// The next byte starts a frame.
      DONE
    }

    @Override
    public Frame next(ByteBuffer bytes) {
      return switch (search) {
        case SEARCHING -> {
          long length = bytes.remaining();
          appendForwarded(bytes);
          findFrame();
          yield new Plain(length);
        }
        case FOUND -> {
          int known = forwarded.remaining();
          if (known < Integer.BYTES) {
            int more = Math.min(bytes.remaining(), Integer.BYTES - known);
            appendForwarded(bytes.slice(bytes.position(), more));
            skipFrames();
            yield new Plain(more);
          }
          long more = Math.min(bytes.remaining(), missing);
          missing -= more;
          search = missing == 0 ? Search.DONE : Search.FOUND;
          yield new Plain(more);
        }
        case DONE -> PeerFraming.next(bytes);
      };
    }

    private void appendForwarded(ByteBuffer bytes) {
      if (forwarded.remaining() > WINDOW) {
        forwarded.position(forwarded.limit() - WINDOW);
      }
      ByteBuffer all = ByteBuffer.allocate(forwarded.remaining() + bytes.remaining());
      forwarded = all.put(forwarded).put(bytes.duplicate()).flip();
    }

    /// Searches the forwarded bytes for a complete frame.
    private void findFrame() {
      for (int at = forwarded.position(); at + HEADER < forwarded.limit(); at++) {
        int payload = forwarded.getInt(at);
        if (payload >= 1 && payload <= forwarded.limit() - at - HEADER && isFrame(at, payload)) {
          forwarded.position(at);
          search = Search.FOUND;
          skipFrames();
          return;
        }
      }
    }

    private boolean isFrame(int at, int payload) {
      int kind = forwarded.get(at + HEADER);
      if (kind < 1 || kind > LAST_KIND) {
        return false;
      }
      crc.reset();
      crc.update(forwarded.slice(at + HEADER, payload));
      return (int) crc.getValue() == forwarded.getInt(at + Integer.BYTES);
    }

    /// Skips the frames that have been forwarded completely.
    private void skipFrames() {
      while (forwarded.remaining() >= Integer.BYTES) {
        int payload = forwarded.getInt(forwarded.position());
        if (payload < 1 || payload > MAX_PAYLOAD) {
          forwarded.position(forwarded.position() + 1);
          search = Search.SEARCHING;
          return;
        }
        missing = (long) HEADER + payload - forwarded.remaining();
        if (missing > 0) {
          return;
        }
        forwarded.position(forwarded.position() + HEADER + payload);
      }
      if (!forwarded.hasRemaining()) {
        search = Search.DONE;
      }
    }
  }
}
