package jdk.internal.sim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/// Finds cycles of threads that wait without a timeout for monitors, exclusive locks, static
/// initializers, or the end of each other.
final class Deadlocks {
  /// An interrupt can still break some cycles, so one must last for this time.
  private static final long CONFIRMATION_NANOS = 3_000_000_000L;

  private static final long OWNER =
      Memory.UNSAFE.objectFieldOffset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");

  private Deadlocks() {}

  /// Checks a thread that is about to be suspended.
  static void check(Task task) {
    List<Task> cycle = owner(task) == null ? List.of() : cycle(task);
    if (!cycle.isEmpty()) {
      task.machine.clock.after(
          CONFIRMATION_NANOS,
          () -> {
            if (cycle.equals(cycle(task))) {
              task.machine.hardware.deadlock(describe(cycle));
            }
          });
    }
  }

  private static List<Task> cycle(Task start) {
    List<Task> path = new ArrayList<>();
    Task next = start;
    for (; next != null && !path.contains(next); next = owner(next)) {
      path.add(next);
    }
    return next == start ? path : List.of();
  }

  /// Returns the thread for which `task` waits, or null.
  private static Task owner(Task task) {
    if (task.wait == null || task.timeout != null) {
      return null;
    }
    return switch (task.wait) {
      case MONITOR -> task.machine.monitors.owner(task.monitor);
      case PERMIT ->
          lock(task) instanceof AbstractOwnableSynchronizer lock
                  && Memory.UNSAFE.getReference(lock, OWNER) instanceof Thread owner
              ? Task.find(owner)
              : null;
      case NOTIFICATION ->
          task.monitor instanceof Thread joined && isJoining(task) ? Task.find(joined) : null;
      case SLEEP, KERNEL -> null;
    };
  }

  /// Programs also use their threads as ordinary monitors, and join themselves to sleep forever.
  private static boolean isJoining(Task task) {
    return LockSupport.getBlocker(task.thread) == task.monitor && task.monitor != task.thread;
  }

  private static Object lock(Task task) {
    return task.wait == Task.Wait.PERMIT ? LockSupport.getBlocker(task.thread) : task.monitor;
  }

  private static String describe(List<Task> cycle) {
    // The order of the stacks identifies the finding, whichever thread has closed the cycle.
    return cycle.stream()
        .sorted(Comparator.comparing(Task::describeStack))
        .map(task ->
            "\t'%s' waits for %s '%s'%s"
                .formatted(
                    task.name(),
                    task.wait == Task.Wait.NOTIFICATION
                        ? "the end of"
                        : "a " + lock(task).getClass().getName() + " that is locked by",
                    owner(task).name(),
                    task.describeStack()))
        .collect(
            Collectors.joining(
                "", "threads of n" + cycle.getFirst().machine.host + " wait for each other", ""));
  }
}
