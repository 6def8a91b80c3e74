package dev.labrys.cluster.host;

import dev.labrys.cluster.time.Ticker;
import dev.labrys.cluster.time.Timeline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/// Polls and sleeps in real time. No method clears the interrupt status of the calling thread.
public final class Await {
  private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(1).toNanos();
  private static final long MAX_INTERVAL_NANOS = Duration.ofMillis(20).toNanos();

  private Await() {}

  /// A condition whose evaluation may fail. An exception aborts the wait.
  @FunctionalInterface
  public interface Condition<X extends Exception> {
    /// Returns whether the condition is currently true.
    boolean isMet() throws X;
  }

  /// Polls a condition, at least once, until it is met or the timeout expires.
  ///
  /// @return `false` if the timeout expired
  /// @throws InterruptedIOException if the thread is interrupted before the condition is met
  public static <X extends Exception> boolean until(Duration timeout, Condition<X> condition)
      throws X, InterruptedIOException {
    long start = System.nanoTime();
    while (!condition.isMet()) {
      if (System.nanoTime() - start >= timeout.toNanos()) {
        return false;
      }
      if (!sleep(interval(start))) {
        throw new InterruptedIOException("interrupted");
      }
    }
    return true;
  }

  /// Like [#until], for cleanup that must complete even if the thread is interrupted. The interrupt
  /// status is restored on return.
  public static <X extends Exception> boolean untilUninterruptibly(
      Duration timeout, Condition<X> condition) throws X {
    long start = System.nanoTime();
    boolean interrupted = Thread.interrupted();
    try {
      while (!condition.isMet()) {
        if (System.nanoTime() - start >= timeout.toNanos()) {
          return false;
        }
        sleep(interval(start));
        interrupted |= Thread.interrupted();
      }
      return true;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /// Retries a cleanup operation until it succeeds, even if the thread is interrupted.
  ///
  /// @throws IOException the last failure, if the timeout expired
  public static void retry(Duration timeout, Timeline.Work attempt) throws IOException {
    Deque<IOException> failures = new ArrayDeque<>();
    Condition<RuntimeException> succeeds =
        () -> {
          try {
            attempt.perform();
            return true;
          } catch (IOException e) {
            failures.add(e);
            return false;
          }
        };
    if (!untilUninterruptibly(timeout, succeeds)) {
      throw failures.getLast();
    }
  }

  /// Sleeps for the given duration, or until the thread is interrupted.
  ///
  /// @return `false` if the thread was interrupted
  public static boolean sleep(Duration duration) {
    return Ticker.REAL.sleep(duration);
  }

  /// Returns an interval that grows with the elapsed time, so that short waits stay short.
  private static Duration interval(long start) {
    long elapsed = System.nanoTime() - start;
    return Duration.ofNanos(Math.clamp(elapsed / 8, MIN_INTERVAL_NANOS, MAX_INTERVAL_NANOS));
  }
}
