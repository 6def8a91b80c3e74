package dev.labrys.harness.junit;

import dev.labrys.history.History;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

/// Runs concurrent threads against an object and records their calls. Each thread briefly waits for
/// the others before a call, because only overlapping calls can expose concurrency bugs.
///
/// ```java
/// History history =
///     Clients.record(4, client -> client.call("add", Value.of(1), counter::incrementAndGet));
/// ```
public final class Clients {
  private static final long MAX_SPIN_NANOS = 50_000;

  private Clients() {}

  /// The calls that one client makes.
  @FunctionalInterface
  public interface Action {
    void run(Client client) throws Exception;
  }

  /// Runs `action` on `count` threads that start together, and returns the history of their calls.
  ///
  /// @throws CompletionException if `action` throws on any thread
  public static History record(int count, Action action) {
    long startNanos = System.nanoTime();
    Recorder recorder = Recorder.inMemory(() -> System.nanoTime() - startNanos);
    CountDownLatch start = new CountDownLatch(count);
    AtomicLong calls = new AtomicLong();
    List<FutureTask<Boolean>> clients = new ArrayList<>();
    for (int number = 0; number < count; number++) {
      Client client = new Client(recorder, number, count, calls);
      FutureTask<Boolean> task =
          new FutureTask<>(() -> {
            start.countDown();
            start.await();
            action.run(client);
            return true;
          });
      clients.add(task);
      Thread thread = new Thread(task, "client-" + number);
      thread.setDaemon(true);
      thread.start();
    }
    for (FutureTask<Boolean> client : clients) {
      try {
        client.get();
      } catch (ExecutionException e) {
        throw new CompletionException(e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CompletionException(e);
      }
    }
    return recorder.history();
  }

  /// A handle through which one thread makes and records its calls.
  public static final class Client {
    private final Recorder recorder;
    private final int number;
    private final int count;
    private final AtomicLong calls;
    private int callCount;

    /// Creates a client.
    ///
    /// @param count the number of clients
    /// @param calls the number of calls that all clients together have started
    private Client(Recorder recorder, int number, int count, AtomicLong calls) {
      this.recorder = recorder;
      this.number = number;
      this.count = count;
      this.calls = calls;
    }

    /// Returns the zero-based index of this client.
    public int number() {
      return number;
    }

    /// Makes and records a call that has no result.
    ///
    /// @param function the name of the function in the model
    public void call(String function, Value input, Runnable call) {
      record(
          function,
          input,
          () -> {
            call.run();
            return Value.nil();
          });
    }

    /// Makes a call that has no argument, and records it with its result.
    ///
    /// @param function the name of the function in the model
    public void call(String function, Callable<Value> call) {
      record(function, Value.nil(), call);
    }

    private void record(String function, Value input, Callable<Value> call) {
      // Waiting before recording exposes stale reads; waiting after it exposes races. Switch
      // every two calls, so that a pair such as a write and a read uses the same order.
      boolean isRecordedFirst = (callCount++ & 2) == 0;
      if (!isRecordedFirst) {
        awaitOthers();
      }
      recorder.invoke(number, function, Value.nil(), input);
      if (isRecordedFirst) {
        awaitOthers();
      }
      Value result;
      try {
        result = call.call();
      } catch (Exception e) {
        // The call may have taken effect anyway.
        recorder.unknown(number);
        throw new CompletionException(e);
      }
      recorder.ok(number, result);
    }

    /// Spins until every client is about to call, or until a short timeout.
    private void awaitOthers() {
      long target = Math.ceilDiv(calls.incrementAndGet(), count) * count;
      long deadline = System.nanoTime() + MAX_SPIN_NANOS;
      while (calls.get() < target && System.nanoTime() < deadline) {
        Thread.onSpinWait();
      }
    }
  }
}
