package dev.labrys.harness.engine.observer;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Records the snapshots that the events of nodes show, except those that bootstrap a cluster, and
/// the losses that the simulator reports when it starts a server.
public final class SnapshotAndLossRecorder implements Observer {
  private final RunRecorder recorder;
  private final boolean isServer;
  private final Map<Integer, Long> latest = new HashMap<>();

  public SnapshotAndLossRecorder(RunRecorder recorder, Set<Feature> features) {
    this.isServer = features.contains(Feature.PROCESS);
    this.recorder = recorder;
  }

  @Override
  public void output(long nanos, int node, Output output) {
    if (isServer && output instanceof Output.Fields) {
      recorder.record(new Entry.ChangesLost(recorder.events().setup().nodes().get(node - 1)));
    }
    long index =
        switch (output) {
          case Event.Snapshot snapshot -> snapshot.index();
          case Event.Restore restore -> restore.index();
          case Output.Estimate(Event.Snapshot snapshot) -> snapshot.index();
          default -> 0;
        };
    if (index > 1 && index > latest.getOrDefault(node, 0L)) {
      latest.put(node, index);
      recorder.record(
          new Entry.SnapshotSeen(recorder.events().setup().nodes().get(node - 1), index));
    }
  }
}
