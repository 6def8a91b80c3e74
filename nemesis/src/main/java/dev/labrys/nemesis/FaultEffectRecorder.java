package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Observes a cluster during fault injection and records what shows that faults took effect.
///
/// Methods may block. They are called on the timeline lane of the node or the network.
final class FaultEffectRecorder {
  private final Cluster cluster;
  private final Consumer<Entry> recorder;
  private final Map<NodeId, NodeState> states = new ConcurrentHashMap<>();

  FaultEffectRecorder(Cluster cluster, Consumer<Entry> recorder) {
    this.cluster = cluster;
    this.recorder = recorder;
  }

  /// Records that `node` is about to run.
  void beforeStart(NodeId node) {
    record(node, NodeState.RUNNING);
  }

  /// Records the actual state of `node` after an attempt to stop or pause it.
  void afterHalt(NodeId node) throws IOException {
    try {
      record(node, cluster.state(node));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void record(NodeId node, NodeState state) {
    if (states.put(node, state) != state) {
      recorder.accept(new Entry.ProcessChanged(node.name(), state));
    }
  }

  /// Records the links that have carried traffic.
  void afterNetworkChange() throws IOException {
    cluster
        .usedLinks()
        .map(links -> links.stream().map(DirectedLink::toString).sorted().toList())
        .map(Entry.LinksUsed::new)
        .ifPresent(recorder);
  }
}
