package dev.labrys.simulator.time;

/// A server's timer.
///
/// Every heartbeat resets the timer, usually to a later deadline. To make that cheap, the scheduled
/// event is left in the queue, and reschedules itself if it fires too early.
public final class SimTimer {
  private static final long NEVER = Long.MAX_VALUE;

  /// No event is scheduled beyond this time (over thirty years), because it would keep a stopped
  /// server reachable.
  private static final long HORIZON = Long.MAX_VALUE / 8;

  private final EventQueue queue;
  private final SimClock clock;
  private final Runnable onDue;
  private long deadline = NEVER;
  private long scheduledFor = NEVER;
  private long stalledUntil;

  /// @param onDue runs when the timer fires
  public SimTimer(EventQueue queue, SimClock clock, Runnable onDue) {
    this.queue = queue;
    this.clock = clock;
    this.onDue = onDue;
  }

  /// Sets the timer to fire at `deadline` on the server's clock.
  public void set(long deadline) {
    this.deadline = deadline;
    schedule();
  }

  /// Cancels the timer.
  public void clear() {
    deadline = NEVER;
  }

  /// Prevents the timer from firing before `time`.
  public void stall(long time) {
    stalledUntil = time;
    schedule();
  }

  /// Reschedules the timer, for example after the clock has changed.
  public void schedule() {
    if (deadline == NEVER) {
      return;
    }
    long due = Math.max(clock.timeOf(deadline), stalledUntil);
    if (due < scheduledFor && due < HORIZON) {
      scheduledFor = due;
      queue.schedule(due, () -> wake(due));
    }
  }

  private void wake(long due) {
    if (due != scheduledFor) {
      return;
    }
    scheduledFor = NEVER;
    if (isDue()) {
      onDue.run();
    } else {
      schedule();
    }
  }

  private boolean isDue() {
    return deadline != NEVER && clock.nowNanos() >= deadline && queue.now() >= stalledUntil;
  }
}
