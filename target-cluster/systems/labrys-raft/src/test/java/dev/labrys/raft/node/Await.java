package dev.labrys.raft.node;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Waiting for what has to happen, with a deadline that only a broken node misses.
final class Await {
  static final long TIMEOUT = TimeUnit.SECONDS.toNanos(60);

  private static final long BETWEEN_LOOKS = TimeUnit.MILLISECONDS.toNanos(2);

  private Await() {}

  /// What `future` is completed with.
  static <T> T done(CompletableFuture<T> future) {
    try {
      return future.get(TIMEOUT, TimeUnit.NANOSECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException failed) {
      throw new AssertionError("it did not come about", failed);
    }
  }

  /// Repeats `look` until it finds something, and returns that.
  static <T> T found(String what, Callable<Optional<T>> look) {
    long deadline = System.nanoTime() + TIMEOUT;
    while (System.nanoTime() < deadline) {
      try {
        Optional<T> found = look.call();
        if (found.isPresent()) {
          return found.get();
        }
        // The polling interval.
        Thread.sleep(Duration.ofNanos(BETWEEN_LOOKS));
      } catch (Exception failed) {
        throw new AssertionError("while waiting for " + what, failed);
      }
    }
    throw new AssertionError("in vain: " + what);
  }

  static void until(String what, Callable<Boolean> condition) {
    found(what, () -> condition.call() ? Optional.of(what) : Optional.empty());
  }
}
