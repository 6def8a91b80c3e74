package dev.labrys.experiment;

import dev.labrys.checker.run.raft.Invariants;
import dev.labrys.cluster.NodeId;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.history.io.Recorder;
import dev.labrys.record.node.EventFile;
import dev.labrys.record.node.Feature;
import dev.labrys.record.node.Observer;
import dev.labrys.record.node.ViolationException;
import dev.labrys.sim.protocol.EventStreams;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Checks Raft's invariants on the events that real nodes write, and saves them for the story.
final class NodeEvents implements Closeable {
  private static final long POLL_MILLIS = 20;

  private final RunContext context;
  private final RunFolder folder;
  private final Recorder recorder;
  private final boolean areExpected;
  private final EventStreams streams;
  private final ScheduledExecutorService poller =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("node events").factory());
  private Optional<EventFile> file = Optional.empty();
  private Optional<Invariants> invariants = Optional.empty();
  private boolean isOver;

  /// Starts to follow the files of all nodes.
  ///
  /// @param areExpected whether every node should write events
  NodeEvents(RunContext context, RunFolder folder, Recorder recorder, boolean areExpected) {
    this.areExpected = areExpected;
    this.context = context;
    this.folder = folder;
    this.recorder = recorder;
    this.streams =
        new EventStreams(
            context.experiment().cluster().nodeNames().stream()
                .map(node -> folder.nodes().resolve(node.name() + ".events"))
                .toList(),
            this::observers);
    var _ = poller.scheduleWithFixedDelay(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private List<Observer> observers(Set<Feature> features) throws IOException {
    int size = context.experiment().cluster().nodes();
    file = Optional.of(new EventFile(folder.events(), features));
    if (FaultPlan.mayLoseData(context)) {
      Notes.remark(
          recorder, "the nodes' events were not checked, because a fault may erase their data");
      return List.of(file.get());
    }
    invariants =
        Optional.of(
            new Invariants(features, IntStream.rangeClosed(1, size).boxed().toList(), size));
    return List.of(file.get(), invariants.get());
  }

  private void poll() {
    if (isOver) {
      return;
    }
    try {
      streams.poll(System.nanoTime());
    } catch (ViolationException e) {
      isOver = true;
      Notes.violated(recorder, e);
      context.onViolation();
    } catch (IOException | RuntimeException e) {
      isOver = true;
      Notes.deviation(
          recorder,
          "the nodes' events could not be checked: "
              + Objects.toString(e.getMessage(), e.toString()));
    }
  }

  @Override
  public void close() throws IOException {
    // The second poll passes on the messages whose sender has not reported them.
    poller.execute(this::poll);
    poller.execute(this::poll);
    poller.close();
    if (areExpected && !isOver && !streams.silentNodes().isEmpty()) {
      Notes.remark(
          recorder,
          "no invariants were checked for %s, which wrote no step that ends with 'done' to {events}"
              .formatted(streams.silentNodes().stream().map(NodeId::numbered).toList()));
    }
    invariants.ifPresent(
        checked -> checked.describeCoverage().forEach(text -> Notes.remark(recorder, text)));
    try (streams) {
      if (file.isPresent()) {
        file.get().close();
      }
    }
  }
}
