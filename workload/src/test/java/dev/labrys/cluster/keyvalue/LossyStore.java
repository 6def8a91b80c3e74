package dev.labrys.cluster.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Reply;
import dev.labrys.history.History;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.io.Recorder;
import dev.labrys.workload.Context;
import dev.labrys.workload.Generator;
import dev.labrys.workload.WorkloadPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// An in-memory store with clients that run a workload. Clients interleave while they wait, and
/// requests and replies may be lost or arrive after the timeout. The store is single-threaded and
/// deterministic.
final class LossyStore implements KeyValueStore {
  private static final int CLIENTS = 4;
  private static final long TICK_NANOS = 1_000_000;

  private final Map<String, String> values = new HashMap<>();
  private final ArrayDeque<Supplier<?>> late = new ArrayDeque<>();
  private final ArrayDeque<Integer> idle = new ArrayDeque<>();
  private final RandomGenerator random = new Seed(1).stream("lossy");
  private final Recorder recorder = Recorder.inMemory(this::tick);
  private final KeyValueClient client = new KeyValueClient(this);
  private final Function<String, IOException> loss;
  private Generator load;
  private long nanos;
  private int begun;
  private boolean isLossy;

  /// @param loss creates the exception that a client gets instead of a lost reply
  LossyStore(WorkloadPlan workload, Function<String, IOException> loss) {
    this.loss = loss;
    this.load = workload.load();
    for (int process = 0; process < CLIENTS; process++) {
      idle.add(process);
    }
  }

  /// Creates a store that loses nothing until the workload starts.
  LossyStore(WorkloadPlan workload) {
    this(workload, IOException::new);
  }

  /// Runs the given number of actions.
  void work(int actions) {
    isLossy = true;
    while (begun < actions) {
      act();
    }
  }

  History history() {
    return recorder.history();
  }

  private long tick() {
    nanos += TICK_NANOS;
    return nanos;
  }

  /// Runs the next action on an idle client, if there is one.
  private void act() {
    if (idle.isEmpty()) {
      return;
    }
    int process = idle.remove();
    int busy = CLIENTS - 1 - idle.size();
    switch (load.next(new Context(tick(), process % CLIENTS, busy), random)) {
      case Generator.Act(var action, Generator rest) -> {
        load = rest;
        begun++;
        recorder.invoke(process, action.function(), action.key(), action.input());
        Reply reply = client.invoke(action, Duration.ofMinutes(1));
        recorder.complete(process, reply.outcome());
        idle.add(reply.outcome() instanceof Outcome.Unknown ? process + CLIENTS : process);
      }
      case Generator.Wait(_, Generator rest, _) -> {
        load = rest;
        idle.add(process);
      }
      case Generator.Done _ -> throw new IllegalStateException("the load did not end");
    }
  }

  private <T> T ask(Supplier<T> operation) throws IOException {
    if (!isLossy) {
      return operation.get();
    }
    meanwhile();
    int roll = random.nextInt(100);
    if (roll == 0) {
      throw new NotDoneException("refused");
    }
    if (roll == 1) {
      late.add(operation);
      throw loss.apply("late");
    }
    T answer = operation.get();
    meanwhile();
    if (roll == 2) {
      throw loss.apply("lost");
    }
    return answer;
  }

  private void meanwhile() {
    if (!late.isEmpty() && random.nextInt(10) == 0) {
      Object _ = late.remove().get();
    }
    while (!idle.isEmpty() && random.nextInt(3) == 0) {
      act();
    }
  }

  @Override
  public Optional<String> get(String key, Duration timeout) throws IOException {
    return ask(() -> Optional.ofNullable(values.get(key)));
  }

  @Override
  public void put(String key, String value, Duration timeout) throws IOException {
    assertThat(key + value).matches("[!-~]+");
    ask(() -> Optional.ofNullable(values.put(key, value)));
  }

  @Override
  public boolean compareAndPut(
      String key, Optional<String> expected, String value, Duration timeout) throws IOException {
    assertThat(key + value).matches("[!-~]+");
    return ask(() -> {
      boolean isSo = Optional.ofNullable(values.get(key)).equals(expected);
      if (isSo) {
        values.put(key, value);
      }
      return isSo;
    });
  }

  @Override
  public void close() {}
}
