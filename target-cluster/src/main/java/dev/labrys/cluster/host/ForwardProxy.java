package dev.labrys.cluster.host;

import dev.labrys.cluster.Address;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An HTTP forward proxy for one server, which maps the host of each request to an address. This
/// lets servers that must share peer URLs use a separate link for each pair.
///
/// Each connection carries one request, whose response is relayed as it arrives.
public final class ForwardProxy implements Closeable {
  /// How long to wait for the response after the server has closed its side. During a partition no
  /// response arrives, and servers keep retrying.
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Pattern URL = Pattern.compile("http://([^/ :]+)(?::\\d+)?(/\\S*)?");

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1,
          Thread.ofPlatform().daemon().name("forward-proxy").factory(),
          NioIoHandler.newFactory());
  private final AtomicInteger connections = new AtomicInteger();
  private final Function<String, Optional<Address>> route;
  private final Duration timeout;
  private final Channel listener;
  private final Address address;

  /// Opens a proxy.
  ///
  /// @param host the address at which the server reaches this machine
  /// @param server the address of the server, from which alone connections are accepted
  /// @param route returns the address for a host, or empty if it is unknown
  public ForwardProxy(String host, String server, Function<String, Optional<Address>> route)
      throws IOException {
    this(host, server, route, TIMEOUT);
  }

  ForwardProxy(
      String host, String server, Function<String, Optional<Address>> route, Duration timeout)
      throws IOException {
    this.route = route;
    this.timeout = timeout;
    InetAddress sender = InetAddress.getByName(server);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    if (channel.remoteAddress().getAddress().equals(sender)) {
                      connections.incrementAndGet();
                      channel
                          .pipeline()
                          .addLast(new HttpRequestDecoder(), new Requests(), new Closer());
                    } else {
                      ChannelFuture _ = channel.close();
                    }
                  }
                })
            .bind(host, 0)
            .awaitUninterruptibly();
    this.listener = bound.channel();
    if (!bound.isSuccess()) {
      close();
      throw new IOException("a proxy can't listen on " + host, bound.cause());
    }
    InetSocketAddress local = (InetSocketAddress) listener.localAddress();
    this.address = new Address(local.getAddress().getHostAddress(), local.getPort());
  }

  /// Returns the address on which the proxy listens.
  public Address address() {
    return address;
  }

  /// Returns the number of open connections from the server.
  int connections() {
    return connections.get();
  }

  /// Closes all connections.
  @Override
  public void close() {
    // Netty logs a warning for a connection that arrives during its shutdown.
    ChannelFuture _ = listener.close().awaitUninterruptibly();
    loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
  }

  /// Forwards what the server sends on one connection.
  private final class Requests extends ChannelInboundHandlerAdapter {
    private @Nullable ChannelFuture peer;

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
      if (peer == null && part instanceof HttpRequest head && head.decoderResult().isSuccess()) {
        peer = connect(context.channel(), head);
      }
      if (peer == null) {
        ReferenceCountUtil.release(part);
        ChannelFuture _ = context.close();
      } else {
        whenConnected(channel -> forward(context.channel(), part, channel));
      }
    }

    /// Rewrites the request for its destination, and connects there; null if that is unknown.
    private @Nullable ChannelFuture connect(Channel server, HttpRequest head) {
      Matcher url = URL.matcher(head.uri());
      Optional<Address> target = url.matches() ? route.apply(url.group(1)) : Optional.empty();
      if (target.isEmpty()) {
        return null;
      }
      head.setUri(url.group(2) == null ? "/" : url.group(2));
      // The next request may be for another host.
      head.headers()
          .remove("Proxy-Connection")
          .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
      ChannelFuture connected =
          new Bootstrap()
              .group(loop)
              .channel(NioSocketChannel.class)
              .handler(
                  new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                      channel
                          .pipeline()
                          .addLast(
                              new HttpRequestEncoder(),
                              new ChannelInboundHandlerAdapter() {
                                @Override
                                public void channelRead(
                                    ChannelHandlerContext context, Object bytes) {
                                  forward(channel, bytes, server);
                                }
                              },
                              new Closer());
                    }
                  })
              .connect(target.get().host(), target.get().port());
      ChannelFuture _ =
          connected
              .channel()
              .closeFuture()
              .addListener(_ ->
                  server
                      .writeAndFlush(Unpooled.EMPTY_BUFFER)
                      .addListener(ChannelFutureListener.CLOSE));
      return connected;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof ChannelInputShutdownEvent) {
        whenConnected(channel -> {
          ChannelFuture _ =
              channel
                  .writeAndFlush(Unpooled.EMPTY_BUFFER)
                  .addListener(_ -> {
                    ChannelFuture _ = channel.shutdownOutput();
                  });
        });
        Future<?> _ =
            context
                .executor()
                .schedule(
                    () -> {
                      ChannelFuture _ = context.close();
                    },
                    peer == null ? 0 : timeout.toNanos(),
                    TimeUnit.NANOSECONDS);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      connections.decrementAndGet();
      whenConnected(channel -> {
        ChannelFuture _ = channel.close();
      });
    }

    private void whenConnected(Consumer<SocketChannel> action) {
      if (peer != null) {
        SocketChannel channel = (SocketChannel) peer.channel();
        ChannelFuture _ = peer.addListener(_ -> action.accept(channel));
      }
    }
  }

  /// Writes `data`, and stops reading until it has been sent, so that a cut link slows the sender.
  private static void forward(Channel from, Object data, Channel to) {
    from.config().setAutoRead(false);
    ChannelFuture _ = to.writeAndFlush(data).addListener(_ -> from.config().setAutoRead(true));
  }

  /// Closes a connection after an error, such as a reset.
  private static final class Closer extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      ChannelFuture _ = context.close();
    }
  }
}
