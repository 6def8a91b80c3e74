package dev.labrys.raft.node;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/// A connection that carries frames between peers. One thread may read while another writes.
///
/// A frame consists of the length of its payload and the payload's CRC-32C, four bytes each in
/// big-endian order, and the payload: kind and body. Proxies parse this format, and may drop,
/// duplicate and reorder messages.
final class Connection {
  /// The first frame; the body is the number of the sender and the identity of the receiver.
  static final int HELLO = 1;

  static final int WELCOME = 2;

  /// The sender is closing the connection; the body is the reason.
  static final int REFUSED = 3;

  static final int MESSAGE = 4;
  static final int PING = 5;
  static final int PONG = 6;

  private static final int MAX_BYTES = 1 << 28;

  private final DataInputStream in;
  private final DataOutputStream out;

  // The body is never compared.
  @SuppressWarnings("ArrayRecordComponent")
  record Frame(int kind, byte[] body) {
    Frame(int kind, String text) {
      this(kind, text.getBytes(StandardCharsets.UTF_8));
    }

    String text() {
      return new String(body, StandardCharsets.UTF_8);
    }
  }

  Connection(Socket socket) throws IOException {
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1 << 16));
  }

  Frame read() throws IOException {
    int length = in.readInt();
    // TCP already detects corruption. Proxies use the checksum to find the start of a frame.
    in.readInt();
    if (length < 1 || length > MAX_BYTES) {
      throw new IOException("invalid frame length: " + Integer.toUnsignedString(length));
    }
    Frame frame = new Frame(in.readByte(), new byte[length - 1]);
    in.readFully(frame.body());
    return frame;
  }

  /// Writes a frame, which is sent with the next [#flush].
  Connection write(Frame frame) throws IOException {
    CRC32C checksum = new CRC32C();
    checksum.update(frame.kind());
    checksum.update(frame.body());
    out.writeInt(1 + frame.body().length);
    out.writeInt((int) checksum.getValue());
    out.writeByte(frame.kind());
    out.write(frame.body());
    return this;
  }

  void flush() throws IOException {
    out.flush();
  }
}
