package dev.labrys.simulator.protocol;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Closes a channel on which a thread has been blocked for too long.
///
/// It counts its own polls instead of reading a clock, so that the time during which the machine is
/// suspended or stalled does not count. A peer that is working gets the timeout as processor time,
/// which an overloaded machine can't use up.

final class StepWatchdog implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /// A peer is idle if it runs for less than this fraction of the time.
  private static final int IDLE_DIVISOR = 50;

  /// The number of timeouts after which a peer that gets little processor time is given up.
  private static final int MAX_TIMEOUTS = 20;

  private final Closeable channel;
  private final Supplier<Duration> peerCpuTime;

  private final Thread thread;

  /// Incremented before and after each operation, so it is odd while one is in progress.
  private final AtomicLong progress = new AtomicLong();

  private volatile Duration timeout = Duration.ZERO;
  private volatile boolean hasTimedOut;
  private volatile boolean isStarved;

  StepWatchdog(Closeable channel, Supplier<Duration> peerCpuTime) {
    this.peerCpuTime = peerCpuTime;
    this.channel = channel;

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

  /// Returns whether the peer timed out because it got too little processor time: it was not idle,
  /// and had not used up its allowance.
  boolean isStarved() {
    return isStarved;
  }

  private void watch() {
    try (channel) {
      long previous = 0;
      long polls = 0;
      Duration cpuBefore = Duration.ZERO;
      while (!hasTimedOut && !isStarved) {
        // Polling keeps timers and thread handoffs out of the operations, which take microseconds.
        Thread.sleep(POLL_INTERVAL);
        long current = progress.get();
        polls = current == previous && current % 2 == 1 ? polls + 1 : 0;
        previous = current;
        Duration waited = POLL_INTERVAL.multipliedBy(polls);
        if (polls == 1) {
          cpuBefore = peerCpuTime.get();
        } else if (waited.compareTo(timeout) > 0) {
          Duration worked = peerCpuTime.get().minus(cpuBefore);
          hasTimedOut =
              worked.compareTo(timeout) >= 0
                  || worked.compareTo(waited.dividedBy(IDLE_DIVISOR)) < 0;
          isStarved = !hasTimedOut && waited.compareTo(timeout.multipliedBy(MAX_TIMEOUTS)) > 0;
        }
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
