package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.RunsToClean;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/// Proxies that terminated runs left on a shared Toxiproxy server, identified by the run tag in
/// their names.
///
/// The liveness of a runner on another machine or in a container can't be checked, so its proxies
/// are kept even with [RunsToClean#ALL].
public final class ProxyLeftovers implements Leftovers {
  private final Address server;
  private final ToxiproxyServer api;

  /// Creates an instance for one server.
  ///
  /// @param server the address of the server's API
  public ProxyLeftovers(Address server) {
    this.server = server;
    this.api = new ToxiproxyServer(server);
  }

  @Override
  public List<Leftover> list(RunsToClean scope) throws IOException {
    return api.proxies().stream()
        .sorted()
        .flatMap(proxy ->
            ToxiproxyLinks.run(proxy)
                .flatMap(OwnerTag::parse)
                .filter(tag -> tag.isIn(scope))
                .map(tag -> new Leftover(name(proxy), tag, () -> api.delete(proxy)))
                .stream())
        .toList();
  }

  /// Returns no processes. Anyone can create a proxy with a forged tag, so its name must not get a
  /// process stopped.
  @Override
  public Set<ProcessHandle> runners() {
    return Set.of();
  }

  private String name(String proxy) {
    return "proxy %s at %s".formatted(proxy, server);
  }
}
