package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.Interval;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Request;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Executes the actions of a [Generator] on a set of clients, and records the history.
///
/// ```java
/// try (ClientPool pool = ClientPool.of(clients, timeout, timeline, recorder, listener)) {
///   pool.run(load, random).join();
///   pool.run(pool.finalReads(), random).join();
/// }
/// ```
///
/// As in Jepsen, a client whose action has an unknown outcome continues as a new process: its
/// process number increases by the number of clients. One client cannot block the others. An
/// exception counts as an unknown outcome, and a client that hangs gets no new actions.
public final class ClientPool implements AutoCloseable {
  private final Timeline timeline;
  private final Executor executor;
  private final OperationRecorder recorder;
  private final Listener listener;

  private final List<AutoCloseable> resources;

  /// The idle clients, longest idle first.
  private final Queue<Slot> idle = new ArrayDeque<>();

  /// The retries that wait for an idle client.
  private final List<Retry> retries = new ArrayList<>();

  private volatile Consumer<Request> observer = _ -> {};

  /// The current process number of each client.
  private int[] processes;

  private Generator generator = Generator.none();
  private RandomGenerator random = () -> 0;
  private volatile long originNanos;
  private volatile long keysSinceNanos;
  private int busy;

  /// The slot whose thread is currently fetching its next action.
  private @Nullable Slot pollingSlot;

  private boolean isStopped;
  private long wakeUpNanos = Generator.NO_TIME;
  private CompletableFuture<Void> completion = CompletableFuture.completedFuture(null);

  /// Receives completed operations. It is called on the client's thread and blocks that client.
  @FunctionalInterface
  public interface Listener {
    /// Called once for each operation.
    ///
    /// @param timeNanos the recorded completion time
    void completed(Action action, long timeNanos, Reply reply);
  }

  private record Retry(Request failed, CompletableFuture<Void> done) {}

  /// A client and the state of its current action.
  private static final class Slot {
    final int number;
    AsyncClient client;

    /// The next action for the thread that has just returned.
    @Nullable Action action;

    /// An action ends when the reply has arrived and the client call has returned. This counts how
    /// many of those two events are outstanding.
    int outstanding;

    long startNanos;
    Optional<Retry> retry = Optional.empty();

    Slot(int number, AsyncClient client) {
      this.number = number;
      this.client = client;
    }
  }

  private ClientPool(
      List<? extends AsyncClient> clients,
      Timeline timeline,
      Executor executor,
      OperationRecorder recorder,
      Listener listener,
      List<AutoCloseable> resources) {
    if (clients.isEmpty()) {
      throw new IllegalArgumentException("a pool needs at least one client");
    }
    this.timeline = timeline;
    this.executor = executor;
    this.recorder = recorder;
    this.listener = listener;
    this.processes = IntStream.range(0, clients.size()).toArray();
    this.resources = resources;
    for (int number = 0; number < clients.size(); number++) {
      idle.add(new Slot(number, clients.get(number)));
    }
  }

  /// Returns a pool of real clients. Each busy client runs on its own platform thread.
  ///
  /// @param clients the clients, which are closed with the pool
  /// @param timeout the timeout of the first client; those of the others are staggered down to
  ///   about half of it
  public static ClientPool of(
      List<? extends Client> clients,
      Duration timeout,
      Timeline timeline,
      OperationRecorder recorder,
      Listener listener) {
    return of(
        clients,
        timeout,
        new AdaptiveTimeout(Duration.ZERO, timeline),
        timeline,
        recorder,
        listener);
  }

  /// Returns a pool of real clients whose timeouts may grow.
  public static ClientPool of(
      List<? extends Client> clients,
      Duration timeout,
      AdaptiveTimeout growth,
      Timeline timeline,
      OperationRecorder recorder,
      Listener listener) {
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException("timeout must be positive: " + timeout.toMillis() + " ms");
    }
    ClientThreads threads = new ClientThreads();
    List<AutoCloseable> resources = new ArrayList<>(List.of(threads::terminate));
    resources.addAll(clients);
    return new ClientPool(
        IntStream.range(0, clients.size())
            .mapToObj(number ->
                growth.wrap(
                    new BlockingClientAdapter(clients.get(number), timeline),
                    timeout(timeout, number, clients.size())))
            .toList(),
        timeline,
        threads,
        recorder,
        listener,
        resources);
  }

  /// Staggers the timeouts, so that clients waiting on a dead node do not all time out together and
  /// some are always sending requests to other nodes.
  private static Duration timeout(Duration maxTimeout, int number, int clients) {
    return maxTimeout.minus(maxTimeout.multipliedBy(number).dividedBy(2L * clients));
  }

  /// Returns a pool of simulated clients. All work runs on `timeline`, so the same seed produces
  /// the same history.
  public static ClientPool simulated(
      List<? extends AsyncClient> clients,
      Timeline timeline,
      OperationRecorder recorder,
      Listener listener) {
    return simulated(clients, timeline, recorder, listener, List.of());
  }

  /// Returns a simulated pool that also closes `resources`.
  public static ClientPool simulated(
      List<? extends AsyncClient> clients,
      Timeline timeline,
      OperationRecorder recorder,
      Listener listener,
      List<? extends AutoCloseable> resources) {
    Executor executor = task -> timeline.at(timeline.nowNanos(), task);
    return new ClientPool(clients, timeline, executor, recorder, listener, List.copyOf(resources));
  }

  /// Makes these clients perform the actions of some models by their emulations, and returns this
  /// pool, which must be idle.
  public synchronized ClientPool using(Map<String, Emulation> emulations) {
    if (!emulations.isEmpty()) {
      idle.forEach(slot -> slot.client = new EmulatingClient(slot.client, emulations));
    }
    return this;
  }

  /// Makes these clients continue the processes of `previous`, which has no pending action and at
  /// least as many clients, so that both can record into one history.
  public synchronized void continueAfter(ClientPool previous) {
    processes = previous.processes;
  }

  /// Starts executing the actions of `load`, whose clock starts now. The generator is polled only
  /// for idle clients, so if every client hangs, the work continues until it is stopped.
  ///
  /// @return a future that completes when the load is exhausted or [stopped][#stop] and no action
  ///   is pending; it completes exceptionally if anything other than a client fails
  /// @throws IllegalStateException if the previous load is still running
  public synchronized CompletableFuture<Void> run(Generator load, RandomGenerator loadRandom) {
    return run(load, loadRandom, timeline.nowNanos());
  }

  private CompletableFuture<Void> run(Generator load, RandomGenerator loadRandom, long startNanos) {
    if (!completion.isDone()) {
      throw new IllegalStateException("the previous load is still running");
    }
    completion = new CompletableFuture<>();
    generator = load;
    random = loadRandom;
    originNanos = startNanos;
    isStopped = false;
    assign();
    return completion;
  }

  /// Continues the load at which `previous` has stopped, at another pace. Both pools must have the
  /// same number of clients.
  public synchronized CompletableFuture<Void> resume(ClientPool previous, Pace pace) {
    return run(previous.generator.unpaced().paced(pace), previous.random, previous.originNanos);
  }

  /// Makes the load continue on new keys, so that later writes can't hide the loss of earlier ones.
  public void retireKeys() {
    keysSinceNanos = Math.max(0, timeline.nowNanos() - originNanos);
  }

  /// Returns the final reads for all actions executed so far. See [Generator#finalReads].
  public synchronized Generator finalReads() {
    return generator.finalReads();
  }

  /// Passes each later operation to `consumer` when it ends, on the thread of its client.
  public synchronized void onRequest(Consumer<Request> consumer) {
    observer = observer.andThen(consumer);
  }

  private static Action action(Request request) {
    return new Action(
        request.model(), request.function(), request.key(), request.input(), request.access());
  }

  /// Makes the next idle client of the same node [probe][AsyncClient#probe] with an action like one
  /// that has failed.
  ///
  /// @return a future that completes when the action has ended, or the generator has none
  public synchronized CompletableFuture<Void> retry(Request failed) {
    Retry retry = new Retry(failed, new CompletableFuture<>());
    retries.add(retry);
    assign();
    return retry.done();
  }

  /// Stops starting new actions. Pending actions continue.
  public synchronized void stop() {
    isStopped = true;
    assign();
  }

  /// Assigns actions to idle clients.
  private void assign() {
    try {
      long untilNanos = isStopped ? Generator.NO_TIME : pollGenerator();
      if (isStopped && busy == 0) {
        completion.complete(null);
      } else if (untilNanos != Generator.NO_TIME) {
        scheduleWakeUp(originNanos + untilNanos);
      }
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  /// Polls the generator for each idle client. Returns the time at which to poll again if no action
  /// completes first.
  private long pollGenerator() {
    retries.removeIf(this::start);
    long untilNanos = Generator.NO_TIME;
    Iterator<Slot> slots = idle.iterator();
    while (slots.hasNext()) {
      Slot slot = slots.next();
      switch (generator.next(context(slot.number), random)) {
        case Generator.Act act -> {
          slots.remove();
          start(slot, act, Optional.empty());
        }
        case Generator.Wait(long time, Generator rest, Generator.Scope scope) -> {
          generator = rest;
          untilNanos = Math.min(untilNanos, time);
          if (scope == Generator.Scope.ALL) {
            return untilNanos;
          }
        }
        case Generator.Done _ -> {
          isStopped = true;
          return Generator.NO_TIME;
        }
      }
    }
    return untilNanos;
  }

  /// Tries to start a retry. Returns false if it must wait for a client.
  private boolean start(Retry retry) {
    Request failed = retry.failed();
    Optional<Slot> free =
        idle.stream()
            .filter(slot -> recorder.assignedNode(slot.number).equals(failed.assignedNode()))
            .findFirst();
    free.ifPresent(slot ->
        generator
            .retry(action(failed), context(slot.number), random)
            .ifPresentOrElse(
                act -> {
                  idle.remove(slot);
                  start(slot, act, Optional.of(retry));
                },
                () -> retry.done().complete(null)));
    return free.isPresent();
  }

  private void start(Slot slot, Generator.Act act, Optional<Retry> retry) {
    generator = act.rest();
    busy++;
    slot.outstanding = 2;
    slot.retry = retry;
    if (slot == pollingSlot) {
      slot.action = act.action();
    } else {
      executor.execute(() -> runActions(slot, act.action()));
    }
  }

  private Context context(int client) {
    return new Context(
        Math.max(0, timeline.nowNanos() - originNanos), client, busy, keysSinceNanos);
  }

  private void scheduleWakeUp(long timeNanos) {
    if (timeNanos < wakeUpNanos) {
      wakeUpNanos = timeNanos;
      timeline.at(timeNanos, () -> wakeUp(timeNanos));
    }
  }

  private synchronized void wakeUp(long timeNanos) {
    if (timeNanos == wakeUpNanos) {
      wakeUpNanos = Generator.NO_TIME;
      assign();
    }
  }

  /// Executes `first`, then each subsequent action that is assigned to `slot`.
  private void runActions(Slot slot, Action first) {
    Action action = first;
    while (action != null) {
      perform(slot, action);
      action = next(slot);
    }
  }

  private synchronized @Nullable Action next(Slot slot) {
    pollingSlot = slot;
    slot.action = null;
    release(slot);
    pollingSlot = null;
    return slot.action;
  }

  private void perform(Slot slot, Action action) {
    try {
      slot.startNanos = timeline.nowNanos();
      recorder.invoked(processes[slot.number], action);
    } catch (RuntimeException | Error e) {
      fail(e);
      return;
    }
    try {
      Consumer<Reply> callback = reply -> complete(slot, action, reply);
      if (slot.retry.isPresent()) {
        slot.client.probe(action, callback);
      } else {
        slot.client.invoke(action, callback);
      }
    } catch (RuntimeException e) {
      complete(slot, action, Reply.unknown("the client threw " + e));
    }
  }

  private void complete(Slot slot, Action action, Reply reply) {
    try {
      long timeNanos = recorder.completed(processes[slot.number], reply);
      listener.completed(action, timeNanos, reply);
      observer.accept(
          new Request(
              action.model(),
              action.function(),
              action.key(),
              action.input(),
              action.access(),
              reply.outcome(),
              new Interval(Math.min(slot.startNanos, timeNanos), timeNanos),
              recorder.assignedNode(slot.number),
              reply.node(),
              reply.reason(),
              reply.remark()));
      slot.retry.ifPresent(retry -> retry.done().complete(null));
    } catch (RuntimeException | Error e) {
      fail(e);
    }
    if (reply.outcome() instanceof Outcome.Unknown) {
      // The operation may still take effect, and a process can have only one pending operation.
      processes[slot.number] += processes.length;
    }
    synchronized (this) {
      busy--;
      observe(slot, action, reply.outcome());
      release(slot);
    }
  }

  private void observe(Slot slot, Action action, Outcome outcome) {
    try {
      generator = generator.completed(slot.number, action, outcome);
    } catch (Value.TypeMismatchException _) {
      // The reply is in the history, and its check reports it as malformed.
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  private void release(Slot slot) {
    slot.outstanding--;
    if (slot.outstanding == 0) {
      idle.add(slot);
    }
    assign();
  }

  private synchronized void fail(Throwable failure) {
    isStopped = true;
    completion.completeExceptionally(failure);
  }

  /// Stops the pool, interrupts pending actions, and closes the clients.
  @Override
  public void close() {
    stop();
    RuntimeException failure = null;
    for (AutoCloseable resource : resources) {
      try {
        resource.close();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (Exception e) {
        if (failure == null) {
          failure = new IllegalStateException("a client could not be closed: " + e, e);
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
