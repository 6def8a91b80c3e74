package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Seed;
import dev.labrys.keyvalue.store.Store;
import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.Content;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.Message;
import dev.labrys.raft.RaftOptions.Fsync;
import dev.labrys.raft.RequestId;
import dev.labrys.raft.ServerId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tests the order of effects, and their dependence on the disk.
final class EffectExecutorTest {
  private static final ServerId SELF = new ServerId(1);
  private static final ServerId PEER = new ServerId(2);
  private static final HardState STATE = new HardState(1, SELF);

  private static final FaultyFiles.Fault FULL = new FaultyFiles.Fault(FaultyFiles.Kind.FULL, 0);

  /// Delays syncs for longer than any test waits, but not forever, so that a failing test still
  /// ends.
  private static final FaultyFiles.Fault SLOW =
      new FaultyFiles.Fault(FaultyFiles.Kind.HEALTHY, Await.TIMEOUT);

  private final MemoryFiles memory = new MemoryFiles(new Seed(1).stream("disk"));
  private final FaultyFiles files = new FaultyFiles(memory);
  private final BlockingQueue<EffectResult> done = new LinkedBlockingQueue<>();
  private final BlockingQueue<Throwable> broken = new LinkedBlockingQueue<>();

  @Test
  void returnsResultsInOrder() throws Exception {
    try (Storage storage = open();
        EffectExecutor executor = executor(storage)) {
      executor.perform(
          effects(append(1), new Effect.Send(PEER, new Message.TimeoutNow(1)), append(2)));
      executor.start();

      assertThat(List.of(next(), next(), next()))
          .containsExactly(
              new EffectResult.Written(append(1)),
              new EffectResult.Sendable(PEER, new Message.TimeoutNow(1)),
              new EffectResult.Written(append(2)));
    }
  }

  @Test
  void syncsOncePerBatch() throws Exception {
    try (Storage storage = open()) {
      try (EffectExecutor first = executor(storage)) {
        first.perform(effects(append(1)));
        first.start();
      }
      long before = memory.forces();

      try (EffectExecutor second = executor(storage)) {
        for (int i = 2; i <= 100; i++) {
          second.perform(effects(append(i)));
        }
        second.start();
      }

      assertThat(done).hasSize(100);
      assertThat(memory.forces() - before).isEqualTo(1);
    }
  }

  @Test
  void effectsBeforeTheFirstWriteDoNotWait() throws Exception {
    try (Storage storage = open();
        EffectExecutor executor = executor(storage)) {
      files.setFault(SLOW);
      executor.perform(
          effects(
              new Effect.Send(PEER, new Message.TimeoutNow(1)),
              append(1),
              new Effect.Send(PEER, new Message.TimeoutNow(2))));
      executor.start();

      assertThat(next()).isEqualTo(new EffectResult.Sendable(PEER, new Message.TimeoutNow(1)));
      assertThat(done).isEmpty();

      files.setFault(FaultyFiles.Fault.NONE);
      assertThat(next()).isEqualTo(new EffectResult.Written(append(1)));
      assertThat(next()).isEqualTo(new EffectResult.Sendable(PEER, new Message.TimeoutNow(2)));
    }
  }

  @Test
  void stopsAfterFailedWrite() throws Exception {
    try (Storage storage = open();
        EffectExecutor executor = executor(storage)) {
      files.setFault(FULL);
      executor.perform(effects(append(1), new Effect.Send(PEER, new Message.TimeoutNow(1))));
      executor.start();

      Throwable why = broken.poll(Await.TIMEOUT, TimeUnit.NANOSECONDS);
      assertThat(why).isInstanceOf(IOException.class).hasMessageContaining("No space left");
      files.setFault(FaultyFiles.Fault.NONE);
      executor.perform(effects(append(2)));
    }

    assertThat(done).isEmpty();
  }

  @Test
  void closeExecutesTheRemainingEffects() throws Exception {
    try (Storage storage = open();
        EffectExecutor executor = executor(storage)) {
      executor.perform(effects(append(1)));
      executor.start();
    }

    assertThat(done).containsExactly(new EffectResult.Written(append(1)));
  }

  @Test
  void snapshotCoversLastAppliedEntry() throws Exception {
    try (Storage storage = open();
        EffectExecutor executor = executor(storage)) {
      Entry third = new Entry(3, 1, new Content.Noop());
      executor.perform(effects(new Effect.Apply(third, RequestId.NONE), new Effect.TakeSnapshot()));
      executor.start();

      assertThat(next()).isEqualTo(new EffectResult.SnapshotTaken(3, new Store().snapshot()));
    }
  }

  private Storage open() throws IOException, StorageException {
    return Storage.open(
        Path.of("data"),
        new Identity("test", SELF),
        Configuration.ofVoters(2),
        Fsync.ALWAYS,
        files);
  }

  private EffectExecutor executor(Storage storage) {
    return new EffectExecutor(
        "test-disk",
        storage,
        new Store(),
        done::addAll,
        broken::add,
        new EventLog(OutputStream.nullOutputStream(), storage.stored()));
  }

  private static Effect.Persist append(long index) {
    Content content = new Content.Command(Bytes.of("command " + index));
    return new Effect.Persist(STATE, List.of(new Entry(index, 1, content)));
  }

  private static List<Effect> effects(Effect... effects) {
    return new ArrayList<>(List.of(effects));
  }

  private EffectResult next() throws InterruptedException {
    EffectResult next = done.poll(Await.TIMEOUT, TimeUnit.NANOSECONDS);
    if (next == null) {
      throw new AssertionError("no further effect was performed; failure: " + broken);
    }
    return next;
  }
}
