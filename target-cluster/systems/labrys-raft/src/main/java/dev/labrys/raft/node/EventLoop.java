package dev.labrys.raft.node;

import dev.labrys.raft.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The event loop of a node. Only its thread calls the replica.
///
/// Each iteration runs all tasks submitted by other threads before it hands off the work that has
/// to wait for the disk, so batches grow with the load.
final class EventLoop implements AutoCloseable {
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final Shell shell;
  private final Consumer<Throwable> onFailure;
  private final Thread thread;
  private volatile boolean isClosing;

  /// @param onFailure receives the cause if the loop exits without having been [closed][#close]
  EventLoop(String name, Shell shell, Consumer<Throwable> onFailure) {
    this.shell = shell;
    this.onFailure = onFailure;
    this.thread = Thread.ofPlatform().name(name).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /// Runs `task` in the next iteration. May be called from any thread.
  void execute(Runnable task) {
    tasks.add(task);
  }

  private void run() {
    try {
      shell.deliver(new Input.Started());
      while (!isClosing) {
        shell.submit();
        long deadline = shell.dueNanos();
        Runnable first =
            deadline == Long.MAX_VALUE
                ? tasks.take()
                : tasks.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (first != null) {
          List<Runnable> batch = new ArrayList<>(List.of(first));
          tasks.drainTo(batch);
          batch.forEach(Runnable::run);
        }
        shell.onTime(System.nanoTime());
      }
    } catch (InterruptedException | RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  /// Stops the loop after the current iteration, and waits for it to exit.
  @Override
  public void close() {
    execute(() -> isClosing = true);
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
