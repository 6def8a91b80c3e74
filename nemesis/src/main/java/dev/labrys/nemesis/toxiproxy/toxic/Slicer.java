package dev.labrys.nemesis.toxiproxy.toxic;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// `slicer`: splits chunks into pieces of at most `average_size` + `size_variation` bytes, and
/// pauses for `delay` microseconds after each piece. Chunks are halved recursively, with each split
/// point shifted by up to `size_variation`.
final class Slicer implements Stage {
  private static final long NANOS_PER_MICRO = 1_000;
  private static final long MAX = 1 << 29;

  private final int variation;
  private final int maxSize;
  private final long delayNanos;
  private final RandomGenerator random;

  /// The chunk being split, and the lengths of its remaining pieces.
  private @Nullable Chunk current;

  private final Deque<Integer> parts = new ArrayDeque<>();
  private long pausedUntil;

  Slicer(Attributes attributes, RandomGenerator random) {
    this.variation = (int) Math.clamp(attributes.value("size_variation"), 0, MAX);
    this.maxSize = (int) Math.clamp(attributes.value("average_size"), 1, MAX) + variation;
    this.delayNanos =
        Math.clamp(attributes.value("delay"), 0, NEVER / NANOS_PER_MICRO / 2) * NANOS_PER_MICRO;
    this.random = random;
  }

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    for (Chunk first = in.first(); first != null; first = in.first()) {
      if (pausedUntil > nowNanos) {
        return pausedUntil;
      }
      if (out.isFull()) {
        return NEVER;
      }
      out.put(in.take(next(first)));
      pausedUntil = nowNanos + delayNanos;
    }
    if (in.isEnded() && pausedUntil > nowNanos) {
      return pausedUntil;
    }
    out.takeEnd(in);
    return NEVER;
  }

  /// Returns the length of the next piece.
  private int next(Chunk first) {
    if (first != current) {
      current = first;
      parts.clear();
      parts.push(first.size());
    }
    int part = parts.pop();
    while (part > maxSize) {
      int shift = variation == 0 ? 0 : random.nextInt(-variation, variation + 1);
      int half = Math.clamp((long) part / 2 + shift, 1, part - 1);
      parts.push(part - half);
      part = half;
    }
    return part;
  }

  @Override
  public void beforeUpdate(Pipe in, Outlet out) {
    if (current != null && in.first() == current) {
      out.put(in.take());
    }
  }
}
