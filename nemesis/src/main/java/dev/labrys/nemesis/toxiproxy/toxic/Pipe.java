package dev.labrys.nemesis.toxiproxy.toxic;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// The input queue of a stage or of the destination socket: a sequence of chunks, optionally
/// followed by the end of the stream.
public final class Pipe {
  /// The memory overhead charged per chunk, which bounds the number of tiny chunks.
  private static final int OVERHEAD = 128;

  private final Deque<Chunk> chunks = new ArrayDeque<>();
  private End end = End.OPEN;
  private long endedAtNanos;
  private long bufferedBytes;
  private long changes;

  private enum End {
    OPEN,
    ORDERLY,
    RESET
  }

  /// Returns whether the pipe holds at least `capacity`.
  public boolean isFull(long capacity) {
    return bufferedBytes >= capacity;
  }

  public boolean isEmpty() {
    return chunks.isEmpty();
  }

  /// Returns the next chunk without removing it; null if there is none.
  public @Nullable Chunk first() {
    return chunks.peekFirst();
  }

  public void put(Chunk chunk) {
    if (chunk.size() > 0) {
      chunks.addLast(chunk);
      bufferedBytes += chunk.size() + OVERHEAD;
      changes++;
    }
  }

  /// Removes and returns the first `count` bytes of the first chunk, which must be at least that
  /// long.
  Chunk take(int count) {
    Chunk first = chunks.getFirst();
    changes++;
    if (count == first.size()) {
      chunks.removeFirst();
      bufferedBytes -= count + OVERHEAD;
      return first;
    }
    bufferedBytes -= count;
    return first.takeFirst(count);
  }

  /// Removes and returns the first chunk.
  Chunk take() {
    return take(chunks.getFirst().size());
  }

  /// Records that `count` bytes of the first chunk were written.
  public void wrote(int count) {
    Chunk first = chunks.getFirst();
    bufferedBytes -= count;
    if (first.size() == 0) {
      chunks.removeFirst();
      bufferedBytes -= OVERHEAD;
    }
    changes++;
  }

  /// Discards all buffered bytes. The end-of-stream marker is kept.
  public void discard() {
    if (!chunks.isEmpty()) {
      chunks.clear();
      bufferedBytes = 0;
      changes++;
    }
  }

  /// Marks the end of the stream after the buffered bytes.
  public void end(long atNanos) {
    if (end == End.OPEN) {
      end = End.ORDERLY;
      endedAtNanos = atNanos;
      changes++;
    }
  }

  /// Requests a connection reset, regardless of any buffered bytes.
  void reset() {
    end = End.RESET;
    changes++;
  }

  /// Returns whether the end of the stream has been marked.
  public boolean isEnded() {
    return end != End.OPEN;
  }

  /// Returns whether the stream has ended and all its bytes have been consumed.
  public boolean isAtEnd() {
    return isEnded() && chunks.isEmpty();
  }

  public boolean isReset() {
    return end == End.RESET;
  }

  long endedAtNanos() {
    return endedAtNanos;
  }

  /// Returns the modification count.
  public long changes() {
    return changes;
  }

  /// Moves data to `next`, including the end of the stream, until it is full.
  void passTo(Pipe next, long capacity) {
    while (!chunks.isEmpty() && !next.isFull(capacity)) {
      next.put(take());
    }
    if (isAtEnd()) {
      next.end(endedAtNanos);
    }
  }

  /// Moves all data to `next`, including the end of the stream, ignoring its capacity.
  public void emptyInto(Pipe next) {
    passTo(next, Long.MAX_VALUE);
  }
}
