package dev.labrys.harness.engine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.existing.ExistingCluster;
import dev.labrys.history.record.NodeStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;

/// The result of a real request to one node of a running cluster. No data is modified.
///
/// @param problem why clients cannot use the node; empty if they can
/// @param status the status of the node, if it reports one
public record NodeAccessResult(Optional<String> problem, Optional<NodeStatus> status) {
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

  /// Checks a node of a cluster whose clients use the [prefix of all
  /// runs][ExistingClusterDriver#KEY_PREFIX].
  public static NodeAccessResult of(
      ExistingClusterDriver driver, Program program, ExistingCluster cluster, NodeId node) {
    Address address = cluster.address(node, new Party.Clients());
    if (!address.isOpen()) {
      return new NodeAccessResult(Optional.of("accepts no clients"), Optional.empty());
    }
    try (Client client =
        StartedCluster.client(
            program, cluster, cluster.nodes().indexOf(node), Client.Routing.LEADER)) {
      if (program instanceof Program.KeyPrefix keys) {
        keys.checkAccess(node, address);
      }
      if (driver.isLockable()) {
        ClusterLock.read(client);
      }
    } catch (IOException | UncheckedIOException e) {
      return new NodeAccessResult(Optional.of(String.valueOf(e.getMessage())), Optional.empty());
    }
    return new NodeAccessResult(Optional.empty(), cluster.status(node, STATUS_TIMEOUT));
  }
}
