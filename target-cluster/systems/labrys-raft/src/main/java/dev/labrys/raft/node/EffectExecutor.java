package dev.labrys.raft.node;

import dev.labrys.keyvalue.store.StateMachine;
import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.raft.Content;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.RequestId;
import dev.labrys.raft.Response;
import dev.labrys.raft.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/// Executes the effects that have to wait for the disk, in order, on a dedicated thread.
///
/// It drains all queued effects and syncs their writes together (group commit), so the slower the
/// disk, the more writes share a sync.
final class EffectExecutor implements AutoCloseable {
  private final Storage disk;
  private final StateMachine machine;
  private final Consumer<List<EffectResult>> onResults;
  private final Consumer<Throwable> onFailure;
  private final EventLog events;
  private final Thread thread;
  private final BlockingQueue<List<Effect>> queue = new LinkedBlockingQueue<>();
  private volatile boolean isClosing;

  /// The last entry applied to the state machine.
  private long lastApplied;

  private List<EffectResult> results = new ArrayList<>();

  /// @param onResults receives the results, on the executor's thread
  /// @param onFailure receives the cause if no more effects can be executed
  EffectExecutor(
      String name,
      Storage disk,
      StateMachine machine,
      Consumer<List<EffectResult>> onResults,
      Consumer<Throwable> onFailure,
      EventLog events) {
    this.events = events;
    this.disk = disk;
    this.machine = machine;
    this.onResults = onResults;
    this.onFailure = onFailure;
    this.thread = Thread.ofPlatform().name(name).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /// Performs `effects` after all earlier ones.
  void perform(List<Effect> effects) {
    queue.add(effects);
  }

  private void run() {
    try {
      while (!isClosing || !queue.isEmpty()) {
        List<List<Effect>> batches = new ArrayList<>(List.of(queue.take()));
        queue.drainTo(batches);
        performAll(batches.stream().flatMap(List::stream).toList());
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  /// Executes `batch`. The effects before the first write do not wait for the disk.
  private void performAll(List<Effect> batch) throws IOException {
    int first = 0;
    while (first < batch.size() && !isWrite(batch.get(first))) {
      perform(batch.get(first));
      first++;
    }
    report();
    if (first < batch.size()) {
      List<Effect> rest = batch.subList(first, batch.size());
      for (Effect effect : rest) {
        write(effect);
      }
      disk.sync();
      events.synced(disk.last());
      rest.forEach(this::perform);
      report();
    }
  }

  private static boolean isWrite(Effect effect) {
    return effect instanceof Effect.Persist || effect instanceof Effect.SaveSnapshot;
  }

  private void write(Effect effect) throws IOException {
    if (effect instanceof Effect.Persist write) {
      disk.write(write);
    } else if (effect instanceof Effect.SaveSnapshot write) {
      disk.write(write);
    }
  }

  private void report() {
    if (!results.isEmpty()) {
      onResults.accept(results);
      results = new ArrayList<>();
    }
  }

  private void perform(Effect effect) {
    events.performing(effect);
    switch (effect) {
      case Effect.Persist write -> results.add(new EffectResult.Written(write));
      case Effect.SaveSnapshot _ -> {}
      case Effect.Send(var to, var message) -> results.add(new EffectResult.Sendable(to, message));
      case Effect.Apply(Entry entry, RequestId request) -> apply(entry, request);
      case Effect.Query(RequestId request, Bytes query) ->
          results.add(new EffectResult.Answered(request, machine.query(query)));
      case Effect.Restore(Snapshot snapshot) -> {
        machine.restore(snapshot.state());
        lastApplied = snapshot.last().index();
        results.add(new EffectResult.Restored(lastApplied));
      }
      case Effect.TakeSnapshot _ ->
          results.add(new EffectResult.SnapshotTaken(lastApplied, machine.snapshot()));
      case Effect.Respond(RequestId request, Response response) ->
          results.add(new EffectResult.Responded(request, response));
      case Effect.SendImmediately _, Effect.SetTimer _ ->
          throw new IllegalStateException("effect must be performed by the shell: " + effect);
    }
  }

  private void apply(Entry entry, RequestId request) {
    lastApplied = entry.index();
    if (entry.content() instanceof Content.Command(Bytes command)) {
      Bytes answer = machine.apply(entry.index(), command);
      if (!request.equals(RequestId.NONE)) {
        results.add(new EffectResult.Answered(request, answer));
      }
    }
  }

  /// Executes the remaining effects and stops the thread.
  @Override
  public void close() {
    isClosing = true;
    queue.add(List.of());
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
