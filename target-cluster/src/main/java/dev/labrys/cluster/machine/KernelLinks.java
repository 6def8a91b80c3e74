package dev.labrys.cluster.machine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Bridge;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.Host;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.LocalHost;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Direct links between nodes, whose packets a kernel drops and delays. This acts like an unplugged
/// cable, and works for any program.
///
/// Each node needs its own IP address. Nodes on a local bridge share one [PacketFilter], and a
/// [DelayLine] delays and throttles them. Otherwise, the host of each node filters what it
/// receives, and delays what it sends with netem.
///
/// A connection whose packets are dropped survives, and its data arrives after the cut, when TCP
/// retransmits. TCP needs acknowledgements, so both directions of a link are always cut together.
public final class KernelLinks implements Links {
  private static final String ONE_WAY_REASON =
      "dropping packets in one direction stalls TCP in both: use proxies, or cut both directions";

  private final Capabilities capabilities;
  private final Supplier<List<Endpoint>> endpoints;
  private final Map<HostLease, PacketFilter> filters = new ConcurrentHashMap<>();
  private final Map<NodeId, Integer> clientPorts = new ConcurrentHashMap<>();
  private final Set<String> usedNames = ConcurrentHashMap.newKeySet();

  /// The links to which a fault was ever applied.
  private final Set<DirectedLink> impaired = new HashSet<>();

  private Map<DirectedLink, LinkState> states = Map.of();
  private Optional<LocalBridge> bridge = Optional.empty();

  /// A node on a host of its own.
  ///
  /// @param address the IP address at which the other nodes see it
  /// @param runner the address at which it sees the clients; empty if that is unknown
  public record Endpoint(NodeId node, HostLease lease, String address, Optional<String> runner) {}

  /// The filter of a bridge, and the addresses on it.
  private static final class LocalBridge {
    private final Bridge device;
    private final HostLease lease = HostLease.local();
    private final PacketFilter filter;
    private final Map<Party, String> addresses = new HashMap<>();

    /// It is not started until the first delay, because it reads all traffic.
    private Optional<DelayLine> delayLine = Optional.empty();

    LocalBridge(Bridge device) {
      this.device = device;
      this.filter = PacketFilter.on(device, lease);
    }
  }

  private KernelLinks(Capabilities capabilities, Supplier<List<Endpoint>> endpoints) {
    this.capabilities = capabilities;
    this.endpoints = endpoints;
  }

  /// Creates links on a local bridge, which [#onBridge] names.
  ///
  /// @throws IOException if packet filtering is unavailable
  public static KernelLinks begin() throws IOException {
    KernelLinks links = new KernelLinks(probe(), List::of);
    if (links.unsupportedReason().isPresent()) {
      throw new IOException("can't drop packets: " + links.unsupportedReason().get());
    }
    return links;
  }

  /// Probes the capabilities of links on a local bridge.
  public static Capabilities probe() {
    Optional<String> problem = PacketFilter.dropProblem(LocalHost.INSTANCE);
    return capabilities(problem, problem, problem);
  }

  /// Creates links between hosts, and probes what they support.
  ///
  /// @param endpoints supplies the nodes that have a host at the moment
  public static KernelLinks between(Supplier<List<Endpoint>> endpoints) {
    List<Endpoint> nodes = endpoints.get();
    Optional<String> problem =
        addressProblem(nodes).or(() -> firstProblem(nodes, PacketFilter::dropProblem));
    Optional<String> hiddenClients =
        nodes.stream()
            .filter(node -> node.runner().isEmpty())
            .findFirst()
            .map(node ->
                "the address from which clients reach %s is unknown: this needs a 'shell' that uses SSH"
                    .formatted(node.node()));
    return new KernelLinks(
        capabilities(
            problem,
            problem.or(() -> hiddenClients),
            problem.or(() -> firstProblem(nodes, PacketFilter::delayProblem))),
        endpoints);
  }

  /// Returns links that support no faults, for the given reason.
  public static KernelLinks unavailable(String reason) {
    Optional<String> problem = Optional.of(reason);
    return new KernelLinks(capabilities(problem, problem, problem), List::of);
  }

  private static Optional<String> addressProblem(List<Endpoint> nodes) {
    for (Endpoint node : nodes) {
      for (Endpoint other : nodes) {
        if (!node.equals(other) && node.address().equals(other.address())) {
          return Optional.of(
              "this needs a host for each node, but %s and %s share %s"
                  .formatted(node.node(), other.node(), node.address()));
        }
        if (other.runner().equals(Optional.of(node.address()))) {
          return Optional.of(
              "Labrys shares the address %s with %s, so a partition would cut its connections: run it on another machine"
                  .formatted(node.address(), node.node()));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> firstProblem(
      List<Endpoint> nodes, Function<Host, Optional<String>> probe) {
    return nodes.stream().flatMap(node -> probe.apply(node.lease().host()).stream()).findFirst();
  }

  private static Capabilities capabilities(
      Optional<String> drops, Optional<String> clientCuts, Optional<String> delays) {
    return Capabilities.none()
        .probed(Set.of(Capability.CUT_LINKS, Capability.DROP_PACKETS), drops)
        .probed(Capability.CUT_CLIENTS, clientCuts)
        .probed(Set.of(Capability.DELAY_LINKS, Capability.LIMIT_BANDWIDTH), delays)
        .without(Capability.CLOSE_CONNECTIONS, drops.orElse("this needs proxies"))
        .without(Capability.CUT_ONE_WAY, drops.orElse(ONE_WAY_REASON))
        .without(
            Capability.DROP_MESSAGES, drops.orElse("TCP retransmits dropped packets: use proxies"));
  }

  @Override
  public Optional<String> unsupportedReason() {
    return capabilities.unsupportedReason(Capability.CUT_LINKS);
  }

  @Override
  public Capabilities add(Capabilities others) {
    return others.with(capabilities);
  }

  /// Sets the bridge that connects the nodes.
  ///
  /// @throws IOException if a bridge has already been set
  @Override
  public synchronized void onBridge(Bridge device) throws IOException {
    if (bridge.isPresent()) {
      throw new IOException("these links belong to another cluster");
    }
    BridgeTap.prepare();
    bridge = Optional.of(new LocalBridge(device));
  }

  /// Returns `upstream` because connections are direct.
  @Override
  public synchronized Address between(
      Party from, NodeId to, Address upstream, String host, int port) throws IOException {
    if (bridge.isEmpty() && unsupportedReason().isEmpty() && endpoints.get().isEmpty()) {
      throw new IOException(
          "kernel links require each node to have its own address on a local bridge");
    }
    if (from instanceof Party.Clients) {
      clientPorts.put(to, upstream.port());
    }
    if (bridge.isPresent() && from instanceof Party.Member) {
      bridge.get().addresses.put(new Party.Member(to), upstream.host());
      bridge.get().addresses.put(new Party.Clients(), host);
    }
    return upstream;
  }

  @Override
  public synchronized void set(Map<DirectedLink, LinkState> desired) throws IOException {
    desired.forEach((link, state) -> {
      capabilities.require(
          state.unthrottled().orElse(state) instanceof LinkState.Unreliable
              ? Capability.DROP_MESSAGES
              : Capability.CUT_LINKS);
      if (state == LinkState.Blocked.HELD
          && !state.equals(desired.get(new DirectedLink(link.to(), link.from())))) {
        throw new UnsupportedOperationException(ONE_WAY_REASON);
      }
    });
    states = new LinkedHashMap<>(desired);
    impaired.addAll(desired.keySet());
    apply();
  }

  /// Applies the current states again, because a node has a new host or address.
  public synchronized void apply() throws IOException {
    if (bridge.isPresent()) {
      apply(bridge.get());
    } else {
      List<Endpoint> nodes = endpoints.get();
      TryAll.forEachInParallel(nodes, node -> apply(node, nodes));
    }
  }

  private void apply(LocalBridge local) throws IOException {
    List<PacketFilter.Rule> rules = new ArrayList<>();
    Map<AddressPair, Shaping> delays = new LinkedHashMap<>();
    for (Map.Entry<DirectedLink, LinkState> entry : states.entrySet()) {
      DirectedLink link = entry.getKey();
      AddressPair pair = new AddressPair(address(local, link.from()), address(local, link.to()));
      Shaping.of(entry.getValue()).ifPresent(delay -> delays.put(pair, delay));
      rules.add(
          new PacketFilter.Rule(
              link,
              PacketFilter.match("saddr", pair.from())
                  + " "
                  + PacketFilter.match("daddr", pair.to()),
              lost(entry.getValue()),
              delays.containsKey(pair)));
    }
    if (local.delayLine.isEmpty() && !delays.isEmpty()) {
      // Packets differ between runs anyway, so the seed of the run would reproduce nothing.
      local.delayLine = Optional.of(DelayLine.start(local.device, new Seed(0).stream("jitter")));
    }
    // Between these steps, a packet may be lost or delivered twice, as IP allows.
    usedNames.addAll(local.filter.replace(rules, new LinkedHashMap<>()));
    if (local.delayLine.isPresent()) {
      local.delayLine.get().set(delays);
    }
  }

  private static String address(LocalBridge local, Party party) throws IOException {
    return Optional.ofNullable(local.addresses.get(party))
        .orElseThrow(() -> new IOException("the address of %s is unknown".formatted(party)));
  }

  private void apply(Endpoint node, List<Endpoint> all) throws IOException {
    List<PacketFilter.Rule> rules = new ArrayList<>();
    SequencedMap<String, Optional<Shaping>> delays = new LinkedHashMap<>();
    for (Endpoint peer : all) {
      if (!peer.equals(node)) {
        DirectedLink inbound = DirectedLink.between(peer.node(), node.node());
        state(inbound)
            .ifPresent(state ->
                rules.add(
                    new PacketFilter.Rule(
                        inbound, PacketFilter.match("saddr", peer.address()), lost(state), false)));
        delays.put(
            peer.address(),
            state(DirectedLink.between(node.node(), peer.node())).flatMap(Shaping::of));
      }
    }
    DirectedLink requests = DirectedLink.toNode(node.node());
    if (states.containsKey(requests)) {
      capabilities.require(Capability.CUT_CLIENTS);
      String match =
          PacketFilter.match("saddr", node.runner().orElseThrow())
              + " tcp dport "
              + clientPorts.get(node.node());
      rules.add(new PacketFilter.Rule(requests, match, PacketFilter.ALL, false));
    }
    if (delays.values().stream().allMatch(Optional::isEmpty)) {
      delays.clear();
    }
    usedNames.addAll(
        filters.computeIfAbsent(node.lease(), PacketFilter::on).replace(rules, delays));
  }

  private Optional<LinkState> state(DirectedLink link) {
    return Optional.ofNullable(states.get(link));
  }

  private static int lost(LinkState state) {
    return switch (state) {
      case LinkState.Blocked _ -> PacketFilter.ALL;
      case LinkState.Lossy lossy -> lossy.lost();
      case LinkState.Throttled throttled -> throttled.rest().map(KernelLinks::lost).orElse(0);
      case LinkState.Delayed _, LinkState.Unreliable _ -> 0;
    };
  }

  /// Returns the links that carried packets while they had a fault, as of the last change.
  @Override
  public synchronized Optional<Set<DirectedLink>> used() {
    return Optional.of(
        impaired.stream()
            .filter(link -> usedNames.contains(link.toString()))
            .collect(Collectors.toSet()));
  }

  /// Removes the rules of a bridge. Those of a host end with its lease.
  @Override
  public synchronized void close() throws IOException {
    if (bridge.isPresent()) {
      bridge.get().delayLine.ifPresent(DelayLine::close);
      bridge.get().lease.close();
    }
  }
}
