package dev.labrys.nemesis.toxiproxy.toxic;

/// `bandwidth`: limits throughput to `rate` kB/s, where 1 kB is 1000 bytes.
///
/// Each chunk is held for its transmission time. A chunk that would take more than 100 ms is split,
/// so that data flows steadily. At rate 0, data is held indefinitely but not dropped.
final class Bandwidth implements Stage {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long MAX_MILLIS = 100;

  private final long rate;

  /// The size of the piece being transmitted (0 if none), and the time at which it is due.
  private int piece;

  private long due;

  /// How late the previous piece was. The next piece makes up for it unless the link was idle.
  private long lagNanos;

  private long lastSentNanos;

  Bandwidth(Attributes attributes) {
    // A negative rate counts as 0. The upper bound prevents overflow and is effectively unlimited.
    this.rate = Math.clamp(attributes.value("rate"), 0, Integer.MAX_VALUE / MAX_MILLIS);
  }

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    for (Chunk first = in.first(); first != null; first = in.first()) {
      if (rate == 0) {
        return NEVER;
      }
      if (piece == 0) {
        begin(first, nowNanos);
      }
      if (due > nowNanos) {
        return due;
      }
      if (out.isFull()) {
        return NEVER;
      }
      out.put(in.take(piece));
      lagNanos = nowNanos - due;
      lastSentNanos = nowNanos;
      piece = 0;
    }
    out.takeEnd(in);
    return NEVER;
  }

  private void begin(Chunk first, long nowNanos) {
    boolean isIdle = nowNanos - lastSentNanos > MAX_MILLIS * NANOS_PER_MILLI;
    piece = (int) Math.min(first.size(), rate * MAX_MILLIS);
    due = nowNanos + piece * NANOS_PER_MILLI / rate - (isIdle ? 0 : lagNanos);
  }

  @Override
  public void beforeUpdate(Pipe in, Outlet out) {
    if (rate > 0 && in.first() != null) {
      out.put(in.take());
    }
  }
}
