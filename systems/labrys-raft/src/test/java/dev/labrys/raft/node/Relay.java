package dev.labrys.raft.node;

import dev.labrys.cluster.Address;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// A TCP relay that can silently hold data in each direction, like a real network.
final class Relay implements AutoCloseable {
  private final ServerSocket listener;
  private final InetSocketAddress target;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Socket> sockets = new ArrayList<>();
  private final Set<Direction> held = EnumSet.noneOf(Direction.class);
  private final ByteArrayOutputStream recorded = new ByteArrayOutputStream();
  private int connections;

  /// The connections up to this number are blackholed.
  private int swallowed;

  /// The direction as seen from the connecting side.
  enum Direction {
    THERE,
    BACK
  }

  Relay(Address target) throws IOException {
    this.target = new InetSocketAddress(target.host(), target.port());
    this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    threads.execute(this::accept);
  }

  Address address() {
    return new Address("127.0.0.1", listener.getLocalPort());
  }

  /// Returns the number of connections opened so far.
  synchronized int connections() {
    return connections;
  }

  /// Returns all bytes that connecting sides have sent.
  byte[] recorded() {
    return recorded.toByteArray();
  }

  synchronized void hold(Direction direction) {
    held.add(direction);
  }

  /// Discards all further data on the existing connections. New connections are unaffected.
  synchronized void swallow() {
    swallowed = connections;
  }

  private void accept() {
    try {
      while (true) {
        Socket near = listener.accept();
        Socket far = new Socket();
        far.connect(target);
        int number = note(near, far);
        threads.execute(() -> copy(number, near, far, Direction.THERE));
        threads.execute(() -> copy(number, far, near, Direction.BACK));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private synchronized int note(Socket near, Socket far) {
    sockets.add(near);
    sockets.add(far);
    connections++;
    return connections;
  }

  private void copy(int number, Socket from, Socket to, Direction direction) {
    byte[] buffer = new byte[1 << 14];
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        if (direction == Direction.THERE) {
          recorded.write(buffer, 0, count);
        }
        if (isOpen(number, direction)) {
          out.write(buffer, 0, count);
        }
      }
    } catch (IOException | InterruptedException closed) {
      // One side has closed, so close the other.
    }
  }

  /// Waits while the direction is held.
  ///
  /// @return whether the connection still forwards data
  private synchronized boolean isOpen(int number, Direction direction) throws InterruptedException {
    while (held.contains(direction)) {
      wait();
    }
    return number > swallowed;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    closeAll();
    threads.shutdownNow();
    threads.close();
  }

  private synchronized void closeAll() throws IOException {
    for (Socket each : sockets) {
      each.close();
    }
  }
}
