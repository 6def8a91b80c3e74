package jdk.internal.sim;

import dev.labrys.simulator.os.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/// Runs the threads of one machine one at a time, in a seeded random order. The package
/// `dev.labrys.simulator.jvm` describes the design, with an example.
public final class Scheduler {
  private static final long SWITCH_NANOS = 2_000;

  private static final int MEAN_POINTS_PER_PREEMPTION = 100;
  private static final long MAX_SHORT_PREEMPTION_NANOS = 500_000;
  private static final long MAX_LONG_PREEMPTION_NANOS = 100_000_000;

  /// The threads that have started and not ended.
  final List<Task> tasks = new ArrayList<>();

  private final List<Task> runnable = new ArrayList<>();
  final Clock clock;
  private final SplittableRandom random;
  private final int longPreemptionPercent;
  private int pointsUntilPreemption;

  private long threadCount;
  private boolean isHalted;

  Scheduler(SplittableRandom random, long nowNanos) {
    this.random = random;
    this.clock = new Clock(random, nowNanos);
    this.longPreemptionPercent = random.nextInt(3) == 0 ? 2 : 0;
  }

  /// Returns the time at which there is something to do, or [Clock#NEVER].
  public long nextNanos() {
    if (isHalted) {
      return Clock.NEVER;
    }
    return runnable.isEmpty() ? clock.nextNanos() : clock.nowNanos();
  }

  /// Does everything that is due by the given time.
  public void runUntil(long limitNanos) {
    for (long next = nextNanos(); next <= limitNanos; next = nextNanos()) {
      clock.advanceTo(next);
      if (!clock.fireNext()) {
        runThread();
      }
    }
  }

  /// Runs the threads that can run, but fires no alarm.
  public void runThreadsUntil(long limitNanos) {
    while (!isHalted && !runnable.isEmpty() && clock.nowNanos() <= limitNanos) {
      runThread();
    }
  }

  private void runThread() {
    Collections.swap(runnable, random.nextInt(runnable.size()), runnable.size() - 1);
    clock.advanceTo(clock.nowNanos() + SWITCH_NANOS);
    runnable.removeLast().resume();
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
    clock.clear();
  }
}
