package dev.labrys.simulator.time;

import java.util.PriorityQueue;

/// Virtual time, and the scheduled events, ordered by time and then by insertion order.
public final class EventQueue {

  private static final int MAX_EVENTS = 1 << 24;

  private final PriorityQueue<Scheduled> events = new PriorityQueue<>();
  private long scheduled;
  private long now;

  private record Scheduled(long time, long sequence, Runnable task)
      implements Comparable<Scheduled> {

    @Override
    public int compareTo(Scheduled other) {
      return time == other.time
          ? Long.compare(sequence, other.sequence)
          : Long.compare(time, other.time);
    }
  }

  /// Returns the current simulated time.
  public long now() {
    return now;
  }

  /// Schedules an event at `time`, or now if that is in the past.
  public void schedule(long time, Runnable task) {
    if (events.size() == MAX_EVENTS) {
      throw new IllegalStateException("too many pending events; the limit is " + MAX_EVENTS);
    }
    events.add(new Scheduled(Math.max(time, now), scheduled++, task));
  }

  /// Handles the next event if it is due at `limit` or earlier.
  ///
  /// @return whether there was one
  public boolean handleNext(long limit) {
    if (events.isEmpty() || events.element().time() > limit) {
      return false;
    }
    Scheduled next = events.remove();
    now = next.time();
    next.task().run();
    return true;
  }

  /// Advances the clock to `time`. No event may be scheduled before it.
  public void waitUntil(long time) {
    now = Math.max(now, time);
  }
}
