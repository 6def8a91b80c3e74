package dev.labrys.nemesis.toxiproxy.toxic;

/// `delay`: delays every byte, and the end of the stream, by exactly `delay` milliseconds. Order
/// and spacing are preserved, as on a long-distance link without jitter.
///
/// At most `buffer` bytes (64 MiB if 0) are in flight. Beyond that, the sender is blocked.
final class Delay implements Stage {
  private static final long DEFAULT_CAPACITY = 1L << 26;
  private static final long MAX_CAPACITY = 1L << 30;

  private final long delay;
  private final long capacity;

  Delay(Attributes attributes) {
    this.delay = attributes.value("delay");
    long buffer = attributes.value("buffer");
    this.capacity = buffer <= 0 ? DEFAULT_CAPACITY : Math.min(buffer, MAX_CAPACITY);
  }

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    for (Chunk first = in.first(); first != null; first = in.first()) {
      long due = Stage.after(first.atNanos(), delay);
      if (due > nowNanos) {
        return due;
      }
      if (out.isFull()) {
        return NEVER;
      }
      out.put(in.take().at(due));
    }
    if (!in.isEnded()) {
      return NEVER;
    }
    long due = Stage.after(in.endedAtNanos(), delay);
    if (due > nowNanos) {
      return due;
    }
    out.end(due);
    return NEVER;
  }

  @Override
  public long capacity() {
    return capacity;
  }
}
