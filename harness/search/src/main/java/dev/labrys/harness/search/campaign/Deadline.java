package dev.labrys.harness.search.campaign;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// The end of some work. A command has one deadline, and each of its steps derives an earlier one
/// from it, so the time limit and an interrupt reach all of them. This class is thread-safe.
public final class Deadline {
  /// The longest time limit, which is small enough not to overflow in arithmetic on
  /// [System#nanoTime].
  private static final Duration MAX_TIME = Duration.ofDays(36_500);

  private final long nanos;
  private final AtomicBoolean isInterrupted;
  private final BooleanSupplier condition;

  private Deadline(Duration time, AtomicBoolean isInterrupted, BooleanSupplier condition) {
    this.nanos = System.nanoTime() + time.toNanos();
    this.isInterrupted = isInterrupted;
    this.condition = condition;
  }

  /// Returns a deadline that only an [interrupt][#interrupt] ends.
  public static Deadline none() {
    return new Deadline(MAX_TIME, new AtomicBoolean(), () -> false);
  }

  /// Returns a deadline that is over after `time`, or when this one is.
  public Deadline within(Duration time) {
    return new Deadline(Collections.min(List.of(time, remaining())), isInterrupted, this::isOver);
  }

  /// Returns a deadline that is also over when `isReached` holds. Simulated runs test that at every
  /// step, so it must be cheap.
  public Deadline or(BooleanSupplier isReached) {
    return new Deadline(remaining(), isInterrupted, () -> isOver() || isReached.getAsBoolean());
  }

  /// Ends all deadlines of the command. Unlike at a time limit, the work is then incomplete.
  public void interrupt() {
    isInterrupted.set(true);
  }

  public boolean isInterrupted() {
    return isInterrupted.get();
  }

  public boolean isOver() {
    return isInterrupted() || System.nanoTime() - nanos >= 0 || condition.getAsBoolean();
  }

  /// Returns the time until the time limit, which is negative after it.
  public Duration remaining() {
    return Duration.ofNanos(nanos - System.nanoTime());
  }
}
