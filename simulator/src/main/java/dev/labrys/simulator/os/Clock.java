package dev.labrys.simulator.os;

import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The time and the pending timers of one host.
public final class Clock {
  public static final long NEVER = 1L << 60;

  /// The wall clock when the nodes first start. It is a midnight, so logs show the time since then.
  public static final long EPOCH_NANOS = 1_798_761_600_000_000_000L;

  private static final long TIMER_SLACK_NANOS = 50_000;

  private final TreeSet<Alarm> alarms = new TreeSet<>();
  private final RandomGenerator random;
  private long nowNanos;
  private long alarmCount;
  private long wallOffsetNanos;

  /// A pending action.
  public record Alarm(long nanos, long number, Runnable action) implements Comparable<Alarm> {
    @Override
    public int compareTo(Alarm other) {
      return nanos == other.nanos
          ? Long.compare(number, other.number)
          : Long.compare(nanos, other.nanos);
    }
  }

  public Clock(RandomGenerator random, long nowNanos) {
    this.random = random;
    this.nowNanos = nowNanos;
  }

  /// Returns the time since the start of the run.
  public long nowNanos() {
    return nowNanos;
  }

  public long wallNanos() {
    return EPOCH_NANOS + wallOffsetNanos + nowNanos;
  }

  /// Sets how far the wall clock is ahead. Timers that are pending keep their time.
  public void setWallOffset(long nanos) {
    wallOffsetNanos = nanos;
  }

  /// Moves the clock forward. Alarms that it passes fire late, as after a pause.
  public void advanceTo(long nanos) {
    nowNanos = Math.max(nowNanos, nanos);
  }

  /// Schedules an action, which runs on no thread and must not block.
  public Alarm after(long nanos, Runnable action) {
    Alarm alarm =
        new Alarm(nowNanos + nanos + random.nextLong(TIMER_SLACK_NANOS), ++alarmCount, action);
    alarms.add(alarm);
    return alarm;
  }

  /// Cancels an alarm, which may have fired.
  public void cancel(@Nullable Alarm alarm) {
    if (alarm != null) {
      alarms.remove(alarm);
    }
  }

  /// Returns the time of the first alarm, or [#NEVER].
  public long nextNanos() {
    return alarms.isEmpty() ? NEVER : alarms.first().nanos;
  }

  /// Fires the first alarm if it is due, and returns whether it was.
  public boolean fireNext() {
    boolean isDue = nextNanos() <= nowNanos;
    if (isDue) {
      alarms.removeFirst().action.run();
    }
    return isDue;
  }

  public void clear() {
    alarms.clear();
  }
}
