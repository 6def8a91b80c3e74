package dev.labrys.cluster.time;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/// The clock and task scheduler of a run, real or simulated.
///
/// All tasks and callbacks run on a single thread, in time order.
public interface Timeline {

  /// Returns the nanoseconds since the start of the run.
  long nowNanos();

  /// Runs `task` at `timeNanos`, or as soon as possible after it.
  void at(long timeNanos, Runnable task);

  /// Performs a slow operation in the background, after all earlier ones in the same `lane`, and
  /// then reports the result.
  ///
  /// @param timeoutNanos the time after which the operation is interrupted and counts as failed
  /// @param callback receives the failure, or empty on success
  void perform(String lane, long timeoutNanos, Work work, Consumer<Optional<Exception>> callback);

  /// A slow operation that may fail.
  @FunctionalInterface
  interface Work {
    void perform() throws IOException;
  }
}
