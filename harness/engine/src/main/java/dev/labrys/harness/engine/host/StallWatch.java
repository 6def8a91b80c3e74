package dev.labrys.harness.engine.host;

import dev.labrys.cluster.host.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Detects host stalls by sleeping briefly in a loop and measuring the wake-up delay. Whatever
/// delays this thread also delays other programs on the machine.
///
/// It uses about 0.1% of one CPU.
public final class StallWatch implements AutoCloseable {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long INTERVAL = NANOS_PER_MILLI;
  private static final long MIN_STALL = 2 * NANOS_PER_MILLI;
  private static final long COUNTER_INTERVAL = 100 * NANOS_PER_MILLI;

  /// Smaller steps of the wall clock are corrections by time synchronization.
  private static final long CLOCK_STEP = 50 * NANOS_PER_MILLI;

  private static final int MAX_STALLS = 10_000;

  private final long startNanos = System.nanoTime();
  private final List<HostStall> stalls = new ArrayList<>();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("labrys-stall-watch").unstarted(this::watch);
  private volatile boolean isClosed;
  private Counters counters = Counters.read();
  private long lastCounterReadNanos = startNanos;
  private long lastWakeupNanos = startNanos;
  private long longestDelayNanos;

  private StallWatch() {}

  /// Starts a watch that sleeps 1 ms at a time.
  public static StallWatch start() {
    StallWatch watch = new StallWatch();
    watch.thread.start();
    return watch;
  }

  private void watch() {
    long wall = System.currentTimeMillis();
    long before = System.nanoTime();
    while (!isClosed) {
      LockSupport.parkNanos(INTERVAL);
      long now = System.nanoTime();
      long wallNow = System.currentTimeMillis();
      record(before, now, (wallNow - wall) * NANOS_PER_MILLI);
      before = System.nanoTime();
      wall = System.currentTimeMillis();
    }
  }

  private synchronized void record(long before, long now, long wallNanos) {
    long delay = Math.max(0, now - before - INTERVAL);
    longestDelayNanos = Math.max(longestDelayNanos, delay);
    lastWakeupNanos = now;
    boolean hasJumped = Math.abs(wallNanos - (now - before)) > CLOCK_STEP;
    if (hasJumped) {
      long jump = Math.max(delay, wallNanos - (now - before));
      add(new HostStall(before + INTERVAL, jump, StallCause.CLOCK_JUMPED));
    } else if (delay >= MIN_STALL) {
      Counters after = Counters.read();
      add(new HostStall(before + INTERVAL, delay, after.explain(counters, delay)));
      count(after, now);
    }
    if (now - lastCounterReadNanos > COUNTER_INTERVAL) {
      count(Counters.read(), now);
    }
  }

  private void count(Counters now, long nanos) {
    counters = now;
    lastCounterReadNanos = nanos;
  }

  /// Adds a stall, and removes the shorter half of all stalls if there are too many.
  private void add(HostStall stall) {
    stalls.add(stall);
    if (stalls.size() > MAX_STALLS) {
      long median =
          stalls.stream()
              .mapToLong(HostStall::nanos)
              .sorted()
              .skip(MAX_STALLS / 2)
              .findFirst()
              .orElseThrow();
      stalls.removeIf(shorter -> shorter.nanos() < median);
    }
  }

  /// Returns the observations up to the end of the last sleep.
  public synchronized HostReport report() {
    return new HostReport(
        startNanos,
        lastWakeupNanos,
        longestDelayNanos,
        stalls.stream().sorted(Comparator.comparingLong(HostStall::startNanos)).toList(),
        Counters.blindSpots());
  }

  /// Stops the thread.
  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
    join(thread);
  }

  /// Waits for `thread` to exit, even if this thread is interrupted.
  static void join(Thread thread) {
    Await.untilUninterruptibly(Duration.ofNanos(Long.MAX_VALUE), () -> !thread.isAlive());
  }
}
