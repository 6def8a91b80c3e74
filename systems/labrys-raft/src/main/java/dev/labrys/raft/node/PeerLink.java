package dev.labrys.raft.node;

import dev.labrys.cluster.host.Await;
import dev.labrys.raft.node.Connection.Frame;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// An outgoing connection to another node, which reconnects whenever it is lost. It carries Raft
/// messages in one direction only, so that each direction can be cut separately.
///
/// Packet loss can leave a connection dead without an error, while TCP backs off exponentially. A
/// connection whose pings go unanswered is therefore replaced.
final class PeerLink {
  private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int READ_TIMEOUT_MILLIS = 3_000;
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final Duration RECONNECT_DELAY = Duration.ofMillis(50);
  private static final int MAX_QUEUED_MESSAGES = 1_024;

  private final String peer;
  private final InetSocketAddress address;
  private final Frame hello;
  private final NodeLog log;
  private final BlockingQueue<Frame> queue = new ArrayBlockingQueue<>(MAX_QUEUED_MESSAGES);

  /// The last connection error that was logged, to suppress repeats.
  private String lastError = "";

  PeerLink(String peer, InetSocketAddress address, Frame hello, NodeLog log) {
    this.peer = peer;
    this.address = address;
    this.hello = hello;
    this.log = log;
  }

  void start() {
    Thread.ofPlatform().name("from-" + peer).start(this::connect);
  }

  /// Sends a message, unless the queue is full or the connection fails first.
  void send(Frame message) {
    queue.offer(message);
  }

  private void connect() {
    while (true) {
      try (Socket socket = new Socket()) {
        socket.connect(
            new InetSocketAddress(address.getHostString(), address.getPort()),
            CONNECT_TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_TIMEOUT_MILLIS);
        use(new Connection(socket));
      } catch (IOException e) {
        if (!e.toString().equals(lastError)) {
          lastError = e.toString();
          log.event("peer-down", "peer", peer, "why", lastError);
        }
      }
      queue.clear();
      // Back off before reconnecting.
      Await.sleep(RECONNECT_DELAY);
    }
  }

  private void use(Connection connection) throws IOException {
    // Messages do not wait for the response to the handshake, because the return path may be cut.
    connection.write(hello).flush();
    Thread writer = Thread.ofPlatform().name("to-" + peer).start(() -> write(connection));
    try {
      while (true) {
        Frame frame = connection.read();
        if (frame.kind() == Connection.REFUSED) {
          throw new IOException("refused: " + frame.text());
        } else if (frame.kind() == Connection.WELCOME) {
          lastError = "";
          log.event("peer-up", "peer", peer);
        }
      }
    } finally {
      writer.interrupt();
    }
  }

  private void write(Connection connection) {
    long nextPing = System.nanoTime() + PING_NANOS;
    try {
      while (true) {
        Frame message = queue.poll(nextPing - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (message != null) {
          connection.write(message);
        }
        if (System.nanoTime() - nextPing >= 0) {
          connection.write(new Frame(Connection.PING, ""));
          nextPing = System.nanoTime() + PING_NANOS;
        }
        if (queue.isEmpty()) {
          connection.flush();
        }
      }
    } catch (IOException | InterruptedException _) {
      // The connection is lost, which the reading thread notices too.
    }
  }
}
