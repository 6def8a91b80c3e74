package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import dev.labrys.nemesis.toxiproxy.internal.Limits;
import dev.labrys.nemesis.toxiproxy.toxic.Toxic;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// The registry of proxies. Callers must synchronize on this object.
final class Proxies {
  private final Map<String, Proxy> byName = new TreeMap<>();
  private final List<EventLoop> loops;
  private final Function<String, RandomGenerator> randoms;
  private final Metrics metrics;

  /// The addresses from which connections are accepted; empty for all.
  private volatile Optional<Set<InetAddress>> accepted = Optional.empty();

  private int createdCount;

  /// @param loops the event loops among which proxies are distributed
  /// @param randoms returns an independent random generator for each proxy name
  Proxies(List<EventLoop> loops, Function<String, RandomGenerator> randoms, Metrics metrics) {
    this.loops = List.copyOf(loops);
    this.randoms = randoms;
    this.metrics = metrics;
  }

  Collection<Proxy> all() {
    return byName.values();
  }

  Proxy proxy(String name) throws ApiException {
    return Optional.ofNullable(byName.get(name))
        .orElseThrow(() -> new ApiException(404, "proxy not found"));
  }

  Proxy create(Proxy.Config config) throws ApiException, IOException {
    if (byName.containsKey(config.name())) {
      throw new ApiException(409, "proxy already exists");
    }
    return register(config);
  }

  private Proxy register(Proxy.Config config) throws ApiException, IOException {
    if (byName.size() >= Limits.PROXIES && !byName.containsKey(config.name())) {
      throw ApiException.tooMany("proxies", Limits.PROXIES);
    }
    EventLoop loop = loops.get(createdCount++ % loops.size());
    Proxy proxy = new Proxy(config, loop, randoms.apply(config.name()), metrics, this::isAccepted);
    if (config.isEnabled()) {
      proxy.enable();
    }
    byName.put(config.name(), proxy);
    return proxy;
  }

  /// An update of a proxy. Empty fields are left unchanged.
  record Change(Optional<String> listen, Optional<String> upstream, Optional<Boolean> enabled) {}

  void update(Proxy proxy, Change change) throws IOException {
    boolean shouldEnable = change.enabled().orElse(proxy.isEnabled());
    String listen = change.listen().orElse(proxy.listen());
    String upstream = change.upstream().orElse(proxy.upstream());
    if (proxy.differs(listen, upstream)) {
      proxy.move(listen, upstream);
    }
    if (shouldEnable) {
      proxy.enable();
    } else {
      proxy.disable();
    }
  }

  void delete(Proxy proxy) throws IOException {
    byName.remove(proxy.name());
    proxy.disable();
  }

  /// Keeps, replaces or creates the given proxies, and adds each to `created`.
  void populate(List<Proxy.Config> all, List<Proxy> created) throws ApiException, IOException {
    for (Proxy.Config config : all) {
      Proxy existing = byName.get(config.name());
      created.add(existing == null ? register(config) : replace(existing, config));
    }
  }

  private Proxy replace(Proxy existing, Proxy.Config config) throws ApiException, IOException {
    if (!existing.differs(config.listen(), config.upstream())) {
      return existing;
    }
    existing.disable();
    return register(config);
  }

  /// Enables all proxies, and removes all toxics.
  void reset() throws IOException {
    for (Proxy proxy : byName.values()) {
      proxy.enable();
      for (Toxic toxic : proxy.toxics()) {
        proxy.remove(toxic);
      }
    }
  }

  void add(Proxy proxy, Toxic toxic) throws ApiException, IOException {
    if (proxy.toxics().size() >= Limits.TOXICS_PER_PROXY) {
      throw ApiException.tooMany("toxics", Limits.TOXICS_PER_PROXY);
    }
    proxy.add(toxic);
  }

  /// Disables all proxies.
  void close() throws IOException {
    for (Proxy proxy : new ArrayList<>(byName.values())) {
      proxy.disable();
    }
    byName.clear();
  }

  void acceptOnly(Set<InetAddress> senders) {
    accepted = Optional.of(Set.copyOf(senders));
  }

  /// Called by the event loops.
  private boolean isAccepted(InetAddress sender) {
    return sender.isLoopbackAddress()
        || accepted.map(senders -> senders.contains(sender)).orElse(true);
  }
}
