package dev.labrys.harness.engine;

import dev.labrys.harness.engine.audit.Audit;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Enforces the deadlines of a real run. The run executes on another thread, so the calling thread
/// holds none of its locks and cannot deadlock with it.
public final class Watchdog {
  /// The grace period before a stopped run is interrupted.
  private static final Duration STOP_GRACE = Duration.ofSeconds(2);

  /// The timeout for judging a stopped run.
  private static final Duration STOPPED_JUDGING_TIMEOUT = Duration.ofSeconds(5);

  private static volatile Consumer<RunFolder> blockedHandler = _ -> {};

  private final RunContext context;
  private final RunFolder folder;
  private final Limits limits;

  /// The maximum duration of each stage of a run.
  ///
  /// @param startup until the clients start, which may include building an image
  /// @param test from then until the cluster is removed
  /// @param unwinding for an interrupted run to reach its cleanup
  record Limits(
      Duration startup, Duration test, Duration unwinding, Duration cleanup, Duration judging) {

    /// Returns limits that are generous enough for a slow machine.
    static Limits of(Experiment experiment) {
      Duration time = experiment.load().time();
      Duration totalTimeouts = experiment.nemesis().recovery().plus(experiment.load().timeout());
      return new Limits(
          Duration.ofMinutes(15),
          time.plusNanos(FaultPlan.quietNanos(experiment) + FaultPlan.overrunNanos(experiment))
              .plus(totalTimeouts.multipliedBy(10))
              .plus(Preloading.timeout(experiment.load()))
              .plus(LivenessProbe.catchUpLimit(experiment.load()))
              .plus(Audit.timeout(experiment))
              .plusMinutes(5),
          Duration.ofSeconds(20),
          Duration.ofMinutes(1),
          time.plusMinutes(15));
    }
  }

  Watchdog(RunContext context, RunFolder folder, Limits limits) {
    this.context = context;
    this.folder = folder;
    this.limits = limits;
  }

  /// Sets the handler that is called if cleanup or judging times out. By default, the process
  /// continues and the run's threads stay blocked. `handler` must not block.
  public static void setBlockedHandler(Consumer<RunFolder> handler) {
    blockedHandler = handler;
  }

  /// Performs `run`. If it misses a deadline, aborts it and records that in its history.
  void perform(RealRun run) throws IOException {
    TimedTask<Boolean> task =
        TimedTask.start(
            "run",
            () -> {
              run.perform();
              return true;
            });
    BooleanSupplier isStopped =
        () -> context.isCancelled() || Thread.currentThread().isInterrupted();
    boolean metDeadline =
        task.await(limits.startup(), () -> run.isRecording() || isStopped.getAsBoolean())
            && task.await(limits.test(), isStopped);
    if (metDeadline && (task.await(STOP_GRACE) || interrupt(run, task))) {
      task.result();
      return;
    }
    saveThreadDump();
    boolean isCleanedUp = (metDeadline ? task.isDone() : interrupt(run, task)) || forceCleanup(run);
    if (!isCleanedUp) {
      blockedHandler.accept(folder);
    }
    run.recordTimeout(
        "the run did not end by its deadline; %s shows where Labrys was blocked%s"
            .formatted(
                folder.threadDump().getFileName(),
                isCleanedUp ? "" : "; the cleanup blocked too: run `labrys clean`"));
  }

  /// Interrupts the run and returns whether it has terminated.
  private boolean interrupt(RealRun run, TimedTask<?> task) {
    run.interruptUnlessCleaningUp(task::interrupt);
    return task.await(limits.unwinding()) || (run.isCleaningUp() && task.await(limits.cleanup()));
  }

  /// Shuts down the cluster of a blocked run and returns whether that succeeded.
  private boolean forceCleanup(RealRun run) {
    TimedTask<Boolean> cleanup = TimedTask.start("cleanup", run::abandon);
    try {
      return cleanup.await(limits.cleanup()) && cleanup.result();
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  /// Returns the result of `judge`.
  ///
  /// @throws IOException if it fails or times out
  <T> T judge(Callable<T> judge) throws IOException {
    TimedTask<T> task = TimedTask.start("judge", judge);
    boolean metDeadline =
        task.await(limits.judging(), () -> context.isCancelled() && !context.isViolated());
    if (metDeadline && task.await(STOPPED_JUDGING_TIMEOUT)) {
      return task.result();
    }
    if (!metDeadline) {
      saveThreadDump();
    }
    task.interrupt();
    if (!task.await(limits.unwinding())) {
      blockedHandler.accept(folder);
    }
    throw new InterruptedIOException(
        "the run was not judged in time; run `labrys check %s` to judge it"
            .formatted(folder.path()));
  }

  /// Saves the stacks of all threads, unless an earlier dump exists. [ThreadInfo#toString] would
  /// show only eight frames.
  private void saveThreadDump() throws IOException {
    if (Files.exists(folder.threadDump())) {
      return;
    }
    StringBuilder dump = new StringBuilder();
    for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)) {
      dump.append(thread.toString().lines().findFirst().orElseThrow()).append('\n');
      for (StackTraceElement frame : thread.getStackTrace()) {
        dump.append("\tat ").append(frame).append('\n');
      }
      dump.append('\n');
    }
    Files.writeString(folder.threadDump(), dump);
  }
}
