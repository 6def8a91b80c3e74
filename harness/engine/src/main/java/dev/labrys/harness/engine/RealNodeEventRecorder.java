package dev.labrys.harness.engine;

import dev.labrys.checker.run.raft.RaftCheck;
import dev.labrys.cluster.NodeId;
import dev.labrys.harness.engine.observer.DeclaredFeatureRecorder;
import dev.labrys.harness.engine.observer.SnapshotAndLossRecorder;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.node.ViolationException;
import dev.labrys.simulator.protocol.EventStreams;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Records the events that real nodes write, and stops a fail-fast run if they violate an
/// invariant.
final class RealNodeEventRecorder implements Closeable {
  private static final long POLL_MILLIS = 20;

  private final RunContext context;
  private final RunRecorder recorder;
  private final boolean areExpected;
  private final EventStreams streams;
  private final ScheduledExecutorService poller =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("node events").factory());
  private boolean isOver;

  /// Starts to follow the files of all nodes.
  ///
  /// @param areExpected whether every node should write events
  RealNodeEventRecorder(
      RunContext context, RunFolder folder, RunRecorder recorder, boolean areExpected) {
    this.areExpected = areExpected;
    this.context = context;
    this.recorder = recorder;
    this.streams =
        new EventStreams(
            recorder.events().setup().nodes().stream()
                .map(node -> folder.nodes().resolve(node + ".events"))
                .toList(),
            features ->
                List.of(
                    recorder.nodeEvents(features),
                    new SnapshotAndLossRecorder(recorder, features),
                    new DeclaredFeatureRecorder(recorder, features),
                    new RaftCheck(recorder.events(), features, _ -> true)));
    var _ = poller.scheduleWithFixedDelay(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void poll() {
    if (isOver) {
      return;
    }
    try {
      try {
        streams.poll(System.nanoTime());
      } catch (ViolationException _) {
        isOver = true;
        recorder.flushNodeEvents();
        context.onViolation();
      }
    } catch (IOException | RuntimeException e) {
      isOver = true;
      recorder.record(
          new Entry.Malfunction(
              "the nodes' events could not be checked: "
                  + Objects.toString(e.getMessage(), e.toString())));
    }
  }

  @Override
  public void close() throws IOException {
    // The second poll passes on the messages whose sender has not reported them.
    poller.execute(this::poll);
    poller.execute(this::poll);
    poller.close();
    if (areExpected) {
      int nodes = context.experiment().cluster().nodes();
      recorder.record(new Entry.ReportsDeclared("events", streams.silentNodes().size() < nodes));
    }
    if (areExpected && !isOver && !streams.silentNodes().isEmpty()) {
      recorder.record(
          new Entry.Remark(
              "no invariants were checked for %s, which wrote no step that ends with 'done' to {events}"
                  .formatted(streams.silentNodes().stream().map(NodeId::numbered).toList())));
    }
    streams.close();
  }
}
