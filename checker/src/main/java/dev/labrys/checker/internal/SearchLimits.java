package dev.labrys.checker.internal;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/// The conditions under which a check must stop: its deadline, or cancellation because another
/// thread has the result.
///
/// @param deadlineNanos the deadline on the clock of `System.nanoTime`
/// @param memoryBytes the memory that the tables of one partition may use
public record SearchLimits(long deadlineNanos, long memoryBytes, AtomicBoolean isCancelled) {
  /// The number of cheap steps between deadline checks. Smaller partitions are decided even after
  /// the deadline, because that takes negligible time.
  public static final int STRIDE = 1 << 12;

  private static final Duration MAX_TIMEOUT = Duration.ofDays(365);
  private static final Duration EXPLANATION_TIMEOUT = Duration.ofSeconds(2);

  /// Returns the limits of a check that begins now.
  public static SearchLimits within(Duration timeout, long memoryBytes) {
    long nanos = (timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout : MAX_TIMEOUT).toNanos();
    return new SearchLimits(System.nanoTime() + nanos, memoryBytes, new AtomicBoolean());
  }

  /// Returns new limits for explaining a violation, which is proven already.
  public SearchLimits forExplanation() {
    return within(EXPLANATION_TIMEOUT, memoryBytes);
  }

  public boolean isReached() {
    return isCancelled.get()
        || Thread.currentThread().isInterrupted()
        || System.nanoTime() - deadlineNanos > 0;
  }

  /// Returns whether a loop of short steps must stop; checks only every [#STRIDE] steps.
  public boolean isReachedAt(int step) {
    return step % STRIDE == STRIDE - 1 && isReached();
  }

  /// Returns the reason why [#isReached] is true.
  public String reason() {
    if (isCancelled.get()) {
      return "another partition was decided";
    }
    return Thread.currentThread().isInterrupted() ? "interrupted" : "the time limit was reached";
  }
}
