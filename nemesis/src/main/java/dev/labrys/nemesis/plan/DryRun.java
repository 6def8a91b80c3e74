package dev.labrys.nemesis.plan;

import dev.labrys.history.Seed;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Plays a plan without a cluster, to measure its length. Conditions hold at once, except those
/// with a deadline, beyond which nothing is predicted.
final class DryRun implements PlanEnvironment {
  private final NavigableMap<Long, List<Runnable>> tasks = new TreeMap<>();
  private long nowNanos;
  private boolean isOver;

  private DryRun() {}

  static long lengthNanos(Plan plan, Seed seed) {
    DryRun run = new DryRun();
    new PlanInterpreter(plan, seed, run).begin();
    while (!run.isOver && !run.tasks.isEmpty() && run.nowNanos < TimeRange.MAX_NANOS) {
      Map.Entry<Long, List<Runnable>> due = run.tasks.pollFirstEntry();
      run.nowNanos = due.getKey();
      due.getValue().forEach(Runnable::run);
    }
    return run.nowNanos;
  }

  @Override
  public long nowNanos() {
    return nowNanos;
  }

  @Override
  public void at(long timeNanos, Runnable task) {
    tasks.computeIfAbsent(Math.max(nowNanos, timeNanos), _ -> new ArrayList<>()).add(task);
  }

  @Override
  public int begin(Fault fault, long plannedNanos) {
    return 0;
  }

  @Override
  public void end(int number) {}

  @Override
  public Watch watch(Condition condition) {
    return (deadlineNanos, onDone) -> {
      if (deadlineNanos == Plan.NEVER) {
        onDone.accept(true);
      }
    };
  }

  @Override
  public void skip(Plan.Step step, String reason) {}

  @Override
  public void over() {
    isOver = true;
  }
}
