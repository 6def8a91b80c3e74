package dev.labrys.raft.node;

/// The monotonic clock that drives the server's timers. Tests can make it drift relative to the
/// system clock.
final class TimerClock {
  private static final long MILLION = 1_000_000;

  private long base;
  private long localAtBase;
  private long driftMillionths;

  /// Creates a clock without drift that starts at the system time `now`.
  TimerClock(long now) {
    base = now;
    localAtBase = now;
  }

  /// Speeds up the clock by the given parts per million starting at `now`, or slows it down if
  /// negative.
  void drift(long now, long millionths) {
    localAtBase = at(now);
    base = now;
    driftMillionths = millionths;
  }

  /// Returns the reading of this clock at the system time `now`.
  long at(long now) {
    long elapsed = now - base;
    return localAtBase
        + elapsed
        + elapsed / MILLION * driftMillionths
        + elapsed % MILLION * driftMillionths / MILLION;
  }

  /// Returns the system time at which this clock reads `local`, accurate to a few nanoseconds.
  long toSystemNanos(long local) {
    if (driftMillionths == 0 || local == Long.MAX_VALUE) {
      return local == Long.MAX_VALUE ? local : base + (local - localAtBase);
    }
    long rate = MILLION + driftMillionths;
    long localElapsed = local - localAtBase;
    return base + localElapsed / rate * MILLION + localElapsed % rate * MILLION / rate;
  }
}
