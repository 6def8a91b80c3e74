package dev.labrys.sim.protocol;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// Closes a channel on which a thread has been blocked for too long.
///
/// It counts its own polls instead of reading a clock, so that the time during which the machine is
/// suspended or stalled does not count.

final class Watchdog implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Closeable channel;

  private final BooleanSupplier isPeerAlive;
  private final Thread thread;

  /// Incremented before and after each operation, so it is odd while one is in progress.
  private final AtomicLong progress = new AtomicLong();

  private volatile Duration timeout = Duration.ZERO;
  private volatile boolean hasTimedOut;

  /// @param isPeerAlive the channel is also closed once this is false
  Watchdog(Closeable channel, BooleanSupplier isPeerAlive) {
    this.channel = channel;

    this.isPeerAlive = isPeerAlive;
    this.thread = Thread.ofPlatform().daemon().name("simulator-watchdog").start(this::watch);
  }

  void beginOperation(Duration limit) {
    timeout = limit;
    progress.incrementAndGet();
  }

  void endOperation() {
    progress.incrementAndGet();
  }

  boolean hasTimedOut() {
    return hasTimedOut;
  }

  private void watch() {
    try (channel) {
      long previous = 0;
      long polls = 0;
      while (!hasTimedOut && isPeerAlive.getAsBoolean()) {
        // Polling keeps timers and thread handoffs out of the operations, which take microseconds.
        Thread.sleep(POLL_INTERVAL);
        long current = progress.get();
        polls = current == previous && current % 2 == 1 ? polls + 1 : 0;
        previous = current;
        hasTimedOut = POLL_INTERVAL.multipliedBy(polls).compareTo(timeout) > 0;
      }
    } catch (InterruptedException | IOException _) {
      // The watchdog was closed, or the channel is already broken.
    }
  }

  /// Stops watching, and closes the channel.
  @Override
  public void close() {
    thread.interrupt();
  }
}
