package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.LinkState;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A proxy, and the impairments of its two directions.
final class LinkProxy {
  private final ProxyServer server;
  private final Config config;
  private final Toxics toxics;

  /// A direction of a proxy, as named by the server.
  enum Stream {
    UPSTREAM,
    DOWNSTREAM;

    String apiName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The name, listen address and upstream address of a proxy.
  record Config(String name, String listen, String upstream) {}

  /// Wraps an existing proxy.
  LinkProxy(ProxyServer server, Config config, Toxics toxics) {
    this.server = server;
    this.config = config;
    this.toxics = toxics;
  }

  /// Returns the address of the proxy.
  Address address(String host) {
    return new Address(host, port());
  }

  int port() {
    return Integer.parseInt(config.listen().substring(config.listen().lastIndexOf(':') + 1));
  }

  /// Sets the state of each direction. An empty state means no impairment.
  void set(Map<Stream, Optional<LinkState>> desired) throws IOException {
    toxics.set(desired);
  }

  /// Returns the streams that have carried bytes; empty if the server does not report that.
  Optional<Set<String>> usedStreams() throws IOException {
    return server.usedStreams(config.name());
  }

  void delete() throws IOException {
    server.delete(config.name());
  }
}
