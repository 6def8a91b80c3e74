package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.TryAll;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.model.Toxic;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The links of an existing cluster, through proxies that its owner has set up on Toxiproxy
/// servers.
///
/// A cut disables a proxy, which closes its connections and refuses new ones. Toxics that Labrys
/// did not create are left alone. If the runner dies, a lease on this machine runs [#main] to heal
/// the links.
public final class ExistingProxies implements Links {
  private static final String TOXIC_PREFIX = "labrys-";
  private static final HostLease.Change FAULT = new HostLease.Change("proxies");

  private final Map<DirectedLink, URI> proxies;
  private final HostLease lease;
  private final Optional<String> problem;
  private final Map<URI, State> applied = new ConcurrentHashMap<>();

  /// The state of a proxy.
  private record State(boolean isCut, Map<ToxicDirection, ToxicProxy.Attributes> toxics) {
    static final State HEALTHY = new State(false, Map.of());
  }

  /// @param proxies the URL of the proxy through which one node connects to another
  public ExistingProxies(Map<DirectedLink, URI> proxies, HostLease lease) {
    this.proxies = Map.copyOf(proxies);
    this.lease = lease;
    this.problem = probe(proxies.values());
  }

  private static Optional<String> probe(Collection<URI> urls) {
    try {
      TryAll.forEachInParallel(urls, url -> server(url).find(name(url)));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("check 'toxiproxy' in the cluster file: " + e.getMessage());
    }
  }

  private static ToxiproxyServer server(URI url) {
    return new ToxiproxyServer(
        new Address(
            url.getHost().replaceAll("[\\[\\]]", ""), url.getPort() < 0 ? 80 : url.getPort()));
  }

  private static String name(URI url) {
    return url.getPath().substring("/proxies/".length());
  }

  /// Heals the proxies at the given URLs.
  public static void main(String... urls) throws IOException {
    TryAll.forEach(List.of(urls), url -> apply(URI.create(url), State.HEALTHY));
  }

  @Override
  public Optional<String> unsupportedReason() {
    return problem;
  }

  @Override
  public Capabilities add(Capabilities others) {
    return Links.super
        .add(others)
        .without(Capability.CUT_ONE_WAY, "disabling a proxy cuts both directions")
        .without(
            Capability.CUT_CLIENTS,
            "clients don't use the proxies: replace 'toxiproxy' with 'shell' and 'peer'")
        .without(
            Capability.DROP_PACKETS,
            "a proxy sees bytes, not packets: replace 'toxiproxy' with 'shell' and 'peer'");
  }

  @Override
  public Address between(Party from, NodeId to, Address upstream, String host, int port) {
    return upstream;
  }

  @Override
  public synchronized void set(Map<DirectedLink, LinkState> states) throws IOException {
    if (!states.isEmpty() && !lease.isArmed(FAULT)) {
      List<String> undo =
          new ArrayList<>(
              List.of(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-cp",
                  System.getProperty("java.class.path"),
                  ExistingProxies.class.getName()));
      proxies.values().forEach(url -> undo.add(url.toString()));
      lease.arm(FAULT, undo);
    }
    TryAll.forEachInParallel(
        proxies.entrySet(),
        proxy -> {
          State desired = stateOf(proxy.getKey(), states);
          if (lease.isArmed(FAULT) && !desired.equals(applied.remove(proxy.getValue()))) {
            apply(proxy.getValue(), desired);
          }
          applied.put(proxy.getValue(), desired);
        });
    if (states.isEmpty()) {
      lease.disarm(FAULT);
    }
  }

  private static State stateOf(DirectedLink link, Map<DirectedLink, LinkState> states)
      throws IOException {
    Map<ToxicDirection, ToxicProxy.Attributes> toxics = new EnumMap<>(ToxicDirection.class);
    boolean isCut = false;
    for (ToxicDirection direction : ToxicDirection.values()) {
      switch (states.get(
          direction == ToxicDirection.UPSTREAM ? link : new DirectedLink(link.to(), link.from()))) {
        case null -> {}
        case LinkState.Blocked _ -> isCut = true;
        case LinkState other -> toxics.put(direction, ToxicProxy.Attributes.of(Optional.of(other)));
      }
    }
    return new State(isCut, toxics);
  }

  /// A cut begins before the toxics change, and ends after that.
  private static void apply(URI url, State state) throws IOException {
    ToxiproxyServer server = server(url);
    Proxy proxy = server.find(name(url));
    server.call(() -> {
      if (state.isCut()) {
        proxy.disable();
      }
      for (Toxic toxic : proxy.toxics().getAll()) {
        if (toxic.getName().startsWith(TOXIC_PREFIX)) {
          toxic.remove();
        }
      }
      for (Map.Entry<ToxicDirection, ToxicProxy.Attributes> each : state.toxics().entrySet()) {
        String name = TOXIC_PREFIX + each.getKey();
        ToxicProxy.Attributes target = each.getValue();
        proxy.toxics().bandwidth(name + "-bandwidth", each.getKey(), target.kilobytesPerSecond());
        proxy
            .toxics()
            .latency(name, each.getKey(), target.latencyMillis())
            .setJitter(target.jitterMillis());
      }
      if (!state.isCut()) {
        proxy.enable();
      }
      return proxy;
    });
  }

  @Override
  public void close() throws IOException {
    set(Map.of());
  }
}
