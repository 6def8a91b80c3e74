package jdk.internal.sim.net;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import jdk.internal.sim.Descriptor;
import jdk.internal.sim.Machine;
import jdk.internal.sim.Scheduler;
import jdk.internal.sim.Task;

/// A descriptor that threads can wait for. Its operations hardly ever block: the JDK calls `poll`
/// whenever one would, even on a blocking socket.
public abstract sealed class Pollable implements Descriptor permits Endpoint, Epoll, EventFlag {
  // The event bits of Linux.
  public static final int IN = 1;
  public static final int OUT = 4;
  public static final int ERROR = 8;

  final List<Epoll> epolls = new ArrayList<>();
  private final List<Task> waiters = new ArrayList<>();
  private boolean isClosed;

  Pollable() {}

  abstract int readiness();

  /// Is called once, when the descriptor is closed.
  void release() {}

  final int ready(int events) {
    return (isClosed ? IN | OUT | ERROR : readiness()) & (events | ERROR);
  }

  /// Waits for some of the events, and returns those that have occurred.
  ///
  /// @param millis the timeout; negative for none
  public final int poll(int events, long millis) {
    Scheduler clock = Machine.current().scheduler;
    long timeout =
        millis < 0
            ? Scheduler.NEVER
            : Math.min(TimeUnit.MILLISECONDS.toNanos(millis), Scheduler.NEVER);
    long deadline = clock.nowNanos() + timeout;
    int ready = ready(events);
    for (; ready == 0 && clock.nowNanos() < deadline; ready = ready(events)) {
      waiters.add(Task.current());
      Task.current().sleep(Task.Wait.KERNEL, millis < 0 ? timeout : deadline - clock.nowNanos());
      waiters.remove(Task.current());
    }
    return ready;
  }

  final void changed() {
    waiters.forEach(Task::wake);
    epolls.forEach(Epoll::wakeIfReady);
  }

  public final boolean isClosed() {
    return isClosed;
  }

  @Override
  public final void close() {
    if (!isClosed) {
      isClosed = true;
      List.copyOf(epolls).forEach(epoll -> epoll.remove(this));
      release();
      changed();
    }
  }
}
