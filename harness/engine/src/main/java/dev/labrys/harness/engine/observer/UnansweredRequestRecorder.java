package dev.labrys.harness.engine.observer;

import dev.labrys.checker.run.liveness.ClusterHealth;
import dev.labrys.checker.run.liveness.HealthyWindow;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.Simulation;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Records the client and admin requests that running nodes leave unanswered for a recovery bound.
public final class UnansweredRequestRecorder implements Observer {
  private final Map<Long, Entry.Unanswered> pending = new LinkedHashMap<>();

  private final Simulation simulation;
  private final RunRecorder recorder;
  private final long boundNanos;
  private final boolean toleratesIdleness;

  /// @param toleratesIdleness whether a reply must not depend on later requests
  public UnansweredRequestRecorder(
      Simulation simulation, RunRecorder recorder, boolean toleratesIdleness) {
    this.toleratesIdleness = toleratesIdleness;
    this.simulation = simulation;
    this.recorder = recorder;
    this.boundNanos = recorder.events().setup().recoveryNanos();
  }

  /// Precedes the audit, whose elections would free a node that is stuck.
  public void awaitAfterLoad() {
    if (toleratesIdleness
        && new ClusterHealth(recorder.events())
            .windowUntil(recorder.events().loadEndNanos())
            .filter(HealthyWindow::isWhole)
            .isPresent()) {
      await();
    }
  }

  /// Waits for all replies, for at most a recovery bound.
  public void await() {
    pending.values().removeIf(request -> recorder.events().isRetired(request.node()));
    simulation.runUntil(pending::isEmpty, simulation.nowNanos() + boundNanos);
    pending.values().stream().findFirst().ifPresent(recorder::record);
  }

  @Override
  public void input(long nanos, int node, Input input) {
    switch (input) {
      case Input.Request(long id, byte[] data) ->
          add(nanos, node, id, new String(data, StandardCharsets.US_ASCII));
      case Input.SetMembers(long id, List<Integer> voters, _) ->
          add(nanos, node, id, "members " + voters);
      case Input.Transfer(long id, int target) -> add(nanos, node, id, "transfer " + target);
      case Input.TakeSnapshot(long id) -> add(nanos, node, id, "snapshot");
      case Input.Campaign(long id) -> add(nanos, node, id, "campaign");
      case Input.Start _,
          Input.Stop _,
          Input.Message _,
          Input.Timer _,
          Input.Synced _,
          Input.Closed _ -> {}
    }
  }

  private void add(long nanos, int node, long id, String request) {
    pending.put(id, new Entry.Unanswered(NodeId.numbered(node).name(), request, nanos));
  }

  @Override
  public void output(long nanos, int node, Output output) {
    if (output instanceof Output.Reply reply) {
      Entry.Unanswered request = pending.remove(reply.id());
      // Unrelated requests may have released it.
      if (request != null && toleratesIdleness && nanos - request.fromNanos() >= boundNanos) {
        recorder.record(request);
      }
    }
  }

  @Override
  public void crashed(long nanos, int node) {
    pending.values().removeIf(request -> request.node().equals(NodeId.numbered(node).name()));
  }
}
