package jdk.internal.sim;

import dev.labrys.simulator.os.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;

/// The monitors of one process. Objects have no lock state: each thread lists its monitors, and
/// only the few threads that are suspended with one can keep the running thread out.
final class Monitors {
  private final ArrayList<Task> holders = new ArrayList<>();
  private final ArrayList<Task> contenders = new ArrayList<>();
  private final ArrayList<Task> waiters = new ArrayList<>();

  void enter(Task task, Object lock) {
    while (owner(lock) != null) {
      task.monitor = lock;
      contenders.add(task);
      task.block(Task.Wait.MONITOR, Clock.NEVER);
      contenders.remove(task);
    }
    if (task.monitorCount == task.monitors.length) {
      task.monitors = Arrays.copyOf(task.monitors, 2 * task.monitorCount);
    }
    task.monitors[task.monitorCount++] = lock;
  }

  void exit(Task task, Object lock) {
    task.monitors[task.indexOf(lock)] = task.monitors[--task.monitorCount];
    for (int i = 0; i < contenders.size(); i++) {
      if (contenders.get(i).monitor == lock) {
        contenders.get(i).wake();
      }
    }
  }

  void await(Task task, Object lock, long nanos) throws InterruptedException {
    requireOwner(task, lock);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    int depth = 0;
    for (; task.holds(lock); depth++) {
      exit(task, lock);
    }
    task.monitor = lock;
    waiters.add(task);
    task.sleep(Task.Wait.NOTIFICATION, nanos);
    boolean wasNotified = !waiters.remove(task);
    for (; depth > 0; depth--) {
      enter(task, lock);
    }
    if (!wasNotified && Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  void signal(Task task, Object lock, boolean wakesAll) {
    requireOwner(task, lock);
    for (Iterator<Task> each = waiters.iterator(); each.hasNext(); ) {
      Task waiter = each.next();
      if (waiter.monitor == lock) {
        each.remove();
        waiter.wake();
        if (!wakesAll) {
          return;
        }
      }
    }
  }

  /// Returns the suspended thread that holds a monitor, or null.
  Task owner(Object lock) {
    for (int i = 0; i < holders.size(); i++) {
      if (holders.get(i).holds(lock)) {
        return holders.get(i);
      }
    }
    return null;
  }

  void suspended(Task task) {
    if (task.monitorCount > 0) {
      holders.add(task);
    }
  }

  void resumed(Task task) {
    if (task.monitorCount > 0) {
      holders.remove(task);
    }
  }

  private static void requireOwner(Task task, Object lock) {
    if (!task.holds(lock)) {
      throw new IllegalMonitorStateException("current thread is not owner");
    }
  }
}
