package dev.labrys.cluster;

import dev.labrys.history.PublicApi;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;

/// The host and port on which a server listens.
@PublicApi
public record Address(String host, int port) {
  private static final int PORT_COUNT = 1 << 16;
  private static final int CONNECT_TIMEOUT_MILLIS = 200;
  private static final int READ_TIMEOUT_MILLIS = 50;
  private static final int REACTION_TIMEOUT_MILLIS = 300;

  public Address {
    if (host.isBlank()) {
      throw new IllegalArgumentException("host must not be blank");
    }
    if (port < 1 || port >= PORT_COUNT) {
      throw new IllegalArgumentException("port must be between 1 and 65535: " + port);
    }
  }

  /// Returns whether a server accepts a connection and keeps it open. A proxy without a live
  /// upstream accepts connections but closes them immediately.
  public boolean isOpen() {
    try (Connection connection = connect()) {
      return connection.isOpen();
    }
  }

  /// Returns whether a connection is refused, or closed immediately. That is more than not being
  /// [open][#isOpen], because connections to a paused server time out once its backlog is full.
  public boolean refuses() {
    try (Connection connection = connect()) {
      return !connection.hasTimedOut && !connection.isOpen();
    }
  }

  /// Returns whether the server behind this address is running, whatever its protocol. The kernel
  /// accepts connections even for a paused process, but only a running one reacts when a client
  /// hangs up: it closes its own side, or sends something.
  public boolean reacts() {
    try (Connection connection = connect()) {
      return connection.reactsToHangUp();
    }
  }

  /// Returns a connection on which nothing is sent. It is not open if it could not be established.
  public Connection connect() {
    Connection connection = new Connection();
    try {
      connection.socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
    } catch (IOException e) {
      connection.hasTimedOut = e instanceof SocketTimeoutException;
      connection.close();
    }
    return connection;
  }

  /// An idle connection to a server. It ends with the server's process, even if another process
  /// takes over the port at once.
  public static final class Connection implements AutoCloseable {
    /// The most that is read of a server's greeting.
    private static final int MAX_GREETING_BYTES = 1 << 16;

    private final Socket socket = new Socket();
    private boolean hasTimedOut;

    private Connection() {}

    public boolean isOpen() {
      try {
        socket.setSoTimeout(READ_TIMEOUT_MILLIS);
        return socket.getInputStream().readNBytes(MAX_GREETING_BYTES).length == MAX_GREETING_BYTES;
      } catch (SocketTimeoutException e) {
        return true;
      } catch (IOException e) {
        return false;
      }
    }

    private boolean reactsToHangUp() {
      try {
        socket.shutdownOutput();
        socket.setSoTimeout(REACTION_TIMEOUT_MILLIS);
        int _ = socket.getInputStream().read();
        return true;
      } catch (SocketTimeoutException e) {
        return false;
      } catch (IOException e) {
        // A reset is a reaction, but a refused connection is none.
        return socket.isConnected();
      }
    }

    @Override
    public void close() {
      try {
        socket.close();
      } catch (IOException e) {
        // Nothing was sent, so nothing is lost.
      }
    }
  }

  /// Returns `host:port`, with an IPv6 host in brackets.
  @Override
  public String toString() {
    return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
  }
}
