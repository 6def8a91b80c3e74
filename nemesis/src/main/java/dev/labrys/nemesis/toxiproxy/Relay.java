package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.internal.Limits;
import dev.labrys.nemesis.toxiproxy.toxic.Direction;
import dev.labrys.nemesis.toxiproxy.toxic.Toxic;
import dev.labrys.nemesis.toxiproxy.toxic.ToxicType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The listening socket and the connections of a proxy. Confined to the thread of one [EventLoop].
final class Relay implements EventLoop.Handler {
  private static final int BACKLOG = 1024;

  /// How long to stop accepting after running out of file descriptors.
  private static final long PAUSE_NANOS = 100_000_000;

  private final EventLoop loop;
  private final RandomGenerator random;
  private final Predicate<InetAddress> isAccepted;
  private final Metrics.Source metrics;
  private final Set<Connection> connections = new LinkedHashSet<>();
  private final List<Toxic> toxics = new ArrayList<>();

  /// The directions in which closed connections carried bytes.
  private final Set<Direction> used = EnumSet.noneOf(Direction.class);

  private volatile Consumer<Direction> interceptor = _ -> {};
  private String upstream = "";
  private @Nullable ServerSocketChannel listener;
  private @Nullable SelectionKey key;
  private final EventLoop.Timer resumeTimer;

  Relay(
      EventLoop loop,
      RandomGenerator random,
      Predicate<InetAddress> isAccepted,
      Metrics.Source metrics) {
    this.isAccepted = isAccepted;
    this.loop = loop;
    this.random = random;
    this.metrics = metrics;
    this.resumeTimer = loop.timer(this::resumeAccepting);
  }

  /// Returns the upstream address for new connections.
  String upstream() {
    return upstream;
  }

  /// Starts accepting connections, and returns the bound address.
  InetSocketAddress start(InetSocketAddress address, String newUpstream) throws IOException {
    ServerSocketChannel opened = ServerSocketChannel.open();
    try {
      opened.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      opened.bind(address, BACKLOG);
      key = loop.register(opened, this);
      key.interestOps(SelectionKey.OP_ACCEPT);
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
    listener = opened;
    upstream = newUpstream;
    return (InetSocketAddress) opened.getLocalAddress();
  }

  /// Stops accepting, and closes all connections. When this returns, the port is free.
  void stop() throws IOException {
    if (listener != null) {
      listener.close();
      listener = null;
      resumeTimer.cancel();
    }
    List.copyOf(connections).forEach(Connection::close);
    loop.purgeClosed();
  }

  @Override
  public void onReady(int operations) {
    for (SocketChannel next = accept(); next != null; next = accept()) {
      try {
        admit(next);
      } catch (IOException _) {
        // The client has disconnected, or the upstream socket could not be opened.
        closeQuietly(next);
      }
    }
  }

  private static void closeQuietly(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException _) {
      // The channel is closed even if close() throws.
    }
  }

  private @Nullable SocketChannel accept() {
    try {
      return listener == null ? null : listener.accept();
    } catch (IOException _) {
      // Out of file descriptors. Pending clients stay in the backlog until the retry.
      if (key != null && key.isValid()) {
        key.interestOps(0);
        resumeTimer.set(loop.now() + PAUSE_NANOS);
      }
      return null;
    }
  }

  private void resumeAccepting() {
    if (key != null && key.isValid()) {
      key.interestOps(SelectionKey.OP_ACCEPT);
    }
  }

  private void admit(SocketChannel accepted) throws IOException {
    if (connections.size() >= Limits.CONNECTIONS
        || !isAccepted.test(accepted.socket().getInetAddress())) {
      closeQuietly(accepted);
      return;
    }
    Connection connection = Connection.of(this, loop, accepted, random);
    connections.add(connection);
    toxics.forEach(toxic -> connection.link(toxic.direction()).add(toxic));
    connection.proceed();
  }

  /// Sets the listener for [#onData]. Any thread may call this method.
  void intercept(Consumer<Direction> newInterceptor) {
    interceptor = newInterceptor;
  }

  void onData(Direction direction) {
    interceptor.accept(direction);
  }

  void removeConnection(Connection connection) {
    connections.remove(connection);
  }

  /// Counts the bytes of a closed connection.
  void count(Connection connection) {
    for (Direction direction : Direction.values()) {
      ToxicLink link = connection.link(direction);
      metrics.count(direction, link.received(), link.sent());
      if (link.received() > 0) {
        used.add(direction);
      }
    }
  }

  /// Returns whether any connection, open or closed, has carried bytes in `direction`.
  boolean hasTransferred(Direction direction) {
    return used.contains(direction)
        || connections.stream().anyMatch(connection -> connection.link(direction).received() > 0);
  }

  /// Appends a toxic to its direction, including on open connections.
  void add(Toxic toxic) {
    toxics.add(toxic);
    for (Connection connection : List.copyOf(connections)) {
      connection.link(toxic.direction()).add(toxic);
    }
  }

  /// Replaces the toxic with the same name.
  void update(Toxic toxic) {
    toxics.replaceAll(old -> old.name().equals(toxic.name()) ? toxic : old);
    for (Connection connection : List.copyOf(connections)) {
      connection.link(toxic.direction()).update(toxic);
      connection.proceed();
    }
  }

  /// Removes a toxic, and closes the connections on which it has dropped data.
  void remove(Toxic toxic) {
    toxics.removeIf(old -> old.name().equals(toxic.name()));
    for (Connection connection : List.copyOf(connections)) {
      ToxicLink link = connection.link(toxic.direction());
      if (toxic.type() == ToxicType.TIMEOUT) {
        connection.close();
      } else if (link.hasDroppedData(toxic.name())) {
        connection.reset();
      } else {
        link.remove(toxic.name());
        connection.proceed();
      }
    }
  }
}
