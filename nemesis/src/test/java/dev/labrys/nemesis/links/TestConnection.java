package dev.labrys.nemesis.links;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.host.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/// The two ends of a proxied connection.
final class TestConnection implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int ROUNDS = 20;
  private static final long QUIET_NANOS = 300_000_000;

  private final ServerSocket server;
  private final Address address;
  private final Socket opener;
  private final Socket accepter;
  private final Direction up;
  private final Direction down;

  /// Returns the address through which an upstream is reached.
  interface Route {
    Address to(Address upstream) throws IOException;
  }

  /// An action to run while data is held.
  interface Step {
    void perform() throws IOException;
  }

  static TestConnection through(Route route) throws IOException {
    ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    server.setSoTimeout(TIMEOUT_MILLIS);
    return new TestConnection(server, route.to(new Address("127.0.0.1", server.getLocalPort())));
  }

  private TestConnection(ServerSocket server, Address address) throws IOException {
    this.server = server;
    this.address = address;
    this.opener = new Socket(address.host(), address.port());
    this.accepter = server.accept();
    opener.setSoTimeout(TIMEOUT_MILLIS);
    accepter.setSoTimeout(TIMEOUT_MILLIS);
    this.up = new Direction(opener.getOutputStream(), accepter.getInputStream());
    this.down = new Direction(accepter.getOutputStream(), opener.getInputStream());
  }

  /// Returns the direction from the connecting side to the accepting side.
  Direction up() {
    return up;
  }

  /// Returns the opposite direction.
  Direction down() {
    return down;
  }

  /// Opens another connection between the same endpoints.
  TestConnection again() throws IOException {
    return new TestConnection(server, address);
  }

  /// Returns whether both ends see the connection as closed.
  boolean isClosedAtBothEnds() throws IOException {
    return isClosedAtBothEnds(opener) && isClosedAtBothEnds(accepter);
  }

  private static boolean isClosedAtBothEnds(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() < 0;
    } catch (java.net.SocketException reset) {
      return true;
    }
  }

  /// Shuts down the output of the accepting side.
  void shutdownAccepterOutput() throws IOException {
    accepter.shutdownOutput();
  }

  /// Closes the accepting side, as if its process had died.
  void closeAccepter() throws IOException {
    accepter.close();
  }

  boolean seesCloseWithin(int millis) throws IOException {
    opener.setSoTimeout(millis);
    try {
      return opener.getInputStream().read() < 0;
    } catch (SocketTimeoutException stillOpen) {
      return false;
    }
  }

  /// Opens a connection without waiting for it to be accepted.
  Socket openUnaccepted() throws IOException {
    return new Socket(address.host(), address.port());
  }

  /// Whether a connection arrives at the other side.
  boolean isAcceptedWithin(int millis) throws IOException {
    server.setSoTimeout(millis);
    try (Socket accepted = server.accept()) {
      return accepted.isConnected();
    } catch (SocketTimeoutException notYet) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    opener.close();
    accepter.close();
    server.close();
  }

  /// One direction of the connection. It carries a counter, so lost and reordered bytes are
  /// detected.
  static final class Direction {
    private final OutputStream out;
    private final InputStream in;
    private final AtomicLong filled = new AtomicLong();
    private int sent;
    private int read;

    Direction(OutputStream out, InputStream in) {
      this.out = out;
      this.in = in;
    }

    void send() throws IOException {
      out.write(sent & 0xFF);
      sent++;
    }

    /// Sends more than the buffers can hold while nobody reads. The data is lost with the
    /// connection.
    void fill() throws IOException {
      Thread writer = Thread.startVirtualThread(this::sendUntilClosed);
      long passed;
      do {
        passed = filled.get();
        Await.sleep(Duration.ofNanos(QUIET_NANOS));
      } while (filled.get() != passed || passed == 0);
      assertThat(writer.isAlive()).isTrue();
    }

    private void sendUntilClosed() {
      byte[] many = new byte[1 << 16];
      try {
        while (true) {
          out.write(many);
          filled.addAndGet(many.length);
        }
      } catch (IOException _) {
        // The connection was closed.
      }
    }

    void passes() throws IOException {
      send();
      deliversHeldData();
    }

    /// Sends a byte, and asserts that it does not arrive while `meanwhile` runs repeatedly.
    void isHeldWhile(Step meanwhile) throws IOException {
      send();
      for (int round = 0; round < ROUNDS; round++) {
        meanwhile.perform();
      }
      assertThat(in.available()).isZero();
    }

    /// Asserts that all data arrives in order.
    void deliversHeldData() throws IOException {
      while (read < sent) {
        assertThat(in.read()).isEqualTo(read & 0xFF);
        read++;
      }
    }

    /// Returns how long it takes to deliver `count` bytes, while another thread sends them.
    long nanosToPass(int count) throws IOException {
      byte[] bytes = new byte[count];
      new Random(1).nextBytes(bytes);
      long start = System.nanoTime();
      Thread.startVirtualThread(() -> {
        try {
          out.write(bytes);
        } catch (IOException _) {
          // The reader fails.
        }
      });
      assertThat(in.readNBytes(count)).isEqualTo(bytes);
      return System.nanoTime() - start;
    }

    long nanosToPass() throws IOException {
      long start = System.nanoTime();
      passes();
      return System.nanoTime() - start;
    }
  }
}
