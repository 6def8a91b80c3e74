package dev.labrys.nemesis.links;

import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.nemesis.links.LinkProxy.Config;
import dev.labrys.nemesis.links.LinkProxy.Stream;
import dev.labrys.nemesis.links.ProxyServer.RejectedException;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import eu.rekawek.toxiproxy.model.ToxicList;
import eu.rekawek.toxiproxy.model.toxic.Bandwidth;
import eu.rekawek.toxiproxy.model.toxic.Latency;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// Toxics on Shopify's Toxiproxy, created before the first connection and never removed. Each
/// direction has a `latency` toxic followed by a gate: a `bandwidth` toxic with a rate of zero,
/// which its toxicity switches on and off. Raising the rate instead would crash the server, which
/// changes attributes while connections are still using them.
///
/// When a toxic is removed, that server drops any data it can't forward within five seconds, for
/// example because of a closed gate or a dead node. Toxics are therefore only updated, and the
/// latency only while the gate after it is open. If an update takes nearly that long because the
/// receiver is not reading, the proxy is recreated, which closes its connections. A real network
/// can break a connection, but never drops bytes from the middle of one.
final class PermanentToxics implements Toxics {
  /// The timeout of an update, which is shorter than the five seconds after which the server drops
  /// data.
  private static final Duration UPDATE_TIMEOUT = Duration.ofSeconds(3);

  private final ExternalServer server;
  private final Config config;

  /// The toxics of each direction; empty while their state is unknown because a call failed.
  private final Map<Stream, Chain> chains = new EnumMap<>(Stream.class);

  /// False from the time the proxy is recreated until it has been enabled.
  private boolean isEnabled = true;

  private record Chain(Latency delay, Bandwidth gate) {}

  /// The attributes of the toxics of one direction.
  private record Attributes(long latencyMillis, long jitterMillis, boolean isBlocked) {
    static Attributes of(Optional<LinkState> state) throws IOException {
      if (state.isEmpty()) {
        return new Attributes(0, 0, false);
      }
      return switch (state.get()) {
        case LinkState.Blocked _ -> new Attributes(0, 0, true);
        case LinkState.Delayed(long delay, long jitter) ->
            new Attributes(Toxics.millis(delay), Toxics.millis(jitter), false);
        case LinkState.Unreliable _ ->
            throw new IOException("this Toxiproxy server does not support message faults");
        case LinkState.Lossy _ -> throw new UnsupportedOperationException(Links.NO_PACKETS);
      };
    }
  }

  private PermanentToxics(ExternalServer server, Config config) {
    this.server = server;
    this.config = config;
  }

  /// Adds the toxics to a new proxy.
  static PermanentToxics of(ExternalServer server, Config config) throws IOException {
    PermanentToxics toxics = new PermanentToxics(server, config);
    toxics.add(Map.of());
    return toxics;
  }

  @Override
  public void set(Map<Stream, Optional<LinkState>> desired) throws IOException {
    if (!tryUpdate(desired)) {
      isEnabled = false;
      recreate(desired);
    }
    if (!isEnabled) {
      server.setEnabled(config.name(), true);
      isEnabled = true;
    }
  }

  private boolean tryUpdate(Map<Stream, Optional<LinkState>> desired) throws IOException {
    Map<Stream, Chain> current = Map.copyOf(chains);
    chains.clear();
    try {
      for (Stream stream : Stream.values()) {
        Chain chain = current.get(stream);
        if (chain == null) {
          return false;
        }
        update(chain, Attributes.of(desired.getOrDefault(stream, Optional.empty())));
      }
    } catch (SocketTimeoutException | RejectedException _) {
      // The update is stuck, or another client deleted the toxic or the proxy.
      return false;
    }
    chains.putAll(current);
    return true;
  }

  private void update(Chain chain, Attributes target) throws IOException {
    if ((chain.gate().getToxicity() > 0) != target.isBlocked()) {
      server.call(
          UPDATE_TIMEOUT,
          () -> {
            chain.gate().setToxicity(target.isBlocked() ? 1 : 0);
            return chain;
          });
    }
    if (target.isBlocked()) {
      return;
    }
    if (chain.delay().getLatency() != target.latencyMillis()) {
      server.call(UPDATE_TIMEOUT, () -> chain.delay().setLatency(target.latencyMillis()));
    }
    if (chain.delay().getJitter() != target.jitterMillis()) {
      server.call(UPDATE_TIMEOUT, () -> chain.delay().setJitter(target.jitterMillis()));
    }
  }

  /// Replaces the proxy with a disabled one. No data may pass before the toxics are in place, and
  /// toxiproxy-java can't create a disabled proxy, so it starts on an ephemeral port that no node
  /// knows.
  private void recreate(Map<Stream, Optional<LinkState>> desired) throws IOException {
    server.delete(config.name());
    server.create(new Config(config.name(), "127.0.0.1:0", config.upstream()));
    server.setEnabled(config.name(), false);
    Proxy proxy = server.proxy(config.name());
    server.call(() -> {
      proxy.setListen(config.listen());
      return proxy;
    });
    add(desired);
  }

  private void add(Map<Stream, Optional<LinkState>> desired) throws IOException {
    ToxicList toxics = server.proxy(config.name()).toxics();
    for (Stream stream : Stream.values()) {
      Attributes target = Attributes.of(desired.getOrDefault(stream, Optional.empty()));
      ToxicDirection direction = ToxicDirection.valueOf(stream.name());
      Latency delay =
          server.call(
              () -> toxics.latency("delay-" + stream.apiName(), direction, target.latencyMillis()));
      Bandwidth gate =
          server.call(() -> toxics.bandwidth("gate-" + stream.apiName(), direction, 0));
      Chain chain = new Chain(delay, gate);
      update(chain, target);
      chains.put(stream, chain);
    }
  }
}
