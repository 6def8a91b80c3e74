package dev.labrys.simulator.time;

/// A server's monotonic clock. It has an offset and may drift, but never goes backward.
public final class SimClock {
  private static final long MILLION = 1_000_000L;
  private static final int MAX_PPM = 500_000;
  private static final long FOREVER = Long.MAX_VALUE / 4;

  private final EventQueue queue;
  private final Runnable onChange;
  private long baseGlobal;
  private long baseLocal;
  private long gainPpm;
  private int driftPpm;
  private double speed = 1;

  /// @param localNanos the initial reading
  /// @param onChange called after the clock is changed
  public SimClock(EventQueue queue, long localNanos, Runnable onChange) {
    this.queue = queue;
    this.baseGlobal = queue.now();
    this.baseLocal = localNanos;
    this.onChange = onChange;
  }

  /// Returns the time on this clock.
  public long nowNanos() {
    return localAt(queue.now());
  }

  /// Makes the clock gain `gainPpm` microseconds per second, or lose them if negative.
  public void drift(int gainPpm) {
    if (Math.abs(gainPpm) > MAX_PPM) {
      throw new IllegalArgumentException(
          "clock drift must be at most %d ppm in either direction: %d".formatted(MAX_PPM, gainPpm));
    }
    driftPpm = gainPpm;
    setGain(Math.round((MILLION + driftPpm) * speed) - MILLION);
  }

  /// Multiplies the rate of the clock, including its drift, by a positive factor.
  public void setSpeed(double factor) {
    speed = factor;
    drift(driftPpm);
  }

  private void setGain(long gainPpm) {
    if (gainPpm == this.gainPpm) {
      return;
    }
    baseLocal = nowNanos();
    baseGlobal = queue.now();
    this.gainPpm = gainPpm;
    onChange.run();
  }

  private long localAt(long time) {
    long elapsed = time - baseGlobal;
    return gainPpm == 0 ? baseLocal + elapsed : baseLocal + elapsed + gained(elapsed);
  }

  /// Returns the time that the clock gains by its drift. It is computed in two parts to avoid an
  /// overflow within a simulated century.
  private long gained(long elapsed) {
    return elapsed / MILLION * gainPpm + Math.floorDiv(elapsed % MILLION * gainPpm, MILLION);
  }

  /// Returns the earliest simulation time, now or later, at which this clock reads at least
  /// `localNanos`.
  long timeOf(long localNanos) {
    long ahead = localNanos - baseLocal;
    if (ahead > FOREVER * Math.min(1, speed)) {
      return FOREVER;
    }
    if (gainPpm == 0) {
      return Math.max(queue.now(), baseGlobal + ahead);
    }
    long rate = MILLION + gainPpm;
    long elapsed = ahead / rate * MILLION + ahead % rate * MILLION / rate;
    long time = Math.max(queue.now(), baseGlobal + elapsed - 1);
    while (localAt(time) < localNanos) {
      time++;
    }
    return time;
  }
}
