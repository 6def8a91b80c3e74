package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.raft.Message;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.wire.Wire;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// An outgoing connection to another server, which reconnects whenever it is lost. It carries Raft
/// messages in one direction only, so that each direction can be cut separately.
///
/// Packet loss can leave a connection dead without an error, while TCP backs off exponentially. A
/// connection whose pings go unanswered is therefore replaced.
final class PeerLink implements AutoCloseable {
  private static final long PING = TimeUnit.SECONDS.toNanos(1);
  private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(3);
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final long RECONNECT_DELAY = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int MAX_QUEUED_MESSAGES = 256;

  private final ServerId peer;
  private final HostPort address;
  private final Bytes hello;
  private final NodeLog log;
  private final BlockingQueue<Message> queue = new ArrayBlockingQueue<>(MAX_QUEUED_MESSAGES);
  private final ExecutorService threads;
  private volatile @Nullable Connection connection;

  /// The last connection error that was logged, to suppress repeats.
  private String lastError = "";

  /// @param hello the body of the handshake frame
  PeerLink(ServerId peer, HostPort address, Bytes hello, NodeLog log) {
    this.peer = peer;
    this.address = address;
    this.hello = hello;
    this.log = log;
    this.threads =
        Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("to-" + peer + "-", 1).factory());
    threads.execute(this::connect);
    threads.execute(this::write);
  }

  /// Sends a message, or drops it if there is no connection or the queue is full. Raft retransmits
  /// as needed.
  void send(Message message) {
    if (connection != null) {
      queue.offer(message);
    }
  }

  private void connect() {
    while (!Thread.currentThread().isInterrupted()) {
      try (Connection opened = Connection.open(address, CONNECT_TIMEOUT_MILLIS)) {
        opened.send(Connection.HELLO, hello);
        // Do not wait for the handshake response: the return path may be cut, and Raft tolerates
        // message loss.
        connection = opened;
        listen(opened);
      } catch (IOException e) {
        logError(String.valueOf(e.getMessage()));
      } finally {
        connection = null;
        queue.clear();
      }
      try {
        // Back off before reconnecting.
        Thread.sleep(Duration.ofNanos(RECONNECT_DELAY));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void listen(Connection opened) throws IOException {
    while (true) {
      opened.readUntil(System.nanoTime() + TIMEOUT);
      if (opened.read().kind() == Connection.WELCOME) {
        lastError = "";
        log.event("peer-up", "peer", peer);
      }
    }
  }

  private void logError(String reason) {
    if (!reason.equals(lastError) && !Thread.currentThread().isInterrupted()) {
      lastError = reason;
      log.event("peer-down", "peer", peer, "why", reason);
    }
  }

  private void write() {
    long nextPing = System.nanoTime();
    try {
      while (true) {
        Message message = queue.poll(PING, TimeUnit.NANOSECONDS);
        Connection open = connection;
        if (open != null) {
          boolean isPingDue = System.nanoTime() - nextPing >= 0;
          nextPing = isPingDue ? System.nanoTime() + PING : nextPing;
          write(open, message, isPingDue);
        }
      }
    } catch (InterruptedException _) {
      // Closed.
    }
  }

  private void write(Connection open, @Nullable Message first, boolean isPingDue) {
    try {
      for (Message message = first; message != null; message = queue.poll()) {
        open.write(Connection.MESSAGE, Wire.encode(message));
      }
      if (isPingDue) {
        open.write(Connection.PING, Bytes.EMPTY);
      }
      open.flush();
    } catch (IOException _) {
      open.close();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    Connection open = connection;
    if (open != null) {
      open.close();
    }
    threads.close();
  }
}
