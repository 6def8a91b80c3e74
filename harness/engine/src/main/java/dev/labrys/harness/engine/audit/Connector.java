package dev.labrys.harness.engine.audit;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.ReplicaHash;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Opens new connections to a real or simulated cluster.
public interface Connector {

  /// Returns a pool with one new client for each element of `nodes`. Each client is assigned to
  /// that node.
  ClientPool connect(
      List<NodeId> nodes,
      Client.Routing routing,
      OperationRecorder recorder,
      ClientPool.Listener listener);

  /// Returns a connector whose requests may take at least `minimum`. A simulated request takes no
  /// longer for returning more data, so by default nothing changes.
  default Connector allowing(Duration minimum) {
    return this;
  }

  /// Returns whether nodes can answer the reads of `model` from their own replicas.
  default boolean readsLocally(String model) {
    return false;
  }

  /// Like [#connect], but each client reads the replica of its own node.
  default ClientPool connectLocally(
      List<NodeId> nodes, OperationRecorder recorder, ClientPool.Listener listener) {
    throw new UnsupportedOperationException("the system has no local reads");
  }

  /// Asks `node` for the hash of its replica; empty if the system has no such request.
  ///
  /// @throws IOException if the request fails
  default Optional<ReplicaHash> hash(NodeId node) throws IOException {
    return Optional.empty();
  }
}
