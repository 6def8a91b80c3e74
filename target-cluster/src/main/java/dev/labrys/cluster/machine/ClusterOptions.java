package dev.labrys.cluster.machine;

import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// The options that process and container clusters have in common.
///
/// @param folder the run folder, for node logs and data
/// @param nodes the nodes, all of which are members at the start
/// @param links the links between nodes, and from clients; closed with the cluster
/// @param startTimeout the maximum time for a node to become ready
/// @param provisions the setup steps that later faults require
public record ClusterOptions(
    Path folder,
    List<NodeId> nodes,
    Links links,
    Duration startTimeout,
    Set<NodeProvision> provisions) {

  public ClusterOptions {
    folder = folder.toAbsolutePath();
    nodes = List.copyOf(nodes);
    provisions = Set.copyOf(provisions);
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("a cluster needs at least one node");
    }
  }

  /// Returns options for the nodes n1 to n`count`, with direct links.
  public static ClusterOptions of(Path folder, int count) {
    return of(folder, IntStream.rangeClosed(1, count).mapToObj(NodeId::numbered).toList());
  }

  /// Returns options for the given nodes, with direct links.
  public static ClusterOptions of(Path folder, List<NodeId> nodes) {
    return new ClusterOptions(folder, nodes, Links.direct(), Duration.ofSeconds(60), Set.of());
  }

  /// Returns a copy with the given start timeout.
  public ClusterOptions withStartTimeout(Duration other) {
    return new ClusterOptions(folder, nodes, links, other, provisions);
  }

  /// Returns a copy with the given links.
  public ClusterOptions withLinks(Links others) {
    return new ClusterOptions(folder, nodes, others, startTimeout, provisions);
  }

  /// Returns a copy with the given provisions.
  public ClusterOptions providing(Set<NodeProvision> others) {
    return new ClusterOptions(folder, nodes, links, startTimeout, others);
  }
}
