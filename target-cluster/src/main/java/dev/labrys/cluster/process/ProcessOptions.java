package dev.labrys.cluster.process;

import dev.labrys.cluster.Links;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.NodeProvision;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/// The options of a process cluster.
///
/// @param cluster the options that apply to containers as well
/// @param network the network that connects the nodes
public record ProcessOptions(ClusterOptions cluster, Network network) {

  /// The network that connects the nodes.
  public enum Network {
    /// The loopback interface, with free ports.
    LOOPBACK,
    /// One network namespace and IP address per node, connected by a bridge. Requires root on
    /// Linux.
    NAMESPACES
  }

  /// Returns options for the nodes n1 to n`count` on the loopback interface.
  public static ProcessOptions of(Path folder, int count) {
    return of(ClusterOptions.of(folder, count));
  }

  /// Returns options for nodes on loopback, which start faster than containers.
  public static ProcessOptions of(ClusterOptions cluster) {
    return new ProcessOptions(cluster.withStartTimeout(Duration.ofSeconds(30)), Network.LOOPBACK);
  }

  /// Returns a copy with the given network.
  public ProcessOptions in(Network other) {
    return new ProcessOptions(cluster, other);
  }

  /// Returns a copy with the given links.
  public ProcessOptions withLinks(Links others) {
    return new ProcessOptions(cluster.withLinks(others), network);
  }

  /// Returns a copy with the given provisions.
  public ProcessOptions providing(Set<NodeProvision> others) {
    return new ProcessOptions(cluster.providing(others), network);
  }
}
