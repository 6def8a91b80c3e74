package dev.labrys.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.atIndex;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.time.RealTimeline;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the pool with blocking clients in real time.
final class ClientPoolTest {
  private static final Action READ = new Action("register", "read", Value.of(1), Value.nil());
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(50);

  private final RealTimeline timeline =
      new RealTimeline(System.nanoTime(), Throwable::printStackTrace);
  private final Recorder recorder = Recorder.inMemory(System::nanoTime);

  @AfterEach
  void endTime() {
    timeline.close();
  }

  @Test
  void historyMatchesClientObservations() {
    Seed seed = new Seed(5);
    AtomicInteger ids = new AtomicInteger();
    List<LoggingClient> clients =
        IntStream.range(0, 8)
            .mapToObj(client -> new LoggingClient(seed.stream("client " + client), ids))
            .toList();
    Generator generator =
        new Counting(
                number -> new Action("unique-id", "generate", Value.of(number % 7), Value.nil()), 0)
            .limit(5_000);

    work(clients, TIMEOUT, generator);

    List<Operation> operations = recorder.history().operations();
    assertThat(operations).hasSize(5_000);
    for (int client = 0; client < clients.size(); client++) {
      int number = client;
      assertThat(operations)
          .filteredOn(operation -> operation.process() % 8 == number)
          .extracting(operation -> new Line(operation.key(), operation.outcome()))
          .isEqualTo(clients.get(client).log);
    }
  }

  private record Line(Value key, Outcome outcome) {}

  /// Issues numbers, drops some responses, rejects some requests, and logs everything.
  private static final class LoggingClient implements Client {
    final List<Line> log = new ArrayList<>();
    private final RandomGenerator random;
    private final AtomicInteger ids;

    LoggingClient(RandomGenerator random, AtomicInteger ids) {
      this.random = random;
      this.ids = ids;
    }

    @Override
    public Reply invoke(Action action, Duration timeout) {
      Reply reply =
          switch (random.nextInt(10)) {
            case 0 -> Reply.failed("refused");
            case 1 -> Reply.unknown("lost");
            default -> new Reply(Outcome.ok(Value.of(ids.getAndIncrement())), "");
          };
      log.add(new Line(action.key(), reply.outcome()));
      return reply;
    }

    @Override
    public void close() {}
  }

  @Test
  void clientExceptionIsAnUnknownOutcome() {
    work(
        clients(
            1,
            _ -> {
              throw new AssertionError("no such thing");
            }),
        TIMEOUT,
        Generator.each(List.of(READ, READ)));

    assertThat(recorder.history().operations())
        .hasSize(2)
        .extracting(Operation::outcome)
        .containsOnly(Outcome.unknown());
  }

  @Test
  void abandonsUninterruptibleClientUntilItReturns() {
    CountDownLatch late = new CountDownLatch(1);
    List<Client> clients = new ArrayList<>(clients(1, _ -> awaitUninterruptibly(late)));
    clients.addAll(clients(1, _ -> Reply.failed("no")));

    try (ClientPool pool = pool(clients, SHORT_TIMEOUT, (_, _, _) -> {})) {
      work(pool, Generator.each(List.of(READ, READ))).join();
      assertThat(recorder.history().operations())
          .extracting(Operation::outcome)
          .containsExactlyInAnyOrder(Outcome.unknown(), Outcome.failed());
      late.countDown();
    }

    assertThat(recorder.history().size()).isEqualTo(2);
  }

  private static Reply awaitUninterruptibly(CountDownLatch latch) {
    while (true) {
      try {
        latch.await();
        return Reply.failed("it came, too late");
      } catch (InterruptedException ignored) {
        // This client deliberately ignores interrupts.
      }
    }
  }

  @Test
  void stopsInfiniteGenerator() throws InterruptedException {
    CountDownLatch some = new CountDownLatch(100);

    try (ClientPool pool =
        pool(clients(4, _ -> Reply.failed("no")), TIMEOUT, (_, _, _) -> some.countDown())) {
      CompletableFuture<Void> work = work(pool, new Always(_ -> READ));
      some.await();
      pool.stop();
      work.join();
    }

    assertThat(recorder.history().size()).isGreaterThanOrEqualTo(100);
  }

  @Test
  void generatorFailureEndsLoad() {
    Generator broken =
        (_, _) -> {
          throw new IllegalStateException("broken");
        };

    try (ClientPool pool = pool(clients(3, _ -> Reply.failed("no")), TIMEOUT, (_, _, _) -> {})) {
      assertThatThrownBy(() -> work(pool, broken).join()).hasMessageContaining("broken");
    }
  }

  @Test
  void journalsNameTheModelAndTheReason(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("history.jsonl");
    try (Recorder journal = Recorder.toFile(file, System::nanoTime);
        ClientPool pool =
            ClientPool.of(
                clients(1, _ -> Reply.failed("no room")),
                TIMEOUT,
                timeline,
                new OperationRecorder(journal, true),
                (_, _, _) -> {})) {
      work(pool, Generator.each(List.of(READ))).join();
    }

    assertThat(Files.readAllLines(file))
        .hasSize(3)
        .satisfies(line -> assertThat(line).contains("\"model\":\"register\""), atIndex(1))
        .satisfies(line -> assertThat(line).contains("\"error\":\"no room\""), atIndex(2));
  }

  @Test
  void closesEachClient() {
    AtomicInteger closed = new AtomicInteger();
    Client client =
        new Client() {
          @Override
          public Reply invoke(Action action, Duration timeout) {
            return Reply.failed("no");
          }

          @Override
          public void close() {
            closed.incrementAndGet();
            throw new IllegalStateException("stuck");
          }
        };

    ClientPool pool = pool(List.of(client, client), TIMEOUT, (_, _, _) -> {});

    assertThatIllegalStateException().isThrownBy(pool::close).withMessageContaining("stuck");
    assertThat(closed).hasValue(2);
  }

  private void work(List<? extends Client> clients, Duration timeout, Generator generator) {
    try (ClientPool pool = pool(clients, timeout, (_, _, _) -> {})) {
      work(pool, generator).join();
    }
  }

  private static CompletableFuture<Void> work(ClientPool pool, Generator generator) {
    return pool.run(generator, new Seed(1).stream("workload"));
  }

  private ClientPool pool(
      List<? extends Client> clients, Duration timeout, ClientPool.Listener listener) {
    return ClientPool.of(
        clients, timeout, timeline, new OperationRecorder(recorder, false), listener);
  }

  private static List<Client> clients(int number, Function<Action, Reply> behavior) {
    return IntStream.range(0, number).<Client>mapToObj(_ -> new FunctionClient(behavior)).toList();
  }

  private record FunctionClient(Function<Action, Reply> behavior) implements Client {
    @Override
    public Reply invoke(Action action, Duration timeout) {
      return behavior.apply(action);
    }

    @Override
    public void close() {}
  }
}
