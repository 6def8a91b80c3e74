package dev.labrys.cluster.host;

import dev.labrys.cluster.time.Timeline;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/// A shutdown hook that removes a resource unless it has already been removed.
public final class ShutdownCleanup implements Closeable {
  /// How long the program has to shut down gracefully before its resources are removed.
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(7);

  /// The time after which the JVM halts, even if cleanup is incomplete.
  private static final Duration HALT_TIMEOUT = Duration.ofSeconds(9);

  private static final Duration MESSAGE_TIMEOUT = Duration.ofMillis(200);

  private static volatile CountDownLatch shutdownDone = new CountDownLatch(0);

  private final Thread hook;

  /// @param failureMessage the message to print if the removal fails, such as `a disk is left
  ///   behind`
  public ShutdownCleanup(String failureMessage, Timeline.Work cleanup) {
    this.hook = new Thread(() -> runCleanup(failureMessage, cleanup), "shutdown cleanup");
  }

  /// Runs `shutdown` when the JVM exits, before any resource is removed, because operations in
  /// progress still need them. The JVM halts within ten seconds even if `shutdown` or a removal
  /// blocks.
  ///
  /// @param exitCode supplies the exit code for a forced halt; called when shutdown begins
  public static void registerGracefulShutdown(Runnable shutdown, IntSupplier exitCode) {
    registerGracefulShutdown(shutdown, exitCode, SHUTDOWN_TIMEOUT, HALT_TIMEOUT);
  }

  static void registerGracefulShutdown(
      Runnable shutdown, IntSupplier exitCode, Duration shutdownTimeout, Duration haltTimeout) {
    CountDownLatch done = new CountDownLatch(1);
    shutdownDone = done;
    Runnable hookTask =
        () -> {
          int code = exitCode.getAsInt();
          Future<?> _ =
              Executors.newSingleThreadScheduledExecutor(
                      Thread.ofPlatform().daemon().name("halt").factory())
                  .schedule(() -> halt(code), haltTimeout.toNanos(), TimeUnit.NANOSECONDS);
          runWithin(shutdownTimeout, shutdown);
          done.countDown();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(hookTask, "shutdown-hook"));
  }

  private static void halt(int exitCode) {
    try {
      runWithin(
          MESSAGE_TIMEOUT,
          () ->
              System.err.println(
                  "labrys: cleanup timed out; run `labrys clean` to remove the remaining"
                      + " resources"));
    } finally {
      Runtime.getRuntime().halt(exitCode);
    }
  }

  private static void runWithin(Duration timeout, Runnable work) {
    try {
      boolean _ = Thread.ofPlatform().daemon().name("shutdown-worker").start(work).join(timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Registers the shutdown hook.
  public void register() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private static void runCleanup(String failureMessage, Timeline.Work cleanup) {
    try {
      shutdownDone.await();
      cleanup.perform();
    } catch (IOException | RuntimeException | InterruptedException e) {
      System.err.println(
          "labrys: %s: %s; run `labrys clean` to clean up"
              .formatted(failureMessage, e.getMessage()));
      for (Throwable suppressed : e.getSuppressed()) {
        System.err.println("labrys: also: " + suppressed.getMessage());
      }
    }
  }

  /// Unregisters the hook after the resource has been removed.
  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is already shutting down; the hook will find nothing to remove.
    }
  }
}
