package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.history.Seed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A minimal server that honors the contract of [Effect]: a disk, a queue of effects, a list of
/// commands as the state machine, and a manual clock.
final class TestServer {
  final ServerId id;
  private final RaftOptions options;
  private final Rules rules;
  private final World world;
  private final RandomGenerator random;
  private final TestDisk disk;
  private final ArrayDeque<Effect> pendingEffects = new ArrayDeque<>();
  private final ArrayDeque<Effect.Persist> unconfirmed = new ArrayDeque<>();
  private final List<String> executed = new ArrayList<>();
  private final List<Input> held = new ArrayList<>();
  private int gathering = 1;
  private long appliedIndex;
  private long nowNanos;
  private long timerAtNanos = Long.MAX_VALUE;
  private long lastRequest;
  private @Nullable Replica replica;

  /// Observes the steps and effects of a server.
  interface World {
    void stepped(TestServer server, Input input, List<Effect> effects, Status before);

    void performed(TestServer server, Effect effect);
  }

  TestServer(
      ServerId id,
      RaftOptions options,
      Rules rules,
      PersistentState stored,
      Seed seed,
      World world) {
    this.id = id;
    this.options = options;
    this.rules = rules;
    this.world = world;
    this.random = seed.stream(id.toString());
    this.disk = new TestDisk(stored);
  }

  boolean isUp() {
    return replica != null;
  }

  Replica replica() {
    if (replica == null) {
      throw new IllegalStateException(id + " is down");
    }
    return replica;
  }

  Status status() {
    return replica().status();
  }

  TestDisk disk() {
    return disk;
  }

  PersistentState stored() {
    return disk.stored();
  }

  /// The commands that the state machine has executed.
  List<String> executed() {
    return List.copyOf(executed);
  }

  /// Returns the index of the last applied entry.
  long appliedIndex() {
    return appliedIndex;
  }

  long nowNanos() {
    return nowNanos;
  }

  long timerAtNanos() {
    return timerAtNanos;
  }

  void start() {
    if (isUp()) {
      throw new IllegalStateException(id + " is up already");
    }
    replica = Raft.open(id, options, rules, disk.stored(), random);
    step(new Input.Started());
    flushBatch();
  }

  /// Discards all volatile state.
  void crash() {
    replica = null;
    pendingEffects.clear();
    unconfirmed.clear();
    held.clear();
    executed.clear();
    appliedIndex = 0;
    timerAtNanos = Long.MAX_VALUE;
  }

  void advanceTo(long nanos) {
    nowNanos = Math.max(nowNanos, nanos);
  }

  RequestId nextRequest() {
    lastRequest++;
    return new RequestId(lastRequest);
  }

  /// Advances the clock to the timer's deadline, and fires it.
  void fireTimer() {
    if (timerAtNanos == Long.MAX_VALUE) {
      throw new IllegalStateException(id + " waits for nothing");
    }
    advanceTo(timerAtNanos);
    timerAtNanos = Long.MAX_VALUE;
    step(new Input.TimerFired());
  }

  /// Returns a snapshot of the state machine.
  Input.SnapshotTaken takeSnapshot() {
    return new Input.SnapshotTaken(appliedIndex, Bytes.of(String.join(",", executed)));
  }

  /// Delivers inputs in batches of `max` from now on.
  void setBatchSize(int max) {
    gathering = max;
  }

  void step(Input input) {
    held.add(input);
    if (held.size() >= gathering) {
      flushBatch();
    }
  }

  /// Delivers the pending batch.
  void flushBatch() {
    if (!held.isEmpty()) {
      Input input = held.size() == 1 ? held.getFirst() : new Input.Batch(held);
      held.clear();
      handle(input);
    }
  }

  private void handle(Input input) {
    Status before = status();
    List<Effect> effects = replica().step(nowNanos, input);
    world.stepped(this, input, effects, before);
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.SendImmediately _, Effect.SetTimer _ -> perform(effect);
        default -> pendingEffects.add(effect);
      }
    }
  }

  /// Returns the pending effects, in order.
  List<Effect> pendingEffects() {
    return List.copyOf(pendingEffects);
  }

  boolean hasUnconfirmed() {
    return !unconfirmed.isEmpty();
  }

  /// Performs the effects before the next write.
  void performUpToWrite() {
    while (!pendingEffects.isEmpty() && !isWrite(pendingEffects.getFirst())) {
      performNext();
    }
  }

  /// Performs all effects, including writes, and confirms the writes to the replica.
  void performAll() {
    while (!pendingEffects.isEmpty() || hasUnconfirmed()) {
      while (!pendingEffects.isEmpty()) {
        performNext();
      }
      confirmAll();
    }
  }

  void confirmAll() {
    while (hasUnconfirmed()) {
      confirmNext();
    }
  }

  void confirmNext() {
    step(new Input.Persisted(unconfirmed.remove()));
  }

  void performNext() {
    perform(pendingEffects.remove());
  }

  static boolean isWrite(Effect effect) {
    return effect instanceof Effect.Persist || effect instanceof Effect.SaveSnapshot;
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Persist write -> {
        disk.write(write);
        unconfirmed.add(write);
      }
      case Effect.SaveSnapshot save -> disk.write(save.snapshot());
      case Effect.Apply apply -> apply(apply.entry());
      case Effect.Restore restore -> restore(restore.snapshot());
      case Effect.SetTimer timer -> timerAtNanos = timer.atNanos();
      case Effect.Send _, Effect.SendImmediately _, Effect.Query _ -> {}
      case Effect.TakeSnapshot _, Effect.Respond _ -> {}
    }
    world.performed(this, effect);
  }

  private void apply(Entry entry) {
    if (entry.index() != appliedIndex + 1) {
      throw new AssertionError(
          "%s applies entry %d after %d".formatted(id, entry.index(), appliedIndex));
    }
    appliedIndex = entry.index();
    if (entry.content() instanceof Content.Command command) {
      executed.add(command.bytes().text());
    }
  }

  private void restore(Snapshot snapshot) {
    executed.clear();
    if (snapshot.state().length() > 0) {
      executed.addAll(Arrays.asList(snapshot.state().text().split(",", -1)));
    }
    appliedIndex = snapshot.last().index();
  }
}
