package dev.labrys.nemesis;

import dev.labrys.history.Seed;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.PlanEnvironment;
import dev.labrys.nemesis.plan.PlanInterpreter;
import dev.labrys.nemesis.plan.TimedFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// Records the faults of a plan as a schedule, for plans without conditions.
public final class ScheduleRecorder implements PlanEnvironment {
  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(
          Comparator.comparingLong(Task::timeNanos).thenComparingLong(Task::number));
  private final List<TimedFault> entries = new ArrayList<>();
  private long now;
  private long planned;

  private ScheduleRecorder() {}

  private record Task(long timeNanos, long number, Runnable action) {}

  /// Returns the schedule of `plan`, which must have no conditions.
  public static Plan record(Plan plan, Seed seed) {
    ScheduleRecorder recorder = new ScheduleRecorder();
    new PlanInterpreter(plan, seed, recorder).begin();
    return recorder.finish();
  }

  private Plan finish() {
    for (Task next = tasks.poll(); next != null; next = tasks.poll()) {
      now = next.timeNanos();
      next.action().run();
    }
    return Plan.of(entries);
  }

  @Override
  public long nowNanos() {
    return now;
  }

  @Override
  public void at(long timeNanos, Runnable task) {
    tasks.add(new Task(Math.max(now, timeNanos), planned++, task));
  }

  @Override
  public int begin(Fault fault, long plannedNanos) {
    entries.add(new TimedFault(now, Plan.NEVER, fault));
    return entries.size() - 1;
  }

  @Override
  public void end(int number) {
    TimedFault begun = entries.get(number);
    long end = Math.max(now, begun.startNanos() + 1);
    entries.set(number, new TimedFault(begun.startNanos(), end, begun.fault()));
  }

  @Override
  public Watch watch(Condition condition) {
    return (_, _) -> {
      throw new IllegalStateException(
          "a schedule can't depend on a condition such as " + condition);
    };
  }

  @Override
  public void skip(Plan.Step step, String why) {
    throw new IllegalArgumentException(why);
  }

  @Override
  public void over() {}
}
