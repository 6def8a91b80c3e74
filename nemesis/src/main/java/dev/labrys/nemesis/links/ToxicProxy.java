package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.TryAll;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import eu.rekawek.toxiproxy.model.ToxicList;
import eu.rekawek.toxiproxy.model.toxic.Bandwidth;
import eu.rekawek.toxiproxy.model.toxic.Latency;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// A proxy on Shopify's Toxiproxy. Its toxics are created before the first connection and never
/// removed. Each direction has a `bandwidth` toxic, which limits each connection by itself, and
/// then a `latency` toxic. A cut is a latency that outlasts any run.
///
/// No other toxic holds data back in every version: `timeout` drops bytes from the middle of a
/// connection, which a real network never does, and so does the removal of a toxic whose receiver
/// is not reading. If an update is stuck on such a receiver, the proxy is recreated, which closes
/// its connections.
final class ToxicProxy {
  private static final Duration UPDATE_TIMEOUT = Duration.ofSeconds(3);

  /// Longer than the longest interval at which Linux retransmits a SYN by default.
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(70);

  private static final Duration CUT_LATENCY = Duration.ofDays(3650);

  private final ToxiproxyServer server;
  private final String name;
  private final Address listen;
  private final Address upstream;

  /// The toxics of each direction; empty while their state is unknown because a call failed.
  private final Map<ToxicDirection, Toxics> installed = new EnumMap<>(ToxicDirection.class);

  private boolean isEnabled = true;

  /// Whether the proxy must stay disabled.
  private boolean isClosed;

  private record Toxics(Bandwidth bandwidth, Latency latency) {}

  /// The attributes of the toxics of one direction.
  record Attributes(long latencyMillis, long jitterMillis, long kilobytesPerSecond) {
    /// Stands for no limit. Before version 2.13, a rate of 0 lets nothing pass.
    static final long FULL_SPEED = 1_000_000_000;

    static Attributes of(Optional<LinkState> state) throws IOException {
      if (state.isEmpty()) {
        return new Attributes(0, 0, FULL_SPEED);
      }
      return switch (state.get()) {
        case LinkState.Blocked _ -> new Attributes(CUT_LATENCY.toMillis(), 0, FULL_SPEED);
        case LinkState.Delayed(long delay, long jitter) ->
            new Attributes(millis(delay), millis(jitter), FULL_SPEED);
        case LinkState.Throttled(long limit, Optional<LinkState> rest) -> {
          Attributes delay = of(rest);
          yield new Attributes(delay.latencyMillis, delay.jitterMillis, Math.ceilDiv(limit, 1_000));
        }
        case LinkState.Unreliable _ ->
            throw new IOException("this Toxiproxy server does not support message faults");
        case LinkState.Lossy _ -> throw new UnsupportedOperationException(Links.NO_PACKETS);
      };
    }
  }

  private ToxicProxy(ToxiproxyServer server, String name, Address listen, Address upstream) {
    this.server = server;
    this.name = name;
    this.listen = listen;
    this.upstream = upstream;
  }

  /// Creates a proxy with healthy links.
  static ToxicProxy create(ToxiproxyServer server, String name, Address listen, Address upstream)
      throws IOException {
    server.create(name, listen.toString(), upstream);
    ToxicProxy proxy = new ToxicProxy(server, name, listen, upstream);
    try {
      proxy.add(Map.of());
    } catch (IOException e) {
      TryAll.closeAfter(e, proxy::delete);
      throw e;
    }
    return proxy;
  }

  /// Rounds up to milliseconds, the resolution of the API.
  private static long millis(long nanos) {
    return Math.ceilDiv(nanos, 1_000_000);
  }

  int port() {
    return listen.port();
  }

  void delete() throws IOException {
    server.delete(name);
  }

  /// Waits until the proxy accepts connections, and closes those that it has.
  ///
  /// Toxiproxy accepts none while it connects to its upstream. The address of a stopped container
  /// does not answer, so that can last until the next retransmission, many seconds after a restart.
  /// A request to disable the proxy returns only then.
  void awaitAccepting() throws IOException {
    disable();
    enableUnlessClosed();
  }

  private void disable() throws IOException {
    isEnabled = false;
    Await.retry(CONNECT_TIMEOUT, () -> server.setEnabled(name, false));
  }

  private void enableUnlessClosed() throws IOException {
    if (!isEnabled && !isClosed) {
      server.setEnabled(name, true);
      isEnabled = true;
    }
  }

  /// Sets the state of both directions. An empty state means no impairment.
  void set(Map<ToxicDirection, Optional<LinkState>> desired) throws IOException {
    isClosed = desired.containsValue(Optional.of(LinkState.Blocked.CLOSED));
    if (isClosed) {
      disable();
    }
    if (!tryUpdate(desired)) {
      isEnabled = false;
      recreate(desired);
    }
    enableUnlessClosed();
  }

  private boolean tryUpdate(Map<ToxicDirection, Optional<LinkState>> desired) throws IOException {
    Map<ToxicDirection, Toxics> current = Map.copyOf(installed);
    installed.clear();
    try {
      for (ToxicDirection stream : ToxicDirection.values()) {
        Toxics toxics = current.get(stream);
        if (toxics == null) {
          return false;
        }
        update(toxics, Attributes.of(desired.getOrDefault(stream, Optional.empty())));
      }
    } catch (SocketTimeoutException | ToxiproxyServer.RejectedException _) {
      // The update is stuck, or another client deleted the toxic or the proxy.
      return false;
    }
    installed.putAll(current);
    return true;
  }

  /// Each update releases the data that the toxic is holding, so a cut must be the last one.
  private void update(Toxics toxics, Attributes target) throws IOException {
    if (toxics.bandwidth().getRate() != target.kilobytesPerSecond()) {
      server.call(UPDATE_TIMEOUT, () -> toxics.bandwidth().setRate(target.kilobytesPerSecond()));
    }
    Latency toxic = toxics.latency();
    if (toxic.getJitter() != target.jitterMillis()) {
      server.call(UPDATE_TIMEOUT, () -> toxic.setJitter(target.jitterMillis()));
    }
    if (toxic.getLatency() != target.latencyMillis()) {
      server.call(UPDATE_TIMEOUT, () -> toxic.setLatency(target.latencyMillis()));
    }
  }

  /// Replaces the proxy with a disabled one. No data may pass before the toxics are in place, and
  /// toxiproxy-java can't create a disabled proxy, so it starts on an ephemeral port that no node
  /// knows.
  private void recreate(Map<ToxicDirection, Optional<LinkState>> desired) throws IOException {
    server.delete(name);
    server.create(name, "127.0.0.1:0", upstream);
    server.setEnabled(name, false);
    Proxy proxy = server.proxy(name);
    server.call(() -> {
      proxy.setListen(listen.toString());
      return proxy;
    });
    add(desired);
  }

  private void add(Map<ToxicDirection, Optional<LinkState>> desired) throws IOException {
    ToxicList toxics = server.proxy(name).toxics();
    for (ToxicDirection stream : ToxicDirection.values()) {
      Attributes target = Attributes.of(desired.getOrDefault(stream, Optional.empty()));
      String suffix = stream.name().toLowerCase(Locale.ROOT);
      Toxics added =
          server.call(() ->
              new Toxics(
                  toxics.bandwidth("bandwidth-" + suffix, stream, target.kilobytesPerSecond()),
                  toxics.latency("delay-" + suffix, stream, target.latencyMillis())));
      update(added, target);
      installed.put(stream, added);
    }
  }
}
