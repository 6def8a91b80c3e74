package dev.labrys.raft.node;

import dev.labrys.cluster.host.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/// A listening port of a node, with one thread per connection.
///
/// @param name `peer` or `client`
record Listener(String name, ServerSocket socket, NodeLog log) {
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final Executor THREADS = Executors.newCachedThreadPool();

  /// Serves a connection until it is closed.
  interface Service {
    void serve(Socket socket) throws IOException;
  }

  static Listener bind(String name, InetSocketAddress address, NodeLog log) throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(address.getHostString(), address.getPort()));
      return new Listener(name, socket, log);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on %s:%d: %s; choose another address with --listen-%s, or port 0 for a free one"
              .formatted(address.getHostString(), address.getPort(), e.getMessage(), name),
          e);
    }
  }

  String address() {
    String host = socket.getInetAddress().getHostAddress();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + socket.getLocalPort();
  }

  void start(Service service) {
    THREADS.execute(() -> accept(service));
  }

  private void accept(Service service) {
    while (true) {
      try {
        Socket accepted = socket.accept();
        THREADS.execute(() -> serve(service, accepted));
      } catch (IOException e) {
        log.event("accept-failed", "port", name, "why", e);
        // Out of file descriptors, most likely.
        Await.sleep(RETRY_DELAY);
      }
    }
  }

  private static void serve(Service service, Socket accepted) {
    try (accepted) {
      accepted.setTcpNoDelay(true);
      service.serve(accepted);
    } catch (IOException _) {
      // The other side has disconnected.
    }
  }
}
