package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.TryAll;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Routes links through Shopify's Toxiproxy, with one proxy for each node port and each party that
/// connects to it.
///
/// Traffic from one node to another can use two proxies, because either node may have opened the
/// connection: the upstream direction of the sender's proxy, and the downstream direction of the
/// receiver's.
public final class ToxiproxyLinks implements Links {

  /// The default port of the Toxiproxy API.
  public static final int DEFAULT_PORT = 8474;

  /// The reason why Shopify's server cannot drop messages.
  public static final String NO_MESSAGE_FAULTS =
      "Shopify's Toxiproxy does not see messages: use --links proxies";

  private static final int MAX_ATTEMPTS = 10;
  private static final Pattern NAME = Pattern.compile("labrys\\.([^.]+)\\.[^.]+\\.[^.]+");

  /// Matches a socket that is not listening (state 0A) in `/proc/net/tcp`, and captures its local
  /// port.
  private static final Pattern CONNECTION =
      Pattern.compile("(?m)^ *\\d+: \\w+:(\\w{4}) \\S+ (?!0A)");

  private final ToxiproxyServer server;
  private final String run;
  private final Map<Route, ToxicProxy> proxies = new LinkedHashMap<>();

  /// The ports of the server that were seen to have a connection.
  private final Set<Integer> connectedPorts = new HashSet<>();

  /// Identifies a proxy: `from` connects to a port of `to`.
  private record Route(Party from, Party to, Address port) {
    DirectedLink direction(ToxicDirection stream) {
      return stream == ToxicDirection.UPSTREAM
          ? new DirectedLink(from, to)
          : new DirectedLink(to, from);
    }
  }

  private ToxiproxyLinks(ToxiproxyServer server, String run) {
    this.server = server;
    this.run = run;
  }

  /// Creates links on the server whose API listens at `api`.
  ///
  /// @param run an alphanumeric run ID, unique on that server
  static ToxiproxyLinks at(Address api, String run) {
    return new ToxiproxyLinks(new ToxiproxyServer(api), run);
  }

  /// Creates links on an external server that other runs may share. [ProxyLeftovers] finds the
  /// proxies of a run that was killed.
  ///
  /// @throws IOException if the server is unreachable or runs on another machine
  public static ToxiproxyLinks shared(Address api) throws IOException {
    // An unreachable server must not be taken for one on another machine.
    List<String> _ = new ToxiproxyServer(api).proxies();
    try (ToxiproxyLinks probe = at(api, OwnerTag.next().text())) {
      Reachability.require(probe, api);
    }
    return at(api, OwnerTag.next().text());
  }

  /// Returns the ID of the run that owns a proxy, or empty if Labrys did not create it.
  static Optional<String> run(String proxy) {
    Matcher parts = NAME.matcher(proxy);
    return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
  }

  @Override
  public Optional<String> unsupportedReason() {
    return Optional.empty();
  }

  @Override
  public Optional<String> messagesUnsupportedReason() {
    return Optional.of(NO_MESSAGE_FAULTS);
  }

  @Override
  public synchronized Address between(
      Party from, NodeId to, Address upstream, String host, int port) throws IOException {
    Route link = new Route(from, new Party.Member(to), upstream);
    ToxicProxy proxy = proxies.get(link);
    if (proxy == null) {
      proxy = create(link, host, port);
      proxies.put(link, proxy);
    }
    return new Address(host, proxy.port());
  }

  /// Creates a proxy on a port outside the ephemeral range, because it must bind the same port
  /// whenever it is re-enabled.
  private ToxicProxy create(Route link, String host, int port) throws IOException {
    String name = "labrys.%s.%s.%s-%d".formatted(run, link.from(), link.to(), link.port().port());
    for (int attempt = 1; true; attempt++) {
      try {
        Address listen = new Address(host, port == ANY_PORT ? FreePorts.take(1).getFirst() : port);
        return ToxicProxy.create(server, name, listen, link.port());
      } catch (ToxiproxyServer.RejectedException e) {
        // Another program may take a free port at any time.
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  @Override
  public synchronized void awaitReconnected(NodeId node) throws IOException {
    for (Map.Entry<Route, ToxicProxy> proxy : proxies.entrySet()) {
      if (proxy.getKey().to().equals(new Party.Member(node))) {
        proxy.getValue().awaitAccepting();
      }
    }
  }

  /// Applies the states to all links, continuing after failures.
  @Override
  public synchronized void set(Map<DirectedLink, LinkState> linkStates) throws IOException {
    // A cut may close the connections.
    boolean _ = findConnections();
    TryAll.forEach(
        proxies.entrySet(),
        entry -> {
          Map<ToxicDirection, Optional<LinkState>> desired = new EnumMap<>(ToxicDirection.class);
          for (ToxicDirection stream : ToxicDirection.values()) {
            desired.put(
                stream, Optional.ofNullable(linkStates.get(entry.getKey().direction(stream))));
          }
          entry.getValue().set(desired);
        });
  }

  @Override
  public synchronized Optional<Set<DirectedLink>> used() throws IOException {
    if (!findConnections()) {
      return Optional.empty();
    }
    Set<DirectedLink> used = new HashSet<>();
    proxies.forEach((link, proxy) -> {
      if (connectedPorts.contains(proxy.port())) {
        Stream.of(ToxicDirection.values()).map(link::direction).forEach(used::add);
      }
    });
    return Optional.of(used);
  }

  /// Records the ports that have connections. The server does not report its traffic, but it runs
  /// on this machine, whose kernel lists its connections.
  ///
  /// @return whether that list is available
  private boolean findConnections() throws IOException {
    List<Path> tables =
        Stream.of("/proc/net/tcp", "/proc/net/tcp6")
            .map(Path::of)
            .filter(Files::isReadable)
            .toList();
    for (Path table : tables) {
      CONNECTION
          .matcher(Files.readString(table))
          .results()
          .forEach(row -> connectedPorts.add(Integer.parseInt(row.group(1), 16)));
    }
    return !tables.isEmpty();
  }

  /// Removes the proxies from the server.
  @Override
  public synchronized void close() throws IOException {
    List<ToxicProxy> deleted = List.copyOf(proxies.values());
    proxies.clear();
    TryAll.forEach(deleted, ToxicProxy::delete);
  }
}
