package dev.labrys.nemesis.toxiproxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// One end of a direct or proxied connection.
public final class Peer implements TestBed.Resource {
  /// How long a connection must be idle to count as silent. Too low a value can only miss a bug.
  private static final int SILENCE_MILLIS = 300;

  private final Socket socket;

  private Peer(Socket socket) {
    this.socket = socket;
  }

  /// How a connection ends.
  public enum End {
    EOF,
    RESET
  }

  static Peer of(Socket socket) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TestBed.TIMEOUT_MILLIS);
    return new Peer(socket);
  }

  public static Peer connect(int port) throws IOException {
    return connect(new Socket(), port);
  }

  /// Returns whether a connection to `port` is reset, during or shortly after the handshake.
  public static boolean isReset(int port) throws IOException {
    try (Peer peer = connect(port)) {
      return peer.end() == End.RESET;
    } catch (SocketException _) {
      return true;
    }
  }

  /// Connects with a small receive buffer.
  public static Peer connectWithSmallBuffer(int port) throws IOException {
    Socket socket = new Socket();
    socket.setReceiveBufferSize(1 << 16);
    return connect(socket, port);
  }

  private static Peer connect(Socket socket, int port) throws IOException {
    try {
      // Set all options first: once connected, the socket may already have been reset.
      Peer peer = of(socket);
      InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
      socket.connect(new InetSocketAddress(loopback, port), TestBed.TIMEOUT_MILLIS);
      return peer;
    } catch (IOException failed) {
      socket.close();
      throw failed;
    }
  }

  public Peer send(String text) throws IOException {
    return send(text.getBytes(StandardCharsets.UTF_8));
  }

  public Peer send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
    return this;
  }

  /// Reads the next `count` bytes.
  public byte[] receive(int count) throws IOException {
    byte[] bytes = socket.getInputStream().readNBytes(count);
    if (bytes.length < count) {
      throw new AssertionError("closed after %d of %d bytes".formatted(bytes.length, count));
    }
    return bytes;
  }

  /// Reads the next `count` bytes as text.
  public String receiveText(int count) throws IOException {
    return new String(receive(count), StandardCharsets.UTF_8);
  }

  /// Sends `text` and returns the echo.
  String echo(String text) throws IOException {
    send(text);
    return receiveText(text.getBytes(StandardCharsets.UTF_8).length);
  }

  /// Returns the result of a single read.
  byte[] receiveSome() throws IOException {
    byte[] bytes = new byte[1 << 16];
    int count = socket.getInputStream().read(bytes);
    if (count < 0) {
      throw new AssertionError("closed while data was expected");
    }
    return Arrays.copyOf(bytes, count);
  }

  /// Reads until the end of the stream.
  public byte[] receiveAll() throws IOException {
    return socket.getInputStream().readAllBytes();
  }

  /// Discards the remaining data and returns how the connection ended.
  public End end() throws IOException {
    try {
      socket.getInputStream().transferTo(OutputStream.nullOutputStream());
      return End.EOF;
    } catch (SocketTimeoutException open) {
      throw new AssertionError("the connection is still open", open);
    } catch (SocketException _) {
      return End.RESET;
    }
  }

  /// Returns whether neither data nor EOF arrives for a while.
  public boolean isSilent() throws IOException {
    socket.setSoTimeout(SILENCE_MILLIS);
    try {
      socket.getInputStream().read();
      return false;
    } catch (SocketTimeoutException _) {
      return true;
    } catch (SocketException _) {
      return false;
    } finally {
      socket.setSoTimeout(TestBed.TIMEOUT_MILLIS);
    }
  }

  /// Returns whether data is available.
  boolean hasData() throws IOException {
    return socket.getInputStream().available() > 0;
  }

  /// Returns whether a send to this peer, which is not reading, is still blocked after a while.
  public boolean isBackpressured(CompletableFuture<Void> sent) throws InterruptedException {
    try {
      sent.get(SILENCE_MILLIS, TimeUnit.MILLISECONDS);
      return false;
    } catch (TimeoutException _) {
      return true;
    } catch (ExecutionException failed) {
      throw new AssertionError("send failed", failed);
    }
  }

  void echo() throws IOException {
    byte[] bytes = new byte[1 << 16];
    InputStream in = socket.getInputStream();
    socket.setSoTimeout(0);
    for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
      socket.getOutputStream().write(bytes, 0, count);
    }
    close();
  }

  /// Half-closes the connection.
  void shutdownOutput() throws IOException {
    socket.shutdownOutput();
  }

  void reset() throws IOException {
    socket.setSoLinger(true, 0);
    socket.close();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException failed) {
      throw new AssertionError("cannot close the socket", failed);
    }
  }
}
