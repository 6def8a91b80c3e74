package jdk.internal.sim;

import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.file.Inode;
import dev.labrys.simulator.os.file.OpenFile;
import dev.labrys.simulator.os.net.Pollable;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// The system calls in which the running thread waits for the kernel.
public final class Blocking {
  private Blocking() {}

  /// Waits for some of the events, and returns those that have occurred.
  ///
  /// @param millis the timeout; negative for none
  public static int poll(Pollable target, int events, long millis) {
    Clock clock = Machine.current().clock;
    long timeout =
        millis < 0 ? Clock.NEVER : Math.min(TimeUnit.MILLISECONDS.toNanos(millis), Clock.NEVER);
    long deadline = clock.nowNanos() + timeout;
    Runnable waiter = Task.current()::wake;
    while (target.ready(events) == 0 && clock.nowNanos() < deadline) {
      target.addWaiter(waiter);
      Task.current().sleep(Task.Wait.KERNEL, millis < 0 ? timeout : deadline - clock.nowNanos());
      target.removeWaiter(waiter);
    }
    return target.ready(events);
  }

  public static void write(Descriptor target, byte[] data) throws IOException {
    target.write(data);
    afterWrite(target);
  }

  public static void afterWrite(Descriptor target) throws IOException {
    if (target instanceof OpenFile file && file.isSynchronous()) {
      sync(file.inode);
    }
  }

  /// Waits until a file or directory is durable.
  public static void sync(Inode inode) throws IOException {
    sync(inode, false);
  }

  /// Performs an `fdatasync` if `isDataSync`, and otherwise an `fsync`.
  public static void sync(Inode inode, boolean isDataSync) throws IOException {
    Task task = Task.current();
    AtomicReference<Boolean> result = new AtomicReference<>();
    task.machine.volume.sync(
        inode,
        isDataSync,
        isDurable -> {
          result.set(isDurable);
          task.wake();
        });
    while (result.get() == null) {
      task.block(Task.Wait.KERNEL, Clock.NEVER);
    }
    if (!result.get()) {
      throw task.machine.failure(Errno.EIO);
    }
  }
}
