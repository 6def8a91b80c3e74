package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.WireFormatException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// A listening port of a node, with one thread per connection.
final class Listener implements AutoCloseable {
  private static final long ACCEPT_RETRY_DELAY = TimeUnit.MILLISECONDS.toNanos(100);

  private final String name;
  private final ServerSocket socket;
  private final HostPort address;
  private final NodeLog log;
  private final ExecutorService threads;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

  /// Serves a connection until it is closed.
  interface Service {
    void serve(Connection connection) throws IOException, WireFormatException, InterruptedException;
  }

  private Listener(String name, ServerSocket socket, NodeLog log) {
    this.name = name;
    this.socket = socket;
    this.address = HostPort.of((InetSocketAddress) socket.getLocalSocketAddress());
    this.log = log;
    this.threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name + "-", 1).factory());
  }

  /// Binds to `address`, using a free port if its port is 0. Connections are accepted only after
  /// [#start].
  ///
  /// @param name the name of the port: `peer` or `client`
  /// @throws UnavailableException if the port is not available
  static Listener bind(String name, HostPort address, NodeLog log) throws UnavailableException {
    try {
      ServerSocket socket = new ServerSocket();
      try {
        socket.setReuseAddress(true);
        socket.bind(address.resolve());
        return new Listener(name, socket, log);
      } catch (IOException | RuntimeException e) {
        socket.close();
        throw e;
      }
    } catch (IOException | RuntimeException e) {
      throw new UnavailableException(
          "cannot listen on %s: %s; choose another address with --listen-%s, or port 0 for a free one"
              .formatted(address, e.getMessage(), name),
          e);
    }
  }

  HostPort address() {
    return address;
  }

  void start(Service service) {
    threads.execute(() -> accept(service));
  }

  private void accept(Service service) {
    while (!socket.isClosed()) {
      try {
        Socket accepted = socket.accept();
        threads.execute(() -> serve(service, accepted));
      } catch (IOException e) {
        if (!socket.isClosed()) {
          // Out of file descriptors, most likely.
          log.event("accept-failed", "port", name, "why", e.toString());
          try {
            // Back off instead of spinning.
            Thread.sleep(Duration.ofNanos(ACCEPT_RETRY_DELAY));
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
          }
        }
      }
    }
  }

  private void serve(Service service, Socket accepted) {
    try (accepted;
        Connection connection = new Connection(accepted)) {
      connections.add(connection);
      try {
        service.serve(connection);
      } catch (IOException | WireFormatException e) {
        connection.refuse(String.valueOf(e.getMessage()));
      } finally {
        connections.remove(connection);
      }
    } catch (IOException _) {
      // The client has disconnected.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Closes all connections and accepts no more.
  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // The socket is closed regardless.
    }
    connections.forEach(Connection::close);
    threads.shutdownNow();
    threads.close();
  }
}
