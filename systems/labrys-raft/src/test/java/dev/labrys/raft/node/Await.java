package dev.labrys.raft.node;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Waits for conditions, with a timeout that only a broken node exceeds.
final class Await {
  static final long TIMEOUT = TimeUnit.SECONDS.toNanos(60);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private Await() {}

  /// Returns the result of `future`.
  static <T> T done(CompletableFuture<T> future) {
    try {
      return future.get(TIMEOUT, TimeUnit.NANOSECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException failed) {
      throw new AssertionError("the future did not complete normally", failed);
    }
  }

  /// Polls `look` until it returns a value.
  static <T> T found(String what, Callable<Optional<T>> look) {
    long deadline = System.nanoTime() + TIMEOUT;
    while (System.nanoTime() < deadline) {
      try {
        Optional<T> found = look.call();
        if (found.isPresent()) {
          return found.get();
        }
        // The polling interval.
        Thread.sleep(Duration.ofNanos(POLL_NANOS));
      } catch (Exception failed) {
        throw new AssertionError("while waiting for " + what, failed);
      }
    }
    throw new AssertionError("timed out waiting for: " + what);
  }

  static void until(String what, Callable<Boolean> condition) {
    found(what, () -> condition.call() ? Optional.of(what) : Optional.empty());
  }
}
