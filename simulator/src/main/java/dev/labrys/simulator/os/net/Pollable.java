package dev.labrys.simulator.os.net;

import dev.labrys.simulator.os.Descriptor;
import java.util.ArrayList;
import java.util.List;

/// A descriptor that threads can wait for.
public abstract sealed class Pollable implements Descriptor permits Endpoint, Epoll, EventCounter {
  // The event bits of Linux.
  public static final int IN = 1;
  public static final int OUT = 4;
  public static final int ERROR = 8;
  public static final int INPUT_ENDED = 0x2000;

  final List<Epoll> epolls = new ArrayList<>();
  private final List<Runnable> waiters = new ArrayList<>();
  private long changes;
  private boolean isClosed;

  Pollable() {}

  abstract int readiness();

  /// Releases the resources of this descriptor. It is called once, when the descriptor is closed.
  void release() {}

  /// Returns those of `events` that have occurred, and any error.
  public final int ready(int events) {
    return (isClosed ? IN | OUT | ERROR : readiness()) & (events | ERROR);
  }

  /// Returns a number that grows whenever an edge-triggered `epoll` must report this again.
  long edges() {
    return changes;
  }

  /// Calls `waiter` whenever the readiness may have changed.
  public final void addWaiter(Runnable waiter) {
    waiters.add(waiter);
  }

  public final void removeWaiter(Runnable waiter) {
    waiters.remove(waiter);
  }

  final void changed() {
    changes++;
    waiters.forEach(Runnable::run);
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
