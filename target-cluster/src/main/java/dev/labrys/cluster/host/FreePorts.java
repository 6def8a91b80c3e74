package dev.labrys.cluster.host;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Finds free local ports.
///
/// Nodes must know all ports before they start and keep them across restarts. Ports are therefore
/// chosen outside the ephemeral range, where an outgoing connection could take the port of a
/// stopped node. This process does not reuse a port while others are available. The user's other
/// Labrys processes avoid it too, because it is locked in a shared file. Any other program may
/// still take it, in which case the node fails to start.
public final class FreePorts {

  /// The upper bound, at which the ephemeral port range begins.
  private static final int END = 32_768;

  /// The start of the range, above the ports of common services.
  private static final int START = 15_000;

  /// Names the range in messages.
  public static final String RANGE = "the TCP ports %d to %d".formatted(START, END - 1);

  /// The ports allocated so far. Their nodes may not be listening yet.
  private static final Set<Integer> ALLOCATED = ConcurrentHashMap.newKeySet();

  /// The number of ports that stay reserved, which is more than any runs use at the same time.
  private static final int MAX_RESERVATIONS = 2_000;

  private static final Deque<FileLock> RESERVATIONS = new ArrayDeque<>();

  /// The file in which byte N is locked to reserve port N. It is open until the process exits.
  private static final Optional<FileChannel> LOCKS = openLocks();

  private FreePorts() {}

  /// Returns `count` distinct free ports on the loopback interface.
  public static List<Integer> take(int count) throws IOException {
    List<Socket> bound = new ArrayList<>();
    try {
      // Start at a random port so that concurrent processes find different ones.
      int first =
          Math.floorMod(
              Objects.hash(ProcessHandle.current().pid(), System.nanoTime()), END - START);
      for (int i = 0; i < END - START && bound.size() < count; i++) {
        tryBind(START + (first + i) % (END - START), bound);
      }
      if (bound.size() < count) {
        ALLOCATED.clear();
      }
      while (bound.size() < count) {
        bound.add(bind(0));
      }
      return bound.stream().map(Socket::getLocalPort).toList();
    } finally {
      for (Socket socket : bound) {
        socket.close();
      }
    }
  }

  private static void tryBind(int port, List<Socket> bound) throws IOException {
    if (!ALLOCATED.add(port) || !reserve(port)) {
      return;
    }
    try {
      bound.add(bind(port));
    } catch (BindException e) {
      // Try the next one.
    }
  }

  /// Binds a socket without listening. A process that another thread is starting inherits the
  /// socket for a moment, and if that were listening, it would keep a node from binding the port.
  private static Socket bind(int port) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private static synchronized boolean reserve(int port) {
    if (LOCKS.isEmpty()) {
      return true;
    }
    try {
      if (RESERVATIONS.size() == MAX_RESERVATIONS) {
        RESERVATIONS.remove().release();
      }
      FileLock lock = LOCKS.get().tryLock(port, 1, false);
      return lock != null && RESERVATIONS.add(lock);
    } catch (OverlappingFileLockException _) {
      return false;
    } catch (IOException _) {
      // Some file systems have no locks.
      return true;
    }
  }

  private static Optional<FileChannel> openLocks() {
    try {
      return Optional.of(
          FileChannel.open(
              Files.createDirectories(UserCache.folder()).resolve("ports.lock"),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
