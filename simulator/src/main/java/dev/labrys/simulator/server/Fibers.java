package dev.labrys.simulator.server;

import dev.labrys.cluster.time.Ticker;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs blocking code in virtual time. Each task has a thread, but only one thread runs at a time,
/// in the order of the simulation's events.
public final class Fibers implements Timeline, Ticker, AutoCloseable {
  private final Simulation simulation;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("fiber-", 0).factory());
  private final Semaphore simulatorTurn = new Semaphore(0);

  /// The turns of the fibers that have not ended.
  private final Set<Semaphore> fibers = new LinkedHashSet<>();

  /// The end of the last work in each lane.
  private final Map<String, CompletableFuture<?>> lanes = new HashMap<>();

  private @Nullable Semaphore running;
  private @Nullable Throwable failure;
  private boolean isClosed;

  Fibers(Simulation simulation) {
    this.simulation = simulation;
  }

  /// Performs `task` on a fiber, and passes its result to the simulator's thread.
  public <T> void start(Supplier<T> task, Consumer<T> then) {
    simulation.after(
        0,
        () -> {
          Semaphore turn = new Semaphore(0);
          fibers.add(turn);
          switchTo(turn, () -> threads.execute(() -> run(turn, task, then)));
        });
  }

  private <T> void run(Semaphore turn, Supplier<T> task, Consumer<T> then) {
    try {
      T result = task.get();
      simulation.after(0, () -> then.accept(result));
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      fibers.remove(turn);
      simulatorTurn.release();
    }
  }

  private void switchTo(Semaphore fiber, Runnable wake) {
    running = fiber;
    wake.run();
    simulatorTurn.acquireUninterruptibly();
    running = null;
    Throwable thrown = failure;
    failure = null;
    if (thrown instanceof Error e) {
      throw e;
    }
    if (thrown instanceof RuntimeException e && !isClosed) {
      throw e;
    }
  }

  /// Waits for a future, and returns whether it is done by a time of [#nanos]. Outside a fiber,
  /// this runs the simulation.
  boolean await(CompletableFuture<?> future, long deadline) {
    CompletableFuture<Boolean> end = future.thenApply(_ -> true);
    simulation.queue().schedule(deadline, () -> end.complete(false));
    Semaphore fiber = running;
    if (fiber != null && !isClosed) {
      CompletableFuture<Void> _ =
          end.thenRun(() -> simulation.after(0, () -> switchTo(fiber, fiber::release)));
      simulatorTurn.release();
      fiber.acquireUninterruptibly();
    }
    if (isClosed) {
      throw new CancellationException("the run has ended");
    }
    while (!end.isDone()) {
      simulation.queue().handleNext(Long.MAX_VALUE);
    }
    return end.join();
  }

  @Override
  public long nanos() {
    return simulation.queue().now();
  }

  @Override
  public boolean sleep(Duration duration) {
    return !await(new CompletableFuture<>(), nanos() + duration.toNanos());
  }

  @Override
  public long nowNanos() {
    return simulation.nowNanos();
  }

  @Override
  public void at(long timeNanos, Runnable task) {
    simulation.at(timeNanos, task);
  }

  /// Performs `work` on a fiber, after the earlier work of its lane. The timeout is ignored,
  /// because each wait of a fiber has its own.
  @Override
  public void perform(
      String lane, long timeoutNanos, Work work, Consumer<Optional<Exception>> callback) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    CompletableFuture<?> previous =
        Objects.requireNonNullElse(lanes.put(lane, done), CompletableFuture.completedFuture(true));
    CompletableFuture<Void> _ =
        previous.thenRun(() ->
            start(
                () -> SimTimeline.attempt(work),
                result -> {
                  done.complete(true);
                  callback.accept(result);
                }));
  }

  @Override
  public void close() {
    isClosed = true;
    List.copyOf(fibers).forEach(fiber -> switchTo(fiber, fiber::release));
    threads.close();
  }
}
