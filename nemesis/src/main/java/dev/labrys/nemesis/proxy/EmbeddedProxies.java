package dev.labrys.nemesis.proxy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.history.Seed;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Routes links through TCP proxies in this process: one for each port of a node and each party
/// that connects to it.
///
/// Traffic from one node to another can use two proxies, because either node may have opened the
/// connection. A [Proxy] and all its connections are confined to one event loop. A change of a link
/// is therefore applied between two reads, and never waits for a receiver that is paused.
public final class EmbeddedProxies implements Links {
  private static final int MAX_THREADS = 4;
  private static final int MAX_ATTEMPTS = 10;
  private static final long LAG_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(
          Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, MAX_THREADS),
          Thread.ofPlatform().daemon().name("proxy-", 1).factory(),
          NioIoHandler.newFactory());
  private final Optional<Framing> framing;
  private final Seed seed;
  private final Predicate<InetAddress> isAccepted;
  private final Map<Route, Proxy> proxies = new LinkedHashMap<>();
  private final Map<DirectedLink, LinkMeter> meters = new ConcurrentHashMap<>();
  private volatile Consumer<DirectedLink> interceptor = _ -> {};

  private record Route(DirectedLink link, Address upstream) {}

  /// Creates links without any proxy yet.
  ///
  /// @param framing the name of the framing of the nodes' messages, if it is known
  /// @param isAccepted whether a connection from another address than loopback is accepted
  /// @throws InvalidInputException if there is no such framing
  public EmbeddedProxies(Optional<String> framing, Seed seed, Predicate<InetAddress> isAccepted) {
    this.framing = framing.map(Framing::named);
    this.seed = seed;
    this.isAccepted = isAccepted;
  }

  @Override
  public Optional<String> unsupportedReason() {
    return Optional.empty();
  }

  @Override
  public Optional<String> messagesUnsupportedReason() {
    return framing.isPresent()
        ? Optional.empty()
        : Optional.of("this needs the field 'framing' in the system file");
  }

  @Override
  public boolean canIntercept() {
    return true;
  }

  @Override
  public void intercept(Consumer<DirectedLink> listener) {
    interceptor = listener;
  }

  /// Each event loop gets a timer, which is as late as the data that the loop forwards.
  @Override
  public void onLag(BiConsumer<Long, Long> listener) {
    loops.forEach(loop -> measureLag(loop, listener));
  }

  private static void measureLag(EventExecutor loop, BiConsumer<Long, Long> listener) {
    long dueNanos = System.nanoTime() + LAG_INTERVAL_NANOS;
    Future<?> _ =
        loop.schedule(
            () -> {
              listener.accept(dueNanos, System.nanoTime() - dueNanos);
              measureLag(loop, listener);
            },
            LAG_INTERVAL_NANOS,
            TimeUnit.NANOSECONDS);
  }

  @Override
  public synchronized Address between(
      Party from, NodeId to, Address upstream, String host, int port) throws IOException {
    Route route = new Route(new DirectedLink(from, new Party.Member(to)), upstream);
    Proxy proxy = proxies.get(route);
    if (proxy == null) {
      proxy = open(route, host, port);
      proxies.put(route, proxy);
    }
    return new Address(host, proxy.port());
  }

  /// Listens on a port outside the ephemeral range. Another program may take a free one at any
  /// time.
  private Proxy open(Route route, String host, int port) throws IOException {
    DirectedLink link = route.link();
    RandomGenerator random =
        seed.stream("proxy %s %s %d".formatted(link.from(), link.to(), proxies.size()));
    Proxy proxy =
        new Proxy(
            loops.next(),
            link,
            new InetSocketAddress(route.upstream().host(), route.upstream().port()),
            framing,
            random,
            each -> meters.computeIfAbsent(each, _ -> new LinkMeter()),
            sent -> interceptor.accept(sent));
    for (int attempt = 1; true; attempt++) {
      try {
        proxy.listen(
            new InetSocketAddress(host, port == ANY_PORT ? FreePorts.take(1).getFirst() : port),
            sender -> sender.isLoopbackAddress() || isAccepted.test(sender));
        return proxy;
      } catch (IOException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  @Override
  public synchronized void set(Map<DirectedLink, LinkState> states) {
    if (states.values().stream().anyMatch(LinkState.Lossy.class::isInstance)) {
      throw new UnsupportedOperationException(NO_PACKETS);
    }
    Map<DirectedLink, LinkState> copy = Map.copyOf(states);
    proxies.values().stream()
        .map(proxy -> proxy.set(copy))
        .toList()
        .forEach(Future::syncUninterruptibly);
  }

  @Override
  public Optional<Set<DirectedLink>> used() {
    return Optional.of(
        meters.entrySet().stream()
            .filter(link -> link.getValue().bytes() > 0)
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet()));
  }

  @Override
  public OptionalLong receivedBytes(NodeId node) {
    return OptionalLong.of(
        meters.entrySet().stream()
            .filter(link -> link.getKey().to().equals(new Party.Member(node)))
            .mapToLong(link -> link.getValue().bytes())
            .sum());
  }

  /// Closes all proxies and their connections.
  @Override
  public synchronized void close() {
    proxies.values().forEach(Proxy::stopListening);
    proxies.clear();
    loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
