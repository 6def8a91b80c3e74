package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.toxic.Stage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/// An event loop: a single thread that handles socket events, timers, and tasks submitted by other
/// threads.
///
/// All connections of a proxy belong to one loop, so they need no locks, and toxics change between
/// events whether or not data is flowing.
final class EventLoop implements AutoCloseable {
  /// The size of the read buffer: half a typical L2 cache. Larger reads were measured to be no
  /// faster.
  static final int READ_BUFFER_SIZE = 1 << 19;

  private static final long NANOS_PER_MILLI = 1_000_000;

  /// The maximum sleep between polls for waits below the selector's resolution of one millisecond.
  private static final long MAX_SLEEP_NANOS = 50_000;

  private static final int MAX_STALE = 1_000;

  private final Selector selector;
  private final LongSupplier clock;
  private final long start;
  private final Thread thread;
  private final ByteBuffer readBuffer = ByteBuffer.allocateDirect(READ_BUFFER_SIZE);
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isSelecting = new AtomicBoolean();
  private final PriorityQueue<Deadline> deadlines =
      new PriorityQueue<>(
          Comparator.comparingLong(Deadline::at).thenComparingLong(Deadline::sequence));
  private long sequence;

  /// The number of queued deadlines whose timers have since been rescheduled or cancelled.
  private int stale;

  private volatile boolean isClosed;

  /// Receives the readiness events of a socket.
  interface Handler {
    /// Called when the socket is ready for I/O.
    ///
    /// @param operations the ready set, as defined by [SelectionKey]
    void onReady(int operations);
  }

  /// A queued deadline of a timer. It is stale if the timer has since been rescheduled or
  /// cancelled.
  private record Deadline(long at, long sequence, Timer timer) {

    boolean isStale() {
      return sequence != timer.current;
    }
  }

  private EventLoop(String name, LongSupplier clock) throws IOException {
    this.selector = Selector.open();
    this.clock = clock;
    this.start = clock.getAsLong();
    this.thread = Thread.ofPlatform().name(name).daemon(true).unstarted(this::run);
  }

  static EventLoop start(String name, LongSupplier clock) throws IOException {
    EventLoop loop = new EventLoop(name, clock);
    loop.thread.start();
    return loop;
  }

  /// Returns the nanoseconds since this loop started; never negative.
  long now() {
    return clock.getAsLong() - start;
  }

  /// Returns the shared read buffer, cleared. Its content is valid only until the caller returns to
  /// the loop.
  ByteBuffer readBuffer() {
    return readBuffer.clear();
  }

  /// Registers `channel` with an empty interest set.
  SelectionKey register(SelectableChannel channel, Handler handler) throws IOException {
    channel.configureBlocking(false);
    return channel.register(selector, 0, handler);
  }

  Timer timer(Runnable action) {
    return new Timer(action);
  }

  /// Submits `task` to the loop thread. May be called from any thread.
  void execute(Runnable task) {
    tasks.add(task);
    if (isSelecting.get() && isSelecting.compareAndSet(true, false)) {
      selector.wakeup();
    }
  }

  /// Runs `task` on the loop thread and waits for its result. Must not be called from the loop
  /// thread.
  <T> T call(Callable<T> task) throws IOException {
    FutureTask<T> future = new FutureTask<>(task);
    execute(future);
    if (isClosed) {
      future.cancel(false);
    }
    boolean wasInterrupted = false;
    try {
      while (true) {
        try {
          return future.get();
        } catch (InterruptedException _) {
          // Keep waiting: tasks are short, and abandoning one would leave a change half applied.
          wasInterrupted = true;
        }
      }
    } catch (CancellationException _) {
      throw new IOException("the server is shutting down");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw new IllegalStateException("failed to update a proxy", e.getCause());
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /// Deregisters closed channels. Their ports remain in use until then.
  void purgeClosed() throws IOException {
    selector.selectNow();
    selector.selectedKeys().clear();
  }

  private void run() {
    try {
      while (!isClosed) {
        select();
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
          task.run();
        }
        fireTimers();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the selector failed", e);
    } finally {
      isClosed = true;
      shutDown();
    }
  }

  private void select() throws IOException {
    long nanos = deadlines.isEmpty() ? Stage.NEVER : deadlines.element().at() - now();
    isSelecting.set(true);
    if (nanos <= 0 || !tasks.isEmpty() || isClosed) {
      selector.selectNow(EventLoop::dispatch);
    } else if (nanos >= NANOS_PER_MILLI) {
      selector.select(EventLoop::dispatch, nanos == Stage.NEVER ? 0 : nanos / NANOS_PER_MILLI);
    } else if (selector.selectNow(EventLoop::dispatch) == 0) {
      try {
        // A selector cannot wait for less than a millisecond.
        Thread.sleep(Duration.ofNanos(Math.min(nanos, MAX_SLEEP_NANOS)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    isSelecting.set(false);
  }

  private static void dispatch(SelectionKey key) {
    // An earlier event may have closed the channel.
    if (key.isValid()) {
      ((Handler) key.attachment()).onReady(key.readyOps());
    }
  }

  private void fireTimers() {
    if (deadlines.isEmpty()) {
      return;
    }
    long now = now();
    while (!deadlines.isEmpty() && deadlines.element().at() <= now) {
      Deadline deadline = deadlines.remove();
      if (deadline.isStale()) {
        stale--;
      } else {
        deadline.timer().fire();
      }
    }
  }

  /// Removes stale deadlines once they make up half of the queue.
  private void sweep() {
    if (stale > MAX_STALE && stale > deadlines.size() / 2) {
      deadlines.removeIf(Deadline::isStale);
      stale = 0;
    }
  }

  private void shutDown() {
    try {
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
      selector.close();
    } catch (IOException _) {
      // Nothing more can be done during shutdown.
    }
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      if (task instanceof FutureTask<?> future) {
        future.cancel(false);
      }
    }
  }

  /// Closes all registered channels and waits for the thread to exit.
  @Override
  public void close() {
    isClosed = true;
    selector.wakeup();
    boolean wasInterrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException _) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// A reschedulable timer.
  ///
  /// Postponing a timer has no effect, so it can fire early, and the action must check the time.
  final class Timer {
    private final Runnable action;
    private long at = Stage.NEVER;
    private long current;

    private Timer(Runnable action) {
      this.action = action;
    }

    void set(long newAt) {
      if (newAt < at) {
        cancel();
        current = ++sequence;
        deadlines.add(new Deadline(newAt, current, this));
        at = newAt;
      } else if (newAt == Stage.NEVER) {
        cancel();
      }
    }

    void cancel() {
      if (at != Stage.NEVER) {
        at = Stage.NEVER;
        current = 0;
        stale++;
        sweep();
      }
    }

    private void fire() {
      at = Stage.NEVER;
      current = 0;
      action.run();
    }
  }
}
