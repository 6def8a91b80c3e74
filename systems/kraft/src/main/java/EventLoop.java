import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.raft.Clients;
import org.apache.kafka.raft.RaftMessage;

/// Replaces KRaft's I/O thread, clock and timers. Where that thread would block on its queue, the
/// loop ends the step.

final class EventLoop implements Clients.Scheduler {
  private static final long BOOT_TIME_MS = 1_000_000_000_000L;

  /// KRaft may poll without waiting until its clock advances, which it can't do within a step.
  private static final int MAX_IDLE_POLLS = 5;

  private static final TimeoutException TIMEOUT = new TimeoutException("expired");

  private final Queue<QueueEntry> inbox = new ArrayDeque<>();
  private final NavigableSet<Task> tasks =
      new TreeSet<>(Comparator.comparingLong(Task::dueMs).thenComparingLong(Task::sequence));
  private long sequence;
  private long nowNanos;
  private long waitMs;
  private boolean hasWork;

  private record Queued(RaftMessage message, CompletableFuture<RaftMessage> future)
      implements QueueEntry {}

  private record Task(long dueMs, long sequence, Runnable action) {}

  void advanceTo(long nowNanos) {
    this.nowNanos = nowNanos;
  }

  /// Runs the due tasks and `poll` until KRaft would block, and returns when to run again.
  long runUntilIdle(Runnable poll) {
    int idlePolls = 0;
    do {
      while (!tasks.isEmpty() && tasks.first().dueMs() <= milliseconds()) {
        tasks.removeFirst().action().run();
      }
      hasWork = false;
      poll.run();
    } while (hasWork || !inbox.isEmpty() || (waitMs <= 0 && ++idlePolls < MAX_IDLE_POLLS));
    long delayMs =
        tasks.isEmpty() ? waitMs : Math.min(waitMs, tasks.first().dueMs() - milliseconds());
    return milliseconds() + Math.max(1, delayMs);
  }

  /// Schedules an action, and returns a function that cancels it.
  Runnable schedule(long delayMs, Runnable action) {
    Task task = new Task(milliseconds() + delayMs, sequence++, action);
    tasks.add(task);
    return () -> tasks.remove(task);
  }

  @Override
  public <T> CompletableFuture<T> failAfter(long timeoutMs) {
    CompletableFuture<T> future = new CompletableFuture<>();
    Runnable cancel = schedule(timeoutMs, () -> future.completeExceptionally(TIMEOUT));
    future.thenRun(cancel);
    return future;
  }

  @Override
  public Optional<QueueEntry> poll(long timeoutMs) {
    waitMs = timeoutMs;
    hasWork |= !inbox.isEmpty();
    return Optional.ofNullable(inbox.poll());
  }

  @Override
  public CompletionStage<RaftMessage> add(RaftMessage message) {
    Queued entry = new Queued(message, new CompletableFuture<>());
    inbox.add(entry);
    return entry.future();
  }

  @Override
  public boolean isEmpty() {
    return inbox.isEmpty();
  }

  @Override
  public void wakeup() {
    hasWork = true;
  }

  @Override
  public long milliseconds() {
    return BOOT_TIME_MS + Math.floorDiv(nowNanos, 1_000_000);
  }

  @Override
  public long nanoseconds() {
    return nowNanos;
  }

  @Override
  public void sleep(long ms) {
    throw new UnsupportedOperationException("a simulated node can't block");
  }

  @Override
  public void waitObject(Object object, Supplier<Boolean> condition, long deadlineMs) {
    throw new UnsupportedOperationException("a simulated node can't block");
  }
}
