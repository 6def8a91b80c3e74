package dev.labrys.cluster.time;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// A [Timeline] in real time.
///
/// Each lane has its own thread, so a slow operation on one node does not delay the others.
public final class RealTimeline implements Timeline, AutoCloseable {
  private static final long SHUTDOWN_TIMEOUT_SECONDS = 5;

  private final long originNanos;
  private final Consumer<Throwable> exceptionHandler;
  private final ScheduledThreadPoolExecutor scheduler;
  private final Map<String, ExecutorService> lanes = new ConcurrentHashMap<>();

  /// @param originNanos the value of [System#nanoTime] at time 0
  /// @param exceptionHandler receives exceptions thrown by scheduled tasks
  public RealTimeline(long originNanos, Consumer<Throwable> exceptionHandler) {
    this.originNanos = originNanos;
    this.exceptionHandler = exceptionHandler;
    this.scheduler =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("timeline").factory());
    scheduler.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    scheduler.setRemoveOnCancelPolicy(true);
  }

  @Override
  public long nowNanos() {
    return System.nanoTime() - originNanos;
  }

  @Override
  public void at(long timeNanos, Runnable task) {
    schedule(timeNanos - nowNanos(), task);
  }

  private Optional<ScheduledFuture<?>> schedule(long delayNanos, Runnable task) {
    try {
      return Optional.of(scheduler.schedule(() -> run(task), delayNanos, TimeUnit.NANOSECONDS));
    } catch (RejectedExecutionException e) {
      return Optional.empty();
    }
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      exceptionHandler.accept(e);
    }
  }

  /// Performs `work`. The timeout includes the time spent waiting for the lane, so operations
  /// queued behind a hung one also time out.
  @Override
  public void perform(
      String lane, long timeoutNanos, Work work, Consumer<Optional<Exception>> callback) {
    AtomicBoolean isReported = new AtomicBoolean();
    Consumer<Optional<Exception>> reportOnce =
        result -> {
          if (isReported.compareAndSet(false, true)) {
            schedule(0, () -> callback.accept(result));
          }
        };
    ExecutorService worker = lanes.computeIfAbsent(lane, RealTimeline::worker);
    Future<?> future = worker.submit(() -> reportOnce.accept(attempt(work)));
    schedule(
        timeoutNanos,
        () -> {
          if (!future.isDone()) {
            future.cancel(true);
            long seconds = TimeUnit.NANOSECONDS.toSeconds(timeoutNanos);
            reportOnce.accept(
                Optional.of(new TimeoutException("timed out after %d s".formatted(seconds))));
          }
        });
  }

  private static ExecutorService worker(String lane) {
    return Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(lane).factory());
  }

  private static Optional<Exception> attempt(Timeline.Work work) {
    try {
      work.perform();
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      return Optional.of(e);
    } catch (Error e) { // Otherwise the caller would wait forever.
      return Optional.of(new IllegalStateException("failed: " + e, e));
    }
  }

  /// Stops the timeline: no more tasks run, and no results are reported.
  @Override
  public void close() {
    scheduler.shutdownNow();
    lanes.values().forEach(ExecutorService::shutdownNow);
    try {
      for (ExecutorService lane : lanes.values()) {
        lane.awaitTermination(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
