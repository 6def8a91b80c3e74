package dev.labrys.cluster.machine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// The nodes of a [MachineCluster], and their addresses.
final class NodeTable<N extends MachineNode> implements RunningNodes {

  private static final String CLIENT_LINK_PREFIX = "127.77.0.";

  private final SortedMap<NodeId, Entry<N>> entries = new TreeMap<>();

  /// The address to which the sender of each link connects.
  private final Map<DirectedLink, Address> routes = new HashMap<>();

  /// A node with the addresses of its ports; see [MachineCluster#add].
  record Entry<N>(N node, Map<String, Address> listening, Map<String, Address> published) {}

  void add(NodeId node, Entry<N> entry) {
    entries.put(node, entry);
  }

  List<NodeId> ids() {
    return List.copyOf(entries.keySet());
  }

  Entry<N> get(NodeId node) {
    Entry<N> entry = entries.get(node);
    if (entry == null) {
      throw new IllegalArgumentException(
          "unknown node %s; expected one of %s".formatted(node, ids()));
    }
    return entry;
  }

  Address listenAddress(NodeId node, String port) {
    Map<String, Address> ports = get(node).listening();
    Address address = ports.get(port);
    if (address == null) {
      throw new IllegalArgumentException(
          "%s has no port %s; its ports are %s"
              .formatted(node, port, new TreeSet<>(ports.keySet())));
    }
    return address;
  }

  /// Builds the links between the nodes.
  ///
  /// @param host the address at which a node reaches this machine
  void connectPeers(Links links, Function<NodeId, String> host) throws IOException {
    for (NodeId to : ids()) {
      for (NodeId from : ids()) {
        if (!from.equals(to)) {
          routes.put(
              DirectedLink.between(from, to),
              links.between(
                  new Party.Member(from), to, address(to, Program.PEER_PORT), host.apply(from)));
        }
      }
    }
  }

  /// Builds the links from clients to the nodes.
  ///
  /// @param mayLearnNames whether clients may learn the names of nodes. Each link then has the peer
  ///   port of its node, on an address of its own, to which they can resolve that name
  void connectClients(Links links, boolean mayLearnNames) throws IOException {
    Party clients = new Party.Clients();
    for (NodeId node : ids()) {
      Address upstream = address(node, Program.CLIENT_PORT);
      routes.put(
          DirectedLink.toNode(node),
          mayLearnNames
              ? links.between(
                  clients,
                  node,
                  upstream,
                  CLIENT_LINK_PREFIX + (ids().indexOf(node) + 1),
                  listenAddress(node, Program.PEER_PORT).port())
              : links.between(clients, node, upstream, MachineCluster.LOOPBACK));
    }
  }

  /// Returns the address at which `viewer` reaches a node.
  Address route(Party viewer, NodeId node) {
    get(node);
    DirectedLink link = new DirectedLink(viewer, new Party.Member(node));
    return Optional.ofNullable(routes.get(link))
        .orElseThrow(() -> new IllegalArgumentException("there is no link " + link));
  }

  @Override
  public Address address(NodeId node, String port) {
    return get(node).published().getOrDefault(port, listenAddress(node, port));
  }

  @Override
  public MachineNode node(NodeId node) {
    return get(node).node();
  }

  @Override
  public NodeState state(NodeId node) {
    try {
      return get(node).node().state();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Path data(NodeId node) throws IOException {
    Optional<Path> data = get(node).node().hostData();
    return data.orElseThrow(
        () -> new IOException("the data of %s is not accessible".formatted(node)));
  }

  @Override
  public boolean hasData(NodeId node) throws IOException {
    return get(node).node().hostData().isPresent();
  }
}
