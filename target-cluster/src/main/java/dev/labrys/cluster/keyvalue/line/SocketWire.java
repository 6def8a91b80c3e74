package dev.labrys.cluster.keyvalue.line;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.history.record.FailureReason;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/// A TCP connection to a real server.
record SocketWire(String server, Socket socket) implements Dialer.Wire {
  static final int MAX_BYTES = 16 << 20;

  static Socket connect(Address address, long deadline) throws IOException {
    // A channel's socket is interruptible on platform threads, unlike a plain socket.
    Socket socket = SocketChannel.open().socket();
    try {
      socket.connect(
          new InetSocketAddress(address.host(), address.port()), remainingMillis(deadline));
      socket.setTcpNoDelay(true);
      return socket;
    } catch (IOException _) {
      socket.close();
      throw new NotDoneException("not-connected", FailureReason.UNREACHABLE);
    }
  }

  static int remainingMillis(long deadline) throws SocketTimeoutException {
    long nanos = deadline - System.nanoTime();
    if (nanos <= 0) {
      throw new SocketTimeoutException("timed-out");
    }
    return Math.toIntExact(Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)));
  }

  @Override
  public String exchange(String request, long deadline) throws IOException {
    if (socket.getInputStream().available() > 0) {
      throw malformed("sent a line without a request");
    }
    socket.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
    return readLine(deadline);
  }

  /// Returns the exception for a protocol violation.
  private IOException malformed(String violation) {
    return new MalformedReplyException(server + " " + violation);
  }

  /// Reads one line. Any data after it is a protocol violation.
  private String readLine(long deadline) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    byte[] chunk = new byte[1 << 13];
    while (line.size() < MAX_BYTES) {
      socket.setSoTimeout(remainingMillis(deadline));
      int length;
      try {
        length = socket.getInputStream().read(chunk);
      } catch (SocketTimeoutException e) {
        throw new IOException("timed-out", e);
      }
      if (length < 0) {
        throw new EOFException("connection-lost");
      }
      if (chunk[length - 1] == '\n') {
        line.write(chunk, 0, length - 1);
        String text = line.toString(StandardCharsets.UTF_8).stripTrailing();
        if (text.indexOf('\n') >= 0) {
          throw malformed(
              "sent more than one line for a request: " + LineConnection.truncate(text));
        }
        return text;
      }
      line.write(chunk, 0, length);
    }
    throw malformed("sent a reply of more than %d bytes".formatted(MAX_BYTES));
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // The connection is being discarded anyway.
    }
  }
}
