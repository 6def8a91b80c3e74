package dev.labrys.nemesis.links;

import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.nemesis.links.LinkProxy.Config;
import dev.labrys.nemesis.links.LinkProxy.Stream;
import dev.labrys.nemesis.links.ProxyServer.RejectedException;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import eu.rekawek.toxiproxy.model.ToxicList;
import eu.rekawek.toxiproxy.model.toxic.Latency;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// Toxics on Shopify's Toxiproxy, created before the first connection and never removed. Each
/// direction has one `latency` toxic, and a cut is a latency that outlasts any run.
///
/// No other toxic holds data back in every version: `timeout` drops bytes from the middle of a
/// connection, which a real network never does, and so does the removal of a toxic whose receiver
/// is not reading. If an update is stuck on such a receiver, the proxy is recreated, which closes
/// its connections.
final class PermanentToxics implements Toxics {
  private static final Duration UPDATE_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CUT_LATENCY = Duration.ofDays(3650);

  private final ExternalServer server;
  private final Config config;

  /// The toxic of each direction; empty while their state is unknown because a call failed.
  private final Map<Stream, Latency> delays = new EnumMap<>(Stream.class);

  /// False from the time the proxy is recreated until it has been enabled.
  private boolean isEnabled = true;

  /// The attributes of the toxic of one direction.
  private record Attributes(long latencyMillis, long jitterMillis) {
    static Attributes of(Optional<LinkState> state) throws IOException {
      if (state.isEmpty()) {
        return new Attributes(0, 0);
      }
      return switch (state.get()) {
        case LinkState.Blocked _ -> new Attributes(CUT_LATENCY.toMillis(), 0);
        case LinkState.Delayed(long delay, long jitter) ->
            new Attributes(Toxics.millis(delay), Toxics.millis(jitter));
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
    Map<Stream, Latency> current = Map.copyOf(delays);
    delays.clear();
    try {
      for (Stream stream : Stream.values()) {
        Latency delay = current.get(stream);
        if (delay == null) {
          return false;
        }
        update(delay, Attributes.of(desired.getOrDefault(stream, Optional.empty())));
      }
    } catch (SocketTimeoutException | RejectedException _) {
      // The update is stuck, or another client deleted the toxic or the proxy.
      return false;
    }
    delays.putAll(current);
    return true;
  }

  /// Each update releases the data that the toxic is holding, so a cut must be the last one.
  private void update(Latency toxic, Attributes target) throws IOException {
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
      update(delay, target);
      delays.put(stream, delay);
    }
  }
}
