package dev.labrys.harness.engine.observer;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;

/// Records the features that nodes declare, and the first event of each.
public final class DeclaredFeatureRecorder implements Observer {
  private final RunRecorder recorder;
  private final Set<Feature> unreported = EnumSet.noneOf(Feature.class);

  public DeclaredFeatureRecorder(RunRecorder recorder, Set<Feature> features) {
    this.recorder = recorder;
    unreported.addAll(features);
    recorder.record(new Entry.FeaturesDeclared(new TreeSet<>(features)));
  }

  @Override
  public void output(long nanos, int node, Output output) {
    switch (output) {
      // The state at startup does not show that changes are reported.
      case Event.State state when state.role() == Event.Role.LEADER -> reported(Feature.STATE);
      case Event.Entry _ -> reported(Feature.LOG);
      case Event.Apply _ -> reported(Feature.APPLY);
      case Event.Durable _ -> reported(Feature.DURABLE);
      case Event.Members _ -> reported(Feature.MEMBERS);
      case Event.Config _ -> {
        reported(Feature.CONFIG_AT_APPEND);
        reported(Feature.CONFIG_AT_COMMIT);
        reported(Feature.CONFIG_AT_APPLY);
      }
      case Output.Send send when send.summary().kind() != Summary.Kind.OTHER ->
          reported(Feature.MESSAGES);
      default -> {}
    }
  }

  private void reported(Feature feature) {
    if (unreported.remove(feature)) {
      recorder.record(new Entry.FeatureReported(feature));
    }
  }
}
