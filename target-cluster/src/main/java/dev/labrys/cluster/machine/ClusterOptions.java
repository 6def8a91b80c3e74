package dev.labrys.cluster.machine;

import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The options that process and container clusters have in common.
///
/// @param folder the run folder, for node logs and data
/// @param nodes the initial members
/// @param spares additional nodes, which are initially stopped and not members
/// @param links the links between nodes, and from clients; closed with the cluster
/// @param startTimeout the maximum time for a node to become ready
/// @param provisions the setup steps that later faults require
public record ClusterOptions(
    Path folder,
    List<NodeId> nodes,
    List<NodeId> spares,
    Links links,
    Duration startTimeout,
    Set<NodeProvision> provisions) {

  public ClusterOptions {
    folder = folder.toAbsolutePath();
    nodes = List.copyOf(nodes);
    spares = List.copyOf(spares);
    provisions = Set.copyOf(provisions);
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("a cluster needs at least one node");
    }
    if (nodes.stream().anyMatch(spares::contains)) {
      throw new IllegalArgumentException("a node can't be both a member and a spare");
    }
  }

  /// Returns options for the nodes n1 to n`count`, with direct links and without spares.
  public static ClusterOptions of(Path folder, int count) {
    return new ClusterOptions(
        folder, numbered(1, count), List.of(), Links.direct(), Duration.ofSeconds(60), Set.of());
  }

  private static List<NodeId> numbered(int first, int count) {
    return IntStream.range(first, first + count).mapToObj(NodeId::numbered).toList();
  }

  /// Returns the members, followed by the spares.
  public List<NodeId> allNodes() {
    return Stream.concat(nodes.stream(), spares.stream()).toList();
  }

  /// Returns these options with `count` spares, numbered after the nodes.
  public ClusterOptions withSpares(int count) {
    List<NodeId> spareNodes = numbered(nodes.size() + 1, count);
    return new ClusterOptions(folder, nodes, spareNodes, links, startTimeout, provisions);
  }

  /// Returns a copy with the given start timeout.
  public ClusterOptions withStartTimeout(Duration other) {
    return new ClusterOptions(folder, nodes, spares, links, other, provisions);
  }

  /// Returns a copy with the given links.
  public ClusterOptions withLinks(Links others) {
    return new ClusterOptions(folder, nodes, spares, others, startTimeout, provisions);
  }

  /// Returns a copy with the given provisions.
  public ClusterOptions providing(Set<NodeProvision> others) {
    return new ClusterOptions(folder, nodes, spares, links, startTimeout, others);
  }
}
