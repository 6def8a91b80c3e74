package dev.labrys.workload;

import dev.labrys.cluster.time.Timeline;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/// A timeline that is advanced manually.
final class ManualTimeline implements Timeline {
  private final PriorityQueue<Planned> plans =
      new PriorityQueue<>(
          Comparator.comparingLong(Planned::timeNanos).thenComparingLong(Planned::number));

  private long nowNanos;
  private long planned;

  private record Planned(long timeNanos, long number, Runnable task) {}

  @Override
  public long nowNanos() {
    return nowNanos;
  }

  @Override
  public void at(long timeNanos, Runnable task) {
    plans.add(new Planned(Math.max(nowNanos, timeNanos), planned++, task));
  }

  @Override
  public void perform(
      String lane, long timeoutNanos, Work work, Consumer<Optional<Exception>> then) {
    throw new UnsupportedOperationException();
  }

  /// Runs all tasks that are scheduled up to `endNanos`.
  void runUntil(long endNanos) {
    while (!plans.isEmpty() && plans.peek().timeNanos() <= endNanos) {
      Planned next = plans.remove();
      nowNanos = Math.max(nowNanos, next.timeNanos());
      next.task().run();
    }
    nowNanos = Math.max(nowNanos, endNanos);
  }

  /// Advances the clock without running tasks, as on a stalled machine.
  void standStill(long nanos) {
    nowNanos += nanos;
  }
}
