package dev.labrys.cluster.machine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The nodes of a [MachineCluster], and their addresses.
final class NodeTable<N extends MachineNode> implements RunningNodes {

  private final SortedMap<NodeId, Entry<N>> entries = new TreeMap<>();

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

  @Override
  public Address address(NodeId node, String port) {
    return get(node).published().getOrDefault(port, listenAddress(node, port));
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
