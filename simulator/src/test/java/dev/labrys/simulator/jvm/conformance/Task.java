package dev.labrys.simulator.jvm.conformance;

import static dev.labrys.simulator.jvm.conformance.Expect.expectEventually;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// A daemon thread whose failure is thrown by [#join].
record Task(Thread thread, Future<?> result) {
  static Task start(Action action) {
    return start(Thread.ofPlatform().daemon(), action);
  }

  static Task start(Thread.Builder builder, Action action) {
    var result =
        new FutureTask<>(() -> {
          action.run();
          return true;
        });
    return new Task(builder.name("task").start(result), result);
  }

  /// Starts an action that must block in a system call.
  static Task startBlocked(Action action) throws Exception {
    Task task = start(action);
    // Such a thread stays RUNNABLE, so cases must also pass if it has not reached the call yet.
    if (task.thread.join(Duration.ofMillis(10))) {
      task.join();
      throw new AssertionError("expected the task to block, but it finished");
    }
    return task;
  }

  void await(Thread.State state) throws Exception {
    expectEventually(state, thread::getState);
  }

  void interruptAndJoin() throws InterruptedException {
    thread.interrupt();
    join();
  }

  void join() throws InterruptedException {
    if (!thread.join(Duration.ofSeconds(30))) {
      throw new AssertionError("expected the task to finish, but it is " + thread.getState());
    }
    if (result.state() == Future.State.FAILED) {
      throw new AssertionError(result.exceptionNow());
    }
  }
}
