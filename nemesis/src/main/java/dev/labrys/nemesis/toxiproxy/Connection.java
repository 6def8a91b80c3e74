package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.toxic.Direction;
import dev.labrys.nemesis.toxiproxy.toxic.Stage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.random.RandomGenerator;

/// A proxied connection: the client socket, the upstream socket, and a link in each direction.
final class Connection {
  /// The timeout for connecting to the upstream server.
  private static final long CONNECT_TIMEOUT_MILLIS = 30_000;

  private final Relay relay;
  private final EventLoop loop;
  private final Endpoint client;
  private final Endpoint server;
  private final ToxicLink upstream;
  private final ToxicLink downstream;
  private final EventLoop.Timer timeout;
  private final Queue<InetSocketAddress> remainingAddresses = new ArrayDeque<>();
  private Phase phase = Phase.ACCEPTED;

  private enum Phase {
    ACCEPTED,
    CONNECTING,
    OPEN,
    CLOSED
  }

  private Connection(Relay relay, EventLoop loop, SocketChannel accepted, RandomGenerator random)
      throws IOException {
    this.relay = relay;
    this.loop = loop;
    this.client = new Endpoint(accepted, this, loop);
    this.server = new Endpoint(SocketChannel.open(), this, loop);
    this.upstream = new ToxicLink(this, client, server, loop, random);
    this.downstream = new ToxicLink(this, server, client, loop, random);
    this.timeout = loop.timer(this::close);
  }

  /// Takes ownership of a newly accepted socket. The caller must then call [#proceed].
  static Connection of(Relay relay, EventLoop loop, SocketChannel accepted, RandomGenerator random)
      throws IOException {
    return new Connection(relay, loop, accepted, random);
  }

  ToxicLink link(Direction direction) {
    return switch (direction) {
      case UPSTREAM -> upstream;
      case DOWNSTREAM -> downstream;
    };
  }

  /// Connects to the upstream server, unless a toxic blocks new connections.
  void proceed() {
    if (phase != Phase.ACCEPTED) {
      return;
    }
    if (upstream.refuses() || downstream.refuses()) {
      reset();
    } else if (upstream.allowsConnect()) {
      phase = Phase.CONNECTING;
      timeout.set(Stage.after(loop.now(), CONNECT_TIMEOUT_MILLIS));
      Upstream.resolve(relay.upstream(), loop, this::dial);
    }
  }

  /// Tries the addresses in order until one connects.
  private void dial(List<InetSocketAddress> addresses) {
    if (phase == Phase.CONNECTING) {
      remainingAddresses.addAll(addresses);
      dialNext();
    }
  }

  private void dialNext() {
    while (!remainingAddresses.isEmpty()) {
      try {
        if (server.connect(remainingAddresses.remove())) {
          open();
        }
        return;
      } catch (IOException | RuntimeException _) {
        // Try the next address.
        server.close();
      }
    }
    close();
  }

  private void open() {
    timeout.cancel();
    phase = Phase.OPEN;
    downstream.start();
    upstream.start();
  }

  /// Called when one of the sockets is ready for I/O.
  void onReady(Endpoint endpoint, int operations) {
    if ((operations & SelectionKey.OP_CONNECT) != 0 && phase == Phase.CONNECTING) {
      onConnected();
      return;
    }
    if ((operations & SelectionKey.OP_WRITE) != 0) {
      (endpoint == server ? upstream : downstream).pump();
    }
    if ((operations & SelectionKey.OP_READ) != 0) {
      (endpoint == server ? downstream : upstream).onReadable();
    }
  }

  private void onConnected() {
    try {
      server.finishConnect();
    } catch (IOException _) {
      server.close();
      dialNext();
      return;
    }
    open();
  }

  /// Called when a link has read data, before it forwards any of it.
  void onData(ToxicLink link) {
    relay.onData(link == upstream ? Direction.UPSTREAM : Direction.DOWNSTREAM);
  }

  /// Called when a link has finished and closed its destination socket. That socket is the source
  /// of the opposite link, which therefore reaches end of stream.
  void onFinished(ToxicLink link) {
    (link == upstream ? downstream : upstream).endSource();
    if (upstream.isFinished() && downstream.isFinished() && phase == Phase.OPEN) {
      close();
    }
  }

  /// Closes both sockets normally, discarding any buffered data.
  void close() {
    release();
    client.close();
    server.close();
  }

  /// Resets both sockets.
  void reset() {
    release();
    client.reset();
    server.reset();
  }

  private void release() {
    if (phase != Phase.CLOSED) {
      boolean wasOpen = phase == Phase.OPEN;
      phase = Phase.CLOSED;
      timeout.cancel();
      upstream.abandon();
      downstream.abandon();
      relay.removeConnection(this);
      if (wasOpen) {
        relay.count(this);
      }
    }
  }
}
