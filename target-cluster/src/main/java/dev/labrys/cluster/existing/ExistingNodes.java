package dev.labrys.cluster.existing;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Leftovers;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The connection to the nodes of an existing cluster.
public interface ExistingNodes extends Closeable {
  ExistingNode get(NodeId node);

  /// Returns the links between the nodes, and probes what they support.
  Links links();

  /// Begins to inject faults: holds a lease on each host, and watches the nodes.
  ///
  /// @throws IOException if a host is unreachable, or another run holds a lease on it
  void acquire() throws IOException;

  /// Ends the leases, which undoes the remaining faults.
  void release() throws IOException;

  /// Reports the stalls and the loss of the hosts to `listener`.
  void watchHosts(Cluster.HostListener listener);

  /// Notes the nodes whose clients are cut off, so that they are not taken to be down.
  default void onClientsCut(Set<NodeId> nodes) {}

  /// Returns how long a supervisor may delay the start of a node.
  default Duration maxRestartDelay() {
    return Duration.ZERO;
  }

  /// Returns the faults that runs have left on the hosts.
  List<Leftovers> leftovers() throws IOException;

  /// Returns a line for each permission that is missing, with its consequence.
  default List<String> missingPermissions() {
    return List.of();
  }
}
