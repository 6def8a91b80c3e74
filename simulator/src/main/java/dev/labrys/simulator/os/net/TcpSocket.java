package dev.labrys.simulator.os.net;

import dev.labrys.simulator.os.Errno;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// A TCP socket, which either listens or has a [Connection].
public final class TcpSocket extends Endpoint {
  private final Deque<Connection> backlog = new ArrayDeque<>();
  private @Nullable Connection connection;
  private boolean isListening;

  public TcpSocket(Network network) {
    super(network);
  }

  @Override
  boolean claim(int port) {
    return network.tcpPorts.putIfAbsent(port, this) == null;
  }

  public void listen() {
    isListening = true;
  }

  public boolean isListening() {
    return isListening;
  }

  /// Answers a request, and queues its connection once the handshake is complete.
  void admit(Connection incoming, Segment request) {
    incoming.onChange(() -> {
      incoming.onChange(() -> {});
      if (isClosed()) {
        incoming.abort();
      } else if ((incoming.readiness() & ERROR) == 0) {
        backlog.add(incoming);
        changed();
      }
    });
    incoming.accept(request);
  }

  /// Returns the next incoming connection, or null.
  public @Nullable TcpSocket accept() {
    Connection incoming = backlog.poll();
    if (incoming == null) {
      return null;
    }
    TcpSocket socket = new TcpSocket(network);
    socket.options.putAll(options);
    socket.local =
        local.getAddress().isAnyLocalAddress()
            ? new InetSocketAddress(Network.address(network.kernel.number()), local.getPort())
            : local;
    socket.remote = network.source(incoming.host, incoming.remotePort);
    socket.use(incoming);
    return socket;
  }

  @Override
  public void connect(InetAddress address, int port) throws IOException {
    super.connect(address, port);
    use(network.connect(network.host(address), local.getPort(), port));
  }

  private void use(Connection opened) {
    connection = opened;
    connection.onChange(this::changed);
  }

  /// Returns the connection, or null if the socket has not connected.
  public @Nullable Connection connection() {
    return connection;
  }

  @Override
  public byte @Nullable [] take(int limit) throws IOException {
    return isClosed() ? null : connected().read(limit);
  }

  @Override
  public int writable() {
    return connection == null ? 0 : connection.writable();
  }

  @Override
  public void write(byte[] data) throws IOException {
    connected().write(data);
  }

  public Connection connected() throws IOException {
    if (connection == null) {
      throw network.kernel.failure(Errno.ENOTCONN);
    }
    return connection;
  }

  @Override
  long edges() {
    return connection == null ? super.edges() : connection.edges();
  }

  @Override
  int readiness() {
    return connection != null ? connection.readiness() : backlog.isEmpty() ? 0 : IN;
  }

  @Override
  void release() {
    network.tcpPorts.remove(local.getPort(), this);
    backlog.forEach(Connection::abort);
    backlog.clear();
    if (connection != null && options.getOrDefault(LINGER, -1) == 0) {
      connection.abort();
    } else if (connection != null) {
      connection.close();
    }
  }
}
