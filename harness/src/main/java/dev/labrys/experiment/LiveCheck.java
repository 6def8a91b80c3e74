package dev.labrys.experiment;

import dev.labrys.checker.Status;
import dev.labrys.checker.StreamingChecker;
import dev.labrys.checker.Violation;
import dev.labrys.checker.model.Models;
import dev.labrys.history.Event;
import dev.labrys.history.Value;
import dev.labrys.record.RunHistory;
import dev.labrys.workload.Workload;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
  private static final int EVENTS_PER_CPU_CHECK = 256;
  private static final long MEMORY_PER_KEY = 32 << 20;

  /// The total memory for all keys is limited to the heap size divided by this value.
  private static final int HEAP_DIVISOR = 8;

  private static final int EVENTS_PER_MEMORY_CHECK = 10_000;

  private final BlockingQueue<Event> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
  private final Progress progress;
  private final Runnable onViolation;
  private final Map<String, StreamingChecker> checkers = new HashMap<>();
  private final Set<String> unchecked = new HashSet<>();
  private final Map<Integer, String> modelByProcess = new HashMap<>();
  private final String defaultModel;
  private final Thread thread;
  private final long maxBytes;
  private final boolean isSynchronous;
  private final BooleanSupplier isTooExpensive;
  private int eventCount;
  private volatile boolean isStopped;

  /// @param onViolation called once for each model that is violated, on the thread of the check
  /// @param isSynchronous whether events are checked synchronously, so that a simulated run always
  ///   stops at the same event
  LiveCheck(Workload workload, Progress progress, Runnable onViolation, boolean isSynchronous) {
    this(
        workload,
        progress,
        onViolation,
        isSynchronous,
        Runtime.getRuntime().maxMemory() / HEAP_DIVISOR,
        cpuLimitCheck());
  }

  /// @param maxBytes the maximum memory for all keys together
  /// @param isTooExpensive polled periodically on the checker thread
  LiveCheck(
      Workload workload,
      Progress progress,
      Runnable onViolation,
      boolean isSynchronous,
      long maxBytes,
      BooleanSupplier isTooExpensive) {
    this.isTooExpensive = isTooExpensive;
    this.isSynchronous = isSynchronous;
    this.maxBytes = maxBytes;
    this.progress = progress;
    this.onViolation = onViolation;
    this.defaultModel = workload.checkers().getFirst().model();
    workload.checkers().stream()
        .filter(judge -> !judge.checker().equals(Workload.LINEARIZABLE))
        .forEach(judge -> unchecked.add(judge.model()));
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
    try {
      while (!isStopped) {
        Event event = queue.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (event == null) {
          continue;
        }
        process(event);
        if (eventCount % EVENTS_PER_CPU_CHECK == 0 && isTooExpensive.getAsBoolean()) {
          disable("uses too much CPU time");
        }
      }
    } catch (InterruptedException e) {
      // Closed.
    }
    isStopped = true;
    queue.clear();
    checkers.clear();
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
      check(event);
      checkMemory();
    } catch (RuntimeException | OutOfMemoryError e) {
      isStopped = true;
      progress.anomaly("live checking failed: " + e);
    }
  }

  private void checkMemory() {
    eventCount++;
    if (eventCount % EVENTS_PER_MEMORY_CHECK == 0
        && checkers.values().stream().mapToLong(StreamingChecker::bytes).sum() > maxBytes) {
      disable("uses too much memory");
    }
  }

  private void check(Event event) {
    String model =
        switch (event) {
          case Event.Invoked invoked -> {
            String declaredModel = modelOf(invoked);
            modelByProcess.put(invoked.process(), declaredModel);
            yield declaredModel;
          }
          case Event.Completed completed -> modelByProcess.remove(completed.process());
          case Event.FaultStarted _, Event.FaultHealed _, Event.Note _ -> null;
        };
    StreamingChecker checker = model == null ? null : checker(model);
    if (checker == null) {
      return;
    }
    Optional<Violation> violation = checker.accept(event);
    if (violation.isPresent()) {
      progress.anomaly("%s: %s".formatted(model, violation.get().reason()));
      onViolation.run();
    }
    if (checker.status() == Status.UNKNOWN) {
      progress.anomaly(
          "live checking of %s exceeded its budget: it is checked at the end".formatted(model));
    }
    if (checker.status() != Status.VALID) {
      checkers.remove(model);
      unchecked.add(String.valueOf(model));
    }
  }

  private String modelOf(Event.Invoked invoked) {
    return invoked.extras().entries().get(RunHistory.MODEL)
            instanceof Value.Text(String declaredModel)
        ? declaredModel
        : defaultModel;
  }

  private @Nullable StreamingChecker checker(String model) {
    if (unchecked.contains(model)) {
      return null;
    }
    try {
      return checkers.computeIfAbsent(
          model,
          name ->
              StreamingChecker.of(Models.named(name))
                  .withMemoryBytesPerKey(MEMORY_PER_KEY)
                  .lookingAheadEvery(64));
    } catch (IllegalArgumentException e) {
      unchecked.add(model);
      return null;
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
