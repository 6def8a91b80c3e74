package dev.labrys.nemesis.proxy;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Counts the bytes on one directed link, and shares its bandwidth among all its connections. Times
/// are those of [System#nanoTime]. This class is thread-safe.
final class LinkMeter {
  private long bytes;
  private long busyUntilNanos = System.nanoTime();

  /// Sends bytes after those that are still waiting, and returns when they will have been sent.
  synchronized long send(int count, OptionalLong bytesPerSecond) {
    bytes += count;
    long nowNanos = System.nanoTime();
    busyUntilNanos =
        bytesPerSecond.isEmpty()
            ? nowNanos
            : Math.max(nowNanos, busyUntilNanos)
                + TimeUnit.SECONDS.toNanos(count) / bytesPerSecond.getAsLong();
    return busyUntilNanos;
  }

  /// Takes the bytes that are waiting for sent.
  synchronized void drain() {
    busyUntilNanos = System.nanoTime();
  }

  synchronized long bytes() {
    return bytes;
  }
}
