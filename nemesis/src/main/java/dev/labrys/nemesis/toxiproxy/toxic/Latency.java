package dev.labrys.nemesis.toxiproxy.toxic;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// `latency`: forwards each chunk `latency` ± `jitter` milliseconds after it was read.
///
/// Delays overlap, so only the buffer capacity limits throughput. Chunks are never reordered. The
/// end of the stream gets no additional delay.
final class Latency implements Stage {
  /// Room for 1024 chunks of the maximum size.
  private static final long CAPACITY = 1L << 25;

  private static final long NANOS_PER_MILLI = 1_000_000;

  /// About 35 years, which still fits in a `long` of nanoseconds.
  private static final long MAX_MILLIS = 1L << 40;

  private final long latency;
  private final long jitter;
  private final RandomGenerator random;

  /// The chunk for which `due` was computed.
  private @Nullable Chunk current;

  private long due;

  Latency(Attributes attributes, RandomGenerator random) {
    this.latency = attributes.value("latency");
    this.jitter = attributes.value("jitter");
    this.random = random;
  }

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    for (Chunk first = in.first(); first != null; first = in.first()) {
      if (first != current) {
        current = first;
        due = dueTime(first);
      }
      if (due > nowNanos) {
        return due;
      }
      if (out.isFull()) {
        return NEVER;
      }
      out.put(in.take().at(due));
    }
    out.takeEnd(in);
    return NEVER;
  }

  private long dueTime(Chunk chunk) {
    long base = Math.clamp(latency, -MAX_MILLIS, MAX_MILLIS) * NANOS_PER_MILLI;
    long span = Math.clamp(jitter, 0, MAX_MILLIS) * NANOS_PER_MILLI;
    long shift = span == 0 ? 0 : random.nextLong(-span, span);
    return chunk.atNanos() + Math.max(0, base + shift);
  }

  @Override
  public void beforeUpdate(Pipe in, Outlet out) {
    if (in.first() != null) {
      out.put(in.take());
    }
  }

  @Override
  public long capacity() {
    return CAPACITY;
  }
}
