package jdk.internal.sim.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import jdk.internal.sim.Memory;

/// A TCP socket, which either listens or has a [Connection].
public final class TcpSocket extends Endpoint {
  private final Deque<Connection> backlog = new ArrayDeque<>();
  private Connection connection;
  private boolean isListening;
  private boolean isBlocking = true;

  public TcpSocket() {}

  @Override
  boolean claim(int port) {
    return network.tcpPorts.putIfAbsent(port, this) == null;
  }

  public void listen() {
    isListening = true;
  }

  boolean isListening() {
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

  public void setBlocking(boolean isBlocking) {
    this.isBlocking = isBlocking;
  }

  /// Returns the next incoming connection, or null.
  public TcpSocket accept() {
    Connection incoming = backlog.poll();
    if (incoming == null) {
      return null;
    }
    TcpSocket socket = new TcpSocket();
    socket.options.putAll(options);
    socket.local =
        local.getAddress().isAnyLocalAddress()
            ? new InetSocketAddress(Network.address(network.machine.host), local.getPort())
            : local;
    socket.remote = network.source(incoming.host, incoming.remotePort);
    socket.use(incoming);
    return socket;
  }

  @Override
  public void connect(InetAddress address, int port) throws IOException {
    super.connect(address, port);
    use(network.open(network.host(address), local.getPort(), port).connect());
  }

  private void use(Connection opened) {
    connection = opened;
    connection.onChange(this::changed);
  }

  /// Returns null if the socket has not connected.
  public Connection connection() {
    return connection;
  }

  @Override
  public int read(long address, int length) throws IOException {
    byte[] data = isClosed() ? null : connection.read(length);
    if (data == null) {
      return END_OF_FILE;
    }
    Memory.write(address, data, 0, data.length);
    return data.length == 0 ? WOULD_BLOCK : data.length;
  }

  /// The JDK polls only if nothing was written, and leaves the rest of a blocking write to the
  /// kernel.
  @Override
  public int write(long address, int length) throws IOException {
    int done = 0;
    do {
      int count = Math.min(length - done, connection.writable());
      connection.write(Memory.read(address + done, count));
      done += count;
    } while (isBlocking && done < length && (poll(OUT, -1) & ERROR) == 0);
    return done == 0 ? WOULD_BLOCK : done;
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
    if (connection != null && options.get(LINGER) == 0) {
      connection.abort();
    } else if (connection != null) {
      connection.close();
    }
  }
}
