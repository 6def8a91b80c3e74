package dev.labrys.harness.engine;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.NodeId;
import dev.labrys.harness.engine.audit.Connector;
import dev.labrys.history.record.ReplicaHash;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.EmulatingClient;
import dev.labrys.workload.Emulation;
import dev.labrys.workload.OperationRecorder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Connects clients that perform the actions of some models by their emulations.
record EmulatingConnector(Connector connector, Map<String, Emulation> emulations)
    implements Connector {
  @Override
  public ClientPool connect(
      List<NodeId> nodes,
      Client.Routing routing,
      OperationRecorder recorder,
      ClientPool.Listener listener) {
    return connector.connect(nodes, routing, recorder, listener).using(emulations);
  }

  @Override
  public Connector allowing(Duration minimum) {
    return new EmulatingConnector(connector.allowing(minimum), emulations);
  }

  @Override
  public boolean readsLocally(String model) {
    return connector.readsLocally(emulations.containsKey(model) ? EmulatingClient.MODEL : model);
  }

  @Override
  public ClientPool connectLocally(
      List<NodeId> nodes, OperationRecorder recorder, ClientPool.Listener listener) {
    return connector.connectLocally(nodes, recorder, listener).using(emulations);
  }

  @Override
  public Optional<ReplicaHash> hash(NodeId node) throws IOException {
    return connector.hash(node);
  }
}
