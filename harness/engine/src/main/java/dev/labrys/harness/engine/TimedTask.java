package dev.labrys.harness.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/// A task on a daemon thread that callers can wait for with a timeout.
public final class TimedTask<T> {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /// Caps the time charged for one poll, so that a suspended process does not miss its deadlines.
  private static final long MAX_POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final FutureTask<T> future;
  private final Thread thread;

  private TimedTask(String name, Callable<T> work) {
    this.future = new FutureTask<>(work);
    this.thread = Thread.ofPlatform().daemon().name(name).unstarted(future);
  }

  public static <T> TimedTask<T> start(String name, Callable<T> work) {
    TimedTask<T> task = new TimedTask<>(name, work);
    task.thread.start();
    return task;
  }

  /// Waits for completion. Returns false on timeout.
  boolean await(Duration timeout) {
    return await(timeout, () -> false);
  }

  /// Waits until the task completes or `condition` holds. Returns false on timeout. An interrupt
  /// does not abort the wait, and the interrupt status is preserved.
  boolean await(Duration timeout, BooleanSupplier condition) {
    long remainingNanos = timeout.toNanos();
    while (!isDone() && !condition.getAsBoolean()) {
      if (remainingNanos <= 0) {
        return false;
      }
      long start = System.nanoTime();
      poll();
      remainingNanos -= Math.min(System.nanoTime() - start, MAX_POLL_NANOS);
    }
    return true;
  }

  private void poll() {
    boolean isInterrupted = Thread.interrupted();
    try {
      future.get(POLL_NANOS, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      isInterrupted = true;
    } catch (ExecutionException | TimeoutException _) {
      // A failure is reported by result().
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  public boolean isDone() {
    return future.isDone();
  }

  public void interrupt() {
    thread.interrupt();
  }

  /// Returns the result of a completed task, or throws its exception.
  public T result() throws IOException {
    if (future.state() == Future.State.SUCCESS) {
      return future.resultNow();
    }
    switch (future.exceptionNow()) {
      case IOException failure -> throw failure;
      case RuntimeException failure -> throw failure;
      case Error failure -> throw failure;
      case Throwable other -> throw new IllegalStateException(other);
    }
  }
}
