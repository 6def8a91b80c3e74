package jdk.internal.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/// The clock, timers and threads of one machine. It runs one thread at a time, chosen at random.
public final class Scheduler {
  public static final long NEVER = 1L << 60;

  /// The wall clock at the start of a run. It is a midnight, so logs show the time of the run.
  private static final long EPOCH_NANOS = 1_798_761_600_000_000_000L;

  private static final long SWITCH_NANOS = 2_000;
  private static final long TIMER_SLACK_NANOS = 50_000;
  private static final int MEAN_POINTS_PER_PREEMPTION = 100;
  private static final long MAX_SHORT_PREEMPTION_NANOS = 500_000;
  private static final long MAX_LONG_PREEMPTION_NANOS = 100_000_000;

  /// The threads that have started and not ended.
  final List<Task> tasks = new ArrayList<>();

  private final List<Task> runnable = new ArrayList<>();
  private final TreeSet<Alarm> alarms = new TreeSet<>();
  private final SplittableRandom random;
  private final int longPreemptionPercent;
  private int pointsUntilPreemption;
  private long nowNanos;
  private long alarmCount;
  private long threadCount;
  private boolean isHalted;

  /// A pending action.
  public record Alarm(long nanos, long number, Runnable action) implements Comparable<Alarm> {
    @Override
    public int compareTo(Alarm other) {
      return nanos == other.nanos
          ? Long.compare(number, other.number)
          : Long.compare(nanos, other.nanos);
    }
  }

  Scheduler(SplittableRandom random, long nowNanos) {
    this.random = random;
    this.nowNanos = nowNanos;
    this.longPreemptionPercent = random.nextInt(3) == 0 ? 2 : 0;
  }

  /// Returns the time since the start of the run.
  public long nowNanos() {
    return nowNanos;
  }

  public long wallNanos() {
    return EPOCH_NANOS + nowNanos;
  }

  /// Moves the clock forward. Alarms that it passes fire late, as after a pause.
  public void advanceTo(long nanos) {
    nowNanos = Math.max(nowNanos, nanos);
  }

  /// Returns the time at which there is something to do, or [#NEVER].
  public long nextNanos() {
    if (isHalted) {
      return NEVER;
    }
    return !runnable.isEmpty() ? nowNanos : alarms.isEmpty() ? NEVER : alarms.first().nanos;
  }

  /// Does everything that is due by the given time.
  public void runUntil(long limitNanos) {
    for (long next = nextNanos(); next <= limitNanos; next = nextNanos()) {
      advanceTo(next);
      if (!alarms.isEmpty() && alarms.first().nanos <= nowNanos) {
        alarms.pollFirst().action.run();
      } else {
        runThread();
      }
    }
  }

  /// Runs the threads that can run, but fires no alarm.
  public void runThreadsUntil(long limitNanos) {
    while (!isHalted && !runnable.isEmpty() && nowNanos <= limitNanos) {
      runThread();
    }
  }

  private void runThread() {
    Collections.swap(runnable, random.nextInt(runnable.size()), runnable.size() - 1);
    nowNanos += SWITCH_NANOS;
    runnable.removeLast().resume();
  }

  /// Schedules an action, which runs on no thread and must not block.
  public Alarm after(long nanos, Runnable action) {
    Alarm alarm =
        new Alarm(nowNanos + nanos + random.nextLong(TIMER_SLACK_NANOS), ++alarmCount, action);
    alarms.add(alarm);
    return alarm;
  }

  /// @param alarm may be null, or have fired
  public void cancel(Alarm alarm) {
    if (alarm != null) {
      alarms.remove(alarm);
    }
  }

  public Thread[] threads() {
    return tasks.stream().map(task -> task.thread).toArray(Thread[]::new);
  }

  long nextThreadId() {
    return ++threadCount;
  }

  void makeRunnable(Task task) {
    runnable.add(task);
  }

  void mayPreempt(Task task) {
    if (task.initializers == 0 && --pointsUntilPreemption < 0 && task.canYield()) {
      pointsUntilPreemption = random.nextInt(2 * MEAN_POINTS_PER_PREEMPTION);
      boolean isLong = random.nextInt(100) < longPreemptionPercent;
      task.block(
          Task.Wait.KERNEL,
          random.nextLong(isLong ? MAX_LONG_PREEMPTION_NANOS : MAX_SHORT_PREEMPTION_NANOS));
    }
  }

  /// Runs nothing after the current thread has blocked.
  void halt() {
    isHalted = true;
  }

  void clear() {
    tasks.forEach(Task::discard);
    tasks.clear();
    runnable.clear();
    alarms.clear();
  }
}
