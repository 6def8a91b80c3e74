package dev.labrys.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.tuple;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Reply;
import dev.labrys.history.Event;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests the pool with asynchronous clients on a manual timeline.
final class SimulatedPoolTest {
  private static final Action READ = new Action("register", "read", Value.of(1), Value.nil());

  private final ManualTimeline time = new ManualTimeline();
  private final Recorder recorder = Recorder.inMemory(time::nowNanos);

  @Test
  void isDeterministicForSeed() {
    assertThat(journal(3)).isEqualTo(journal(3)).isNotEqualTo(journal(4)).hasSizeGreaterThan(100);
  }

  private static List<Event> journal(long number) {
    Seed seed = new Seed(number);
    ManualTimeline time = new ManualTimeline();
    Recorder recorder = Recorder.inMemory(time::nowNanos);
    List<AsyncClient> clients =
        IntStream.range(0, 5)
            .<AsyncClient>mapToObj(client -> new FlakyClient(time, seed.stream("client " + client)))
            .toList();
    ClientPool pool =
        ClientPool.simulated(clients, time, new OperationRecorder(recorder, true), (_, _, _) -> {});
    pool.run(new Always(SimulatedPoolTest::drawn).limit(100), seed.stream("workload"));
    time.runUntil(Long.MAX_VALUE / 2);
    return recorder.history().journal();
  }

  private static Action drawn(RandomGenerator random) {
    return new Action("register", "write", Value.of(random.nextInt(3)), Value.of(random.nextInt()));
  }

  /// A slow client for which every fourth action has an unknown outcome.
  private record FlakyClient(ManualTimeline time, RandomGenerator random) implements AsyncClient {
    @Override
    public void invoke(Action action, Consumer<Reply> then) {
      Reply reply =
          random.nextInt(4) == 0
              ? Reply.unknown("lost")
              : new Reply(Outcome.ok(Value.of(random.nextInt())), "");
      time.at(time.nowNanos() + random.nextInt(1_000), () -> then.accept(reply));
    }
  }

  @Test
  void synchronousRepliesDoNotGrowStack() {
    ClientPool pool = pool(2, (_, then) -> then.accept(Reply.failed("no")));

    CompletableFuture<Void> work = work(pool, new Always(_ -> READ).limit(100_000));
    time.runUntil(0);

    assertThat(work).isCompleted();
    assertThat(recorder.history().size()).isEqualTo(100_000);
  }

  @Test
  void processNumbersCarryOverBetweenLoads() {
    ClientPool pool = pool(2, (_, then) -> then.accept(Reply.unknown("who knows")));

    work(pool, Generator.each(List.of(READ, READ)));
    time.runUntil(0);
    work(pool, Generator.each(List.of(READ, READ)));
    time.runUntil(0);

    assertThat(recorder.history().operations())
        .hasSize(4)
        .extracting(Operation::process)
        .doesNotHaveDuplicates()
        .allMatch(process -> process < 8);
  }

  @Test
  void pollsWaitingGeneratorAtItsDeadline() {
    time.runUntil(50);
    ClientPool pool = pool(3, (_, then) -> then.accept(Reply.failed("no")));

    CompletableFuture<Void> work = work(pool, new DelayedRead());
    time.runUntil(1_049);
    assertThat(recorder.history().size()).isZero();
    time.runUntil(1_050);

    assertThat(recorder.history().size()).isEqualTo(1);
    assertThat(work).isCompleted();
  }

  /// One read, 1,000 ns after the start.
  private record DelayedRead() implements Generator {
    @Override
    public Choice next(Context context, RandomGenerator random) {
      return context.timeNanos() < 1_000 ? new Wait(1_000, this) : new Act(READ, Generator.none());
    }
  }

  @Test
  void stoppingLetsPendingActionsFinish() {
    ClientPool pool = pool(3, later(7));
    CompletableFuture<Void> work = work(pool, new Always(_ -> READ));
    time.runUntil(3);

    pool.stop();
    assertThat(work).isNotDone();
    time.runUntil(10);

    assertThat(work).isCompleted();
    assertThat(recorder.history().operations()).hasSize(3).allMatch(Operation::isOk);
  }

  /// The first client times out on its first action, but its call returns only 50 ns later.
  @Test
  void blockedClientGetsNoActionUntilItReturns() {
    AtomicInteger calls = new AtomicInteger();
    AsyncClient late =
        (action, then) -> {
          if (calls.getAndIncrement() == 0) {
            then.accept(Reply.unknown("given up"));
            time.runUntil(50);
          } else {
            later(7).invoke(action, then);
          }
        };
    ClientPool pool = pool(List.of(late, later(7)));

    CompletableFuture<Void> work = work(pool, new Always(_ -> READ));
    time.runUntil(60);
    pool.stop();
    time.runUntil(100);

    assertThat(work).isCompleted();
    assertThat(recorder.history().operations())
        .filteredOn(operation -> operation.process() % 2 == 0)
        .extracting(Operation::process, Operation::callTime)
        .containsExactly(tuple(0, 0L), tuple(2, 50L), tuple(2, 57L));
  }

  @Test
  void rejectsALoadWhileAnotherIsRunning() {
    ClientPool pool = pool(1, (_, _) -> {});
    work(pool, Generator.each(List.of(READ)));

    assertThatIllegalStateException().isThrownBy(() -> work(pool, Generator.none()));
  }

  private AsyncClient later(long nanos) {
    return (_, then) ->
        time.at(time.nowNanos() + nanos, () -> then.accept(new Reply(Outcome.ok(Value.nil()), "")));
  }

  private static CompletableFuture<Void> work(ClientPool pool, Generator generator) {
    return pool.run(generator, new Seed(1).stream("workload"));
  }

  private ClientPool pool(int clients, AsyncClient client) {
    return pool(Collections.nCopies(clients, client));
  }

  private ClientPool pool(List<AsyncClient> clients) {
    return ClientPool.simulated(
        clients, time, new OperationRecorder(recorder, false), (_, _, _) -> {});
  }
}
