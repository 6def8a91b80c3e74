package dev.labrys.harness.engine;

import dev.labrys.history.Event;
import dev.labrys.workload.WorkloadPlan;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Checks a history on a separate thread while it is being recorded.
///
/// This is only an early warning. The full history is checked at the end of the run, including any
/// parts that this check skips.
final class LiveCheck implements Consumer<Event>, AutoCloseable {
  private static final int QUEUE_CAPACITY = 1 << 18;
  private static final long POLL_MILLIS = 50;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  /// The check may always use this much CPU time. Beyond that, it is limited to a tenth of the
  /// runner's CPU time or of the elapsed time, whichever is greater.
  private static final Duration CPU_ALLOWANCE = Duration.ofSeconds(2);

  private static final int CPU_DIVISOR = 10;
  private static final int EVENTS_PER_CPU_CHECK = 64;
  private static final int MAX_EVENTS = 100_000;

  private final BlockingQueue<Event> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
  private final Progress progress;
  private final Runnable onViolation;
  private final RecentKeyChecker keys;
  private final Thread thread;
  private final boolean isSynchronous;
  private final BooleanSupplier isTooExpensive;
  private volatile boolean isStopped;

  /// @param onViolation called at the first violation, on the thread of the check
  /// @param isSynchronous whether events are checked synchronously, so that a simulated run always
  ///   stops at the same event
  LiveCheck(WorkloadPlan workload, Progress progress, Runnable onViolation, boolean isSynchronous) {
    this(workload, progress, onViolation, isSynchronous, cpuLimitCheck());
  }

  /// @param isTooExpensive polled periodically on the checker thread
  LiveCheck(
      WorkloadPlan workload,
      Progress progress,
      Runnable onViolation,
      boolean isSynchronous,
      BooleanSupplier isTooExpensive) {
    this.isTooExpensive = isTooExpensive;
    this.isSynchronous = isSynchronous;
    this.progress = progress;
    this.onViolation = onViolation;
    this.keys = new RecentKeyChecker(workload, MAX_EVENTS);
    this.thread = Thread.ofPlatform().daemon().name("live check").start(this::work);
  }

  @Override
  public void accept(Event event) {
    if (isSynchronous && !isStopped) {
      process(event);
    } else if (!isStopped && !queue.offer(event)) {
      // The rest of the history cannot be checked once an event is dropped.
      disable("is falling behind");
    }
  }

  private void disable(String reason) {
    isStopped = true;
    progress.anomaly("live checking %s: the history is checked at the end".formatted(reason));
  }

  private void work() {
    long events = 0;
    try {
      while (!isStopped) {
        Event event = queue.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (event == null) {
          continue;
        }
        process(event);
        events++;
        if (events % EVENTS_PER_CPU_CHECK == 0 && isTooExpensive.getAsBoolean()) {
          disable("uses too much CPU time");
        }
      }
    } catch (InterruptedException e) {
      // Closed.
    }
    isStopped = true;
    queue.clear();
  }

  /// Returns a supplier that checks whether the calling thread has exceeded its CPU share since
  /// this call.
  private static BooleanSupplier cpuLimitCheck() {
    long startNanos = System.nanoTime();
    long before = runnerNanos();
    return () -> {
      long threadCpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      return threadCpuNanos > CPU_ALLOWANCE.toNanos()
          && CPU_DIVISOR * threadCpuNanos > System.nanoTime() - startNanos
          && CPU_DIVISOR * threadCpuNanos > runnerNanos() - before;
    };
  }

  private static long runnerNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  private void process(Event event) {
    try {
      keys.add(event)
          .ifPresent(violation -> {
            isStopped = true;
            progress.anomaly("press Ctrl-C to end the run and see its story: " + violation);
            onViolation.run();
          });
    } catch (RuntimeException | OutOfMemoryError e) {
      isStopped = true;
      progress.anomaly("live checking failed: " + e);
    }
  }

  @Override
  public void close() {
    isStopped = true;
    thread.interrupt();
    try {
      boolean _ = thread.join(CLOSE_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
