package dev.labrys.harness.experiment;

import dev.labrys.checker.run.coverage.FaultCoverage;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Timeline;
import dev.labrys.harness.experiment.audit.Connector;
import dev.labrys.history.io.Recorder;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Request;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.Generator;
import dev.labrys.workload.OperationRecorder;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The control for the network faults of a real run: while all links between the nodes are cut, no
/// write may succeed. Traffic on a link does not show that a fault on it worked, because nodes may
/// join or gossip through the proxies, and replicate through addresses of their own.
///
/// The control follows the audit, so it does not disturb the test, and its writes are not part of
/// the history.
final class LinkControl {
  private final Cluster cluster;
  private final Timeline timeline;
  private final RunRecorder recorder;

  /// The last request of each model and function that has changed the state.
  private final Map<List<String>, Request> examples = new ConcurrentHashMap<>();

  LinkControl(Cluster cluster, Timeline timeline, RunRecorder recorder) {
    this.cluster = cluster;
    this.timeline = timeline;
    this.recorder = recorder;
  }

  /// Returns the states that cut all links between any of `nodes` and any other node of `cluster`.
  static Map<DirectedLink, LinkState> isolating(Collection<NodeId> nodes, Cluster cluster) {
    Map<DirectedLink, LinkState> links = new HashMap<>();
    for (NodeId node : nodes) {
      for (NodeId other : cluster.nodes()) {
        if (!other.equals(node)) {
          links.put(DirectedLink.between(node, other), LinkState.Blocked.HELD);
          links.put(DirectedLink.between(other, node), LinkState.Blocked.HELD);
        }
      }
    }
    return links;
  }

  /// Observes a request of the load. Thread-safe.
  void accept(Request request) {
    if (request.hasChangedState()) {
      examples.put(List.of(request.model(), request.function()), request);
    }
  }

  /// Performs the control, if the run relies on a fault between nodes.
  ///
  /// @param load the clients of the load, whose generator supplies new writes
  void perform(ClientPool load, Connector connector) throws IOException, InterruptedException {
    RunEvents events = recorder.events();
    List<NodeId> nodes =
        cluster.nodes().stream().filter(node -> !events.isRetired(node.name())).toList();
    if (nodes.size() < 2
        || !cluster.capabilities().has(Capability.CUT_LINKS)
        || !FaultCoverage.countsFaultBetweenNodes(events)) {
      return;
    }
    // Each kind of write goes to each node, and has a client of its own.
    List<NodeId> receivers = examples.values().stream().flatMap(_ -> nodes.stream()).toList();
    List<Action> writes =
        examples.values().stream()
            .flatMap(example -> nodes.stream().flatMap(_ -> load.drawLike(example).stream()))
            .toList();
    if (writes.isEmpty()) {
      return;
    }
    long latencyNanos =
        examples.values().stream()
            .mapToLong(example -> example.interval().toNanos() - example.interval().fromNanos())
            .max()
            .orElseThrow();
    OperationRecorder unrecorded =
        new OperationRecorder(Recorder.to(_ -> {}, timeline::nowNanos), false);
    try (ClientPool pool =
        connector.connect(receivers, Client.Routing.OWN_NODE, unrecorded, (_, _, _) -> {})) {
      recorder.record(
          new Entry.AllLinksCut(
              succeedsWhileCut(pool, writes, events.setup().electionNanos() + latencyNanos)));
    }
  }

  private boolean succeedsWhileCut(ClientPool pool, List<Action> writes, long waitNanos)
      throws IOException, InterruptedException {
    CountDownLatch success = new CountDownLatch(1);
    pool.onRequest(request -> {
      if (request.hasChangedState()) {
        success.countDown();
      }
    });
    try {
      cluster.network(isolating(cluster.nodes(), cluster));
      var _ = pool.run(Generator.each(writes), () -> 0);
      return success.await(waitNanos, TimeUnit.NANOSECONDS);
    } finally {
      cluster.network(Map.of());
    }
  }
}
