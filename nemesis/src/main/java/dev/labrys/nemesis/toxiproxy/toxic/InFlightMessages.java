package dev.labrys.nemesis.toxiproxy.toxic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/// The messages in flight. Each is delivered when it is due, and some wait to be overtaken first.
final class InFlightMessages {
  /// The memory overhead charged per message.
  private static final int OVERHEAD = 128;

  private static final Comparator<PendingMessage> ORDER =
      Comparator.comparingLong((PendingMessage sent) -> sent.due)
          .thenComparingLong(sent -> sent.sequence);

  private final PriorityQueue<PendingMessage> scheduled = new PriorityQueue<>(ORDER);

  /// Messages that are held until they are overtaken or become due, whichever comes first.
  private final List<PendingMessage> reordered = new ArrayList<>();

  private long nextSequence;
  private long bufferedBytes;
  private long lastDueNanos;

  private static final class PendingMessage {
    final Chunk chunk;
    final long sequence;
    final long earliest;
    long due;
    long reorderDistance;

    PendingMessage(Chunk chunk, long sequence, long earliest, long due, long reorderDistance) {
      this.chunk = chunk;
      this.sequence = sequence;
      this.earliest = earliest;
      this.due = due;
      this.reorderDistance = reorderDistance;
    }
  }

  /// Returns the memory used.
  long bufferedBytes() {
    return bufferedBytes;
  }

  boolean isEmpty() {
    return scheduled.isEmpty() && reordered.isEmpty();
  }

  /// Returns the latest scheduled time of the messages released so far.
  long lastDueNanos() {
    return lastDueNanos;
  }

  /// Adds a message to be delivered at `due`.
  void add(Chunk chunk, long due) {
    scheduled.add(new PendingMessage(chunk, nextSequence++, due, due, 0));
    bufferedBytes += chunk.size() + OVERHEAD;
  }

  /// Adds a message to be delivered after `reorderDistance` later messages, but between `earliest`
  /// and `latest` in any case.
  void addReordered(Chunk chunk, long earliest, long latest, long reorderDistance) {
    reordered.add(new PendingMessage(chunk, nextSequence++, earliest, latest, reorderDistance));
    bufferedBytes += chunk.size() + OVERHEAD;
  }

  /// Delivers the messages that are due, until `out` is full.
  ///
  /// @param isAtEnd whether no more messages can arrive and overtake the waiting ones
  /// @return when to call this method again, or [Stage#NEVER]
  long release(Outlet out, long nowNanos, boolean isAtEnd) {
    expire(nowNanos);
    deliverDue(out, nowNanos);
    if (isAtEnd && scheduled.isEmpty()) {
      reordered.forEach(message -> message.due = message.earliest);
      scheduled.addAll(reordered);
      reordered.clear();
      deliverDue(out, nowNanos);
    }
    long wake = scheduled.isEmpty() ? Stage.NEVER : scheduled.element().due;
    if (wake <= nowNanos) {
      // The output is full. This method is called again when it drains.
      wake = Stage.NEVER;
    }
    for (PendingMessage message : reordered) {
      wake = Math.min(wake, message.due);
    }
    return wake;
  }

  private void deliverDue(Outlet out, long nowNanos) {
    for (PendingMessage next = scheduled.peek(); next != null; next = scheduled.peek()) {
      if (next.due > nowNanos || out.isFull()) {
        return;
      }
      deliver(scheduled.remove(), out);
      countOvertaking(next);
    }
  }

  private void deliver(PendingMessage sent, Outlet out) {
    bufferedBytes -= sent.chunk.size() + OVERHEAD;
    lastDueNanos = Math.max(lastDueNanos, sent.due);
    out.put(sent.chunk.at(sent.due));
  }

  /// Schedules the reordered messages that have waited for the maximum time.
  private void expire(long nowNanos) {
    reordered.removeIf(message -> {
      boolean isReady = message.due <= nowNanos;
      if (isReady) {
        scheduled.add(message);
      }
      return isReady;
    });
  }

  private void countOvertaking(PendingMessage delivered) {
    reordered.removeIf(message -> {
      boolean isReady = message.sequence < delivered.sequence && --message.reorderDistance == 0;
      if (isReady) {
        message.due = Math.max(message.earliest, delivered.due);
        scheduled.add(message);
      }
      return isReady;
    });
  }

  /// Delivers all messages immediately in arrival order, ignoring the capacity of `out`.
  void releaseAll(Outlet out, long nowNanos) {
    Stream.concat(scheduled.stream(), reordered.stream())
        .sorted(Comparator.comparingLong(message -> message.sequence))
        .forEach(message -> {
          message.due = Math.min(message.due, nowNanos);
          deliver(message, out);
        });
    scheduled.clear();
    reordered.clear();
  }
}
