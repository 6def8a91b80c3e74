package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.nemesis.toxiproxy.Toxiproxy;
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
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Routes links through Toxiproxy, with one proxy for each node port and each party that connects
/// to it. The Toxiproxy can be embedded or external. An external one needs only the standard
/// toxics.
///
/// Traffic from one node to another can use two proxies, because either node may have opened the
/// connection: the upstream direction of the sender's proxy, and the downstream direction of the
/// receiver's.
public final class LinkProxies implements Links {

  /// The default port of the Toxiproxy API.
  public static final int DEFAULT_PORT = 8474;

  /// The reason why Shopify's server cannot drop messages.
  public static final String NO_MESSAGE_FAULTS =
      "message faults require the Toxiproxy built into Labrys";

  private static final int MAX_ATTEMPTS = 10;
  private static final Pattern NAME = Pattern.compile("labrys\\.([^.]+)\\.[^.]+\\.[^.]+");

  /// Matches a socket that is not listening (state 0A) in `/proc/net/tcp`, and captures its local
  /// port.
  private static final Pattern CONNECTION =
      Pattern.compile("(?m)^ *\\d+: \\w+:(\\w{4}) \\S+ (?!0A)");

  private final ProxyServer server;
  private final String run;
  private final Map<Link, LinkProxy> proxies = new LinkedHashMap<>();

  /// The ports of an external server that were seen to have a connection.
  private final Set<Integer> connectedPorts = new HashSet<>();

  /// The framing of peer messages; empty if it is unknown.
  private final Optional<String> framing;

  private volatile Consumer<DirectedLink> interceptor = _ -> {};

  /// Identifies a proxy: `from` connects to a port of `to`.
  private record Link(Party from, Party to, Address port) {
    DirectedLink direction(LinkProxy.Stream stream) {
      return stream == LinkProxy.Stream.UPSTREAM
          ? new DirectedLink(from, to)
          : new DirectedLink(to, from);
    }
  }

  private LinkProxies(ProxyServer server, String run, Optional<String> framing) {
    this.framing = framing;
    this.server = server;
    this.run = run;
  }

  /// Creates links on an embedded Toxiproxy.
  ///
  /// @param run an alphanumeric run ID, unique within that Toxiproxy
  public static LinkProxies in(Toxiproxy embedded, String run) {
    return new LinkProxies(new EmbeddedServer(embedded), run, Optional.empty());
  }

  /// Creates links on the server whose API listens at `api`.
  ///
  /// @param run an alphanumeric run ID, unique on that server
  static LinkProxies at(Address api, String run) {
    return new LinkProxies(new ExternalServer(api), run, Optional.empty());
  }

  /// Returns a temporary proxy for testing what the server supports.
  private static LinkProxy.Config probe(String run) {
    return new LinkProxy.Config(
        "labrys.%s.probe.probe".formatted(run), "127.0.0.1:0", "127.0.0.1:9");
  }

  /// Returns new links that split traffic into messages using `framing`, which enables message
  /// faults if the server supports them. Must be called before any proxy is created.
  public synchronized LinkProxies withFraming(String framing) throws IOException {
    if (!proxies.isEmpty()) {
      throw new IllegalStateException("the framing must be set before proxies are created");
    }

    if (server instanceof EmbeddedServer embedded) {
      DynamicToxics.requireFraming(embedded, probe(run), framing);
    }
    return new LinkProxies(server, run, Optional.of(framing));
  }

  /// Creates links on an external server that other runs may share. [ProxyLeftovers] finds the
  /// proxies of a run that was killed.
  ///
  /// @throws IOException if the server is unreachable or runs on another machine
  public static LinkProxies shared(Address api) throws IOException {
    // An unreachable server must not be taken for one on another machine.
    List<String> _ = new ExternalServer(api).proxies();
    try (LinkProxies probe = at(api, RunTag.next().text())) {
      Reachability.require(probe, api);
    }
    return at(api, RunTag.next().text());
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
    if (framing.isEmpty()) {
      return Optional.of("this needs the field 'framing' in the system file");
    }
    return server instanceof EmbeddedServer ? Optional.empty() : Optional.of(NO_MESSAGE_FAULTS);
  }

  @Override
  public boolean canIntercept() {
    return server instanceof EmbeddedServer;
  }

  @Override
  public void intercept(Consumer<DirectedLink> listener) {
    interceptor = listener;
  }

  @Override
  public synchronized Address between(
      Party from, NodeId to, Address upstream, String host, int port) throws IOException {
    Link link = new Link(from, new Party.Member(to), upstream);
    LinkProxy proxy = proxies.get(link);
    if (proxy == null) {
      proxy = create(link, host, port);
      proxies.put(link, proxy);
    }
    return proxy.address(host);
  }

  /// Creates a proxy on a port outside the ephemeral range, because it must bind the same port
  /// whenever it is re-enabled.
  private LinkProxy create(Link link, String host, int port) throws IOException {
    String name = "labrys.%s.%s.%s-%d".formatted(run, link.from(), link.to(), link.port().port());
    LinkProxy.Config config = create(name, link.port().toString(), host, port);
    if (server instanceof EmbeddedServer(Toxiproxy embedded)) {
      DirectedLink upstream = new DirectedLink(link.from(), link.to());
      DirectedLink downstream = new DirectedLink(link.to(), link.from());
      embedded.intercept(
          name, () -> interceptor.accept(upstream), () -> interceptor.accept(downstream));
    }
    return new LinkProxy(server, config, toxics(config));
  }

  /// Creates a proxy, retrying if the server rejects it. Another program may take a free port at
  /// any time.
  private LinkProxy.Config create(String name, String upstream, String host, int port)
      throws IOException {
    for (int attempt = 1; true; attempt++) {
      int listenPort = port == ANY_PORT ? FreePorts.take(1).getFirst() : port;
      String listen = new Address(host, listenPort).toString();
      try {
        LinkProxy.Config config = new LinkProxy.Config(name, listen, upstream);
        server.create(config);
        return config;
      } catch (ProxyServer.RejectedException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private Toxics toxics(LinkProxy.Config config) throws IOException {
    if (server instanceof ExternalServer external) {
      try {
        return PermanentToxics.of(external, config);
      } catch (IOException e) {
        server.delete(config.name());
        throw e;
      }
    }
    return new DynamicToxics((EmbeddedServer) server, config, framing.orElse(""));
  }

  /// Applies the states to all links, continuing after failures.
  @Override
  public synchronized void set(Map<DirectedLink, LinkState> linkStates) throws IOException {
    // A cut may close the connections.
    boolean _ = findConnections();
    BestEffort.forEach(
        proxies.entrySet(),
        entry -> {
          Map<LinkProxy.Stream, Optional<LinkState>> desired =
              new EnumMap<>(LinkProxy.Stream.class);
          for (LinkProxy.Stream stream : LinkProxy.Stream.values()) {
            desired.put(
                stream, Optional.ofNullable(linkStates.get(entry.getKey().direction(stream))));
          }
          entry.getValue().set(desired);
        });
  }

  @Override
  public synchronized Optional<Set<DirectedLink>> used() throws IOException {
    Set<DirectedLink> used = new HashSet<>();
    boolean seesConnections = findConnections();
    for (Map.Entry<Link, LinkProxy> entry : proxies.entrySet()) {
      Optional<Set<String>> streams = entry.getValue().usedStreams();
      if (streams.isEmpty() && !seesConnections) {
        return Optional.empty();
      }
      for (LinkProxy.Stream stream : LinkProxy.Stream.values()) {
        if (streams
            .map(names -> names.contains(stream.apiName()))
            .orElse(connectedPorts.contains(entry.getValue().port()))) {
          used.add(entry.getKey().direction(stream));
        }
      }
    }
    return Optional.of(used);
  }

  /// Records the ports that have connections. An external server does not report its traffic, but
  /// it runs on this machine, whose kernel lists its connections.
  ///
  /// @return whether that list is available
  private boolean findConnections() throws IOException {
    List<Path> tables =
        Stream.of("/proc/net/tcp", "/proc/net/tcp6")
            .map(Path::of)
            .filter(table -> server instanceof ExternalServer && Files.isReadable(table))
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
    List<LinkProxy> deleted = List.copyOf(proxies.values());
    proxies.clear();
    BestEffort.forEach(deleted, LinkProxy::delete);
  }
}
