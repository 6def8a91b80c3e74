package dev.labrys.harness.engine;

import dev.labrys.checker.run.liveness.LivenessCheck;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.PaddingClient;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.harness.engine.audit.Connector;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.ReplicaHash;
import dev.labrys.simulator.server.Fibers;
import dev.labrys.workload.AdaptiveTimeout;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import dev.labrys.workload.Preload;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Connects the blocking clients of a program to its cluster.
///
/// @param timeout the timeout of a request
/// @param maxTimeout the limit up to which that grows if replies are slow
/// @param valueSize the bytes to which the values of the load are padded; 0 if they are not
public record ProgramConnector(
    Program program,
    Cluster cluster,
    Duration timeout,
    Duration maxTimeout,
    int valueSize,
    Timeline timeline)
    implements Connector {
  ProgramConnector(Program program, Cluster cluster, Experiment experiment, Timeline timeline) {
    this(
        program,
        cluster,
        experiment.load().timeout(),
        Duration.ofNanos(LivenessCheck.patienceNanos(experiment.nemesis().recovery().toNanos())),
        experiment.load().valueSize(),
        timeline);
  }

  @Override
  public ClientPool connect(
      List<NodeId> nodes,
      Client.Routing routing,
      OperationRecorder recorder,
      ClientPool.Listener listener) {
    List<Client> clients =
        nodes.stream()
            .map(node ->
                StartedCluster.client(program, cluster, cluster.nodes().indexOf(node), routing))
            .toList();
    return pool(clients, recorder, listener);
  }

  @Override
  public Connector allowing(Duration minimum) {
    return minimum.compareTo(timeout) > 0
        ? new ProgramConnector(program, cluster, minimum, maxTimeout, valueSize, timeline)
        : this;
  }

  @Override
  public boolean readsLocally(String model) {
    return program instanceof Program.Replicas replicas && replicas.readsLocally(model);
  }

  @Override
  public ClientPool connectLocally(
      List<NodeId> nodes, OperationRecorder recorder, ClientPool.Listener listener) {
    List<Client> clients =
        nodes.stream()
            .map(node -> program.as(Program.Replicas.class).localClient(node, address(node)))
            .toList();
    return pool(clients, recorder, listener);
  }

  @Override
  public Optional<ReplicaHash> hash(NodeId node) throws IOException {
    return program instanceof Program.Replicas replicas
        ? replicas.hash(node, _ -> address(node))
        : Optional.empty();
  }

  private ClientPool pool(
      List<Client> plain, OperationRecorder recorder, ClientPool.Listener listener) {
    List<PaddingClient> clients =
        plain.stream().map(client -> new PaddingClient(client, this::valueSize)).toList();
    // The pool staggers the timeouts, but each client must be able to wait for the whole one.
    AdaptiveTimeout growth =
        new AdaptiveTimeout(Collections.max(List.of(timeout, maxTimeout)), timeline);
    if (timeline instanceof Fibers fibers) {
      return ClientPool.simulated(
          clients.stream()
              .map(client ->
                  growth.wrap(
                      (action, limit, then) ->
                          fibers.start(() -> client.invoke(action, limit), then),
                      timeout))
              .toList(),
          fibers,
          recorder,
          listener,
          clients);
    }
    return ClientPool.of(clients, timeout, growth, timeline, recorder, listener);
  }

  private int valueSize(Action action) {
    return Preload.owns(action) ? Math.max(valueSize, Preload.MIN_VALUE_BYTES) : valueSize;
  }

  private Address address(NodeId node) {
    return cluster.as(Cluster.Addressable.class).address(node, new Party.Clients());
  }
}
