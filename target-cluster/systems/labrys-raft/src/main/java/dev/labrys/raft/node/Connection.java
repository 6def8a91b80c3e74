package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireReader;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A connection that carries frames between peers, or the lines of a client. One thread may read
/// while another writes.
///
/// A frame consists of the length of its payload and the payload's CRC-32C, four bytes each in
/// big-endian order, and the payload: kind and body. Proxies parse this format, and may drop,
/// duplicate and reorder frames.
final class Connection implements AutoCloseable {

  /// The handshake request, sent first by the side that opens the connection.
  static final int HELLO = 1;

  /// The handshake was accepted.
  static final int WELCOME = 2;

  /// The sender is closing the connection; the body is the reason.
  static final int REFUSED = 3;

  /// Carries a Raft message.
  static final int MESSAGE = 4;

  /// Checks whether the other side still responds.
  static final int PING = 5;

  /// The response to [#PING].
  static final int PONG = 6;

  private static final int MAX_BYTES = 1 << 28;

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  /// A received frame.
  record Frame(int kind, WireReader body) {}

  Connection(Socket socket) throws IOException {
    this.socket = socket;
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1 << 16));
  }

  /// Connects to a node.
  ///
  /// @throws IOException on failure or timeout
  static Connection open(HostPort address, int timeoutMillis) throws IOException {
    // Unlike a plain socket, a channel's socket is interruptible on a platform thread.
    Socket socket = SocketChannel.open().socket();
    try {
      InetSocketAddress target = address.resolve();
      if (target.isUnresolved()) {
        throw new IOException("unknown host " + address.host());
      }
      socket.connect(target, timeoutMillis);
      return new Connection(socket);
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  /// Sets the deadline for reads.
  void readUntil(long deadlineNanos) throws IOException {
    socket.setSoTimeout(millisUntil(deadlineNanos));
  }

  /// Returns the remaining time in milliseconds.
  ///
  /// @throws SocketTimeoutException if the deadline has passed
  private static int millisUntil(long deadlineNanos) throws SocketTimeoutException {
    long nanos = deadlineNanos - System.nanoTime();
    if (nanos <= 0) {
      throw new SocketTimeoutException("the deadline has passed");
    }
    // Round up, because 0 means no timeout.
    return (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
  }

  /// Waits for the next frame.
  ///
  /// @throws IOException if the connection is closed or the frame is invalid
  Frame read() throws IOException {
    int length = in.readInt();
    in.readInt();
    if (length < 1 || length > MAX_BYTES) {
      throw new IOException("invalid frame length: " + Integer.toUnsignedString(length));
    }
    byte[] payload = in.readNBytes(length);
    if (payload.length < length) {
      throw new EOFException("connection closed in the middle of a frame");
    }
    if (payload[0] == REFUSED) {
      throw new IOException(
          "refused: " + new String(payload, 1, length - 1, StandardCharsets.UTF_8));
    }
    return new Frame(payload[0], new WireReader(Bytes.copyOf(payload, 1, length)));
  }

  /// Waits for the next frame and returns its body.
  ///
  /// @throws IOException as for [#read], or if the frame is not of the given `kind`
  WireReader read(int kind) throws IOException {
    Frame frame = read();
    if (frame.kind() != kind) {
      throw new IOException("expected a frame of kind %d, got %d".formatted(kind, frame.kind()));
    }
    return frame.body();
  }

  /// Waits for the next line, and returns null if the stream ends first or the line is too long.
  @Nullable String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.length() == MAX_BYTES) {
        return null;
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  void sendLine(String line) throws IOException {
    out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    flush();
  }

  /// Writes a frame, which is sent with the next [#flush].
  void write(int kind, Bytes body) throws IOException {
    byte[] payload = new byte[1 + body.length()];
    payload[0] = (byte) kind;
    body.copyTo(payload, 1);

    out.writeInt(payload.length);
    out.writeInt(RecordFile.checksum(payload, 0, payload.length));
    out.write(payload);
  }

  /// Writes a frame and flushes it.
  void send(int kind, Bytes body) throws IOException {
    write(kind, body);
    flush();
  }

  void flush() throws IOException {
    out.flush();
  }

  /// Sends the reason for closing the connection, on a best-effort basis.
  void refuse(String reason) {
    try {
      send(REFUSED, Bytes.of(reason));
    } catch (IOException _) {
      // The client has disconnected.
    }
  }

  /// Returns the address of the other side.
  @Override
  public String toString() {
    return String.valueOf(socket.getRemoteSocketAddress());
  }

  /// Closes the connection, which unblocks any threads that are using it.
  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // The socket is closed regardless.
    }
  }
}
