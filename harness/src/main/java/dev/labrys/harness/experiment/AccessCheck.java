package dev.labrys.harness.experiment;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.history.record.NodeStatus;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/// The result of a real request to one node of a running cluster. No data is modified.
///
/// @param problem why clients cannot use the node; empty if they can
/// @param status the status of the node, if it reports one
public record AccessCheck(Optional<String> problem, Optional<NodeStatus> status) {
  private static final int STATUS_ATTEMPTS = 5;

  /// Checks every node, given its client address.
  public static SequencedMap<NodeId, AccessCheck> of(
      RunningDriver driver, SequencedMap<NodeId, Address> nodes) throws IOException {
    driver.file().credentials().requireReadable();
    Program program = driver.program(RunningDriver.KEY_PREFIX);
    SequencedMap<NodeId, AccessCheck> results = new LinkedHashMap<>();
    try (Closeable _ = StartedCluster.closer(program)) {
      nodes.forEach((node, address) ->
          results.put(node, of(program, node, address, nodes, driver.isLockable())));
    }
    return results;
  }

  private static AccessCheck of(
      Program program,
      NodeId node,
      Address address,
      SequencedMap<NodeId, Address> all,
      boolean isLockable) {
    if (!address.isOpen()) {
      return new AccessCheck(Optional.of("accepts no clients"), Optional.empty());
    }
    SequencedMap<NodeId, Address> nodes = new LinkedHashMap<>(all);
    nodes.putFirst(node, address);
    try (Client client = program.client(nodes, Client.Routing.LEADER)) {
      if (program instanceof Program.KeyPrefix keys) {
        keys.checkAccess(node, address);
      }
      if (isLockable) {
        ClusterLock.read(client);
      }
    } catch (IOException | UncheckedIOException e) {
      return new AccessCheck(Optional.of(String.valueOf(e.getMessage())), Optional.empty());
    }
    Optional<NodeStatus> status = Optional.empty();
    for (int attempt = 0; attempt < STATUS_ATTEMPTS && status.isEmpty(); attempt++) {
      status =
          program.status(
              new Runbook.RemoteNode(node, List.copyOf(nodes.keySet()), address),
              Program.STATUS_TIMEOUT);
    }
    return new AccessCheck(Optional.empty(), status);
  }
}
