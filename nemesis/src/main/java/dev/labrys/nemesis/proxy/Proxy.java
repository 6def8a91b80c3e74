package dev.labrys.nemesis.proxy;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A listening socket, and the connections that it forwards to one port of a node. Its state is
/// confined to its event loop.
final class Proxy {
  /// Concurrent connections beyond this number are closed at once.
  private static final int MAX_CONNECTIONS = 16_384;

  private final EventLoop loop;
  private final DirectedLink inbound;
  private final DirectedLink outbound;
  private final InetSocketAddress upstream;
  private final Optional<Framing> framing;
  private final RandomGenerator random;
  private final Consumer<DirectedLink> onData;
  private final Set<Connection> connections = new LinkedHashSet<>();
  private final Function<DirectedLink, LinkMeter> meters;
  private Map<DirectedLink, LinkState> states = Map.of();
  private int port;
  private @Nullable Channel listener;

  /// @param inbound the link from the party that connects to the node
  /// @param onData is called when data arrives, before that data is forwarded
  Proxy(
      EventLoop loop,
      DirectedLink inbound,
      InetSocketAddress upstream,
      Optional<Framing> framing,
      RandomGenerator random,
      Function<DirectedLink, LinkMeter> meters,
      Consumer<DirectedLink> onData) {
    this.meters = meters;
    this.loop = loop;
    this.inbound = inbound;
    this.outbound = new DirectedLink(inbound.to(), inbound.from());
    this.upstream = upstream;
    this.framing = framing;
    this.random = random;
    this.onData = onData;
  }

  void listen(InetSocketAddress address, Predicate<InetAddress> isAccepted) throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.AUTO_READ, false)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel client) {
                    if (connections.size() < MAX_CONNECTIONS
                        && isAccepted.test(client.remoteAddress().getAddress())) {
                      new Connection(client).start();
                    } else {
                      ChannelFuture _ = client.close();
                    }
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "a proxy can't listen on %s: %s".formatted(address, bound.cause().getMessage()),
          bound.cause());
    }
    port = address.getPort();
    listener = bound.channel();
  }

  /// Stops accepting connections. Netty logs a warning for one that arrives during its shutdown.
  void stopListening() {
    if (listener != null) {
      ChannelFuture _ = listener.close().awaitUninterruptibly();
    }
  }

  int port() {
    return port;
  }

  /// Applies the states of this proxy's two links to all its connections.
  Future<?> set(Map<DirectedLink, LinkState> newStates) {
    return loop.submit(() -> {
      states = newStates;
      List.copyOf(connections).forEach(Connection::update);
    });
  }

  /// A client's connection. The one to the node is opened only when the inbound link is not cut, so
  /// that a node does not learn of a client through a cut.
  private final class Connection {
    private final Channel client;
    private final Relay requests = relay(inbound);
    private final Relay responses = relay(outbound);
    private @Nullable Channel server;

    Connection(Channel client) {
      this.client = client;
    }

    private Relay relay(DirectedLink link) {
      return new Relay(
          loop,
          framing.map(FrameScanner::new),
          random,
          meters.apply(link),
          () -> onData.accept(link));
    }

    void start() {
      connections.add(this);
      client.pipeline().addLast(requests.reader(), responses.writer());
      // Either side may still have data for the other when it closes.
      ChannelFuture _ = client.closeFuture().addListener(_ -> forgetIfClosed());
      update();
    }

    void update() {
      requests.set(Optional.ofNullable(states.get(inbound)));
      responses.set(Optional.ofNullable(states.get(outbound)));
      if (states.get(inbound) == LinkState.Blocked.CLOSED) {
        close();
      } else if (server == null && !(states.get(inbound) instanceof LinkState.Blocked)) {
        dial();
      }
    }

    /// Closes both sockets, and so discards the data in transit.
    private void close() {
      ChannelFuture _ = client.close();
      if (server != null) {
        ChannelFuture _ = server.close();
      }
    }

    private void dial() {
      ChannelFuture connected =
          new Bootstrap()
              .group(loop)
              .channel(NioSocketChannel.class)
              .option(ChannelOption.AUTO_READ, false)
              .handler(
                  new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                      channel.pipeline().addLast(responses.reader(), requests.writer());
                    }
                  })
              .connect(upstream);
      Channel node = connected.channel();
      server = node;
      ChannelFuture _ =
          connected.addListener(result -> {
            if (result.isSuccess()) {
              ChannelFuture _ = node.closeFuture().addListener(_ -> forgetIfClosed());
              requests.start(client, node);
              responses.start(node, client);
            } else {
              connections.remove(this);
              ChannelFuture _ = client.close();
            }
          });
    }

    private void forgetIfClosed() {
      if (!client.isOpen() && (server == null || !server.isOpen())) {
        connections.remove(this);
      }
    }
  }
}
