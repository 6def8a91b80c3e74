package dev.labrys.nemesis.toxiproxy.toxic;

/// `limit_data`: closes the connection after `bytes` bytes and drops the rest.
///
/// Updating the limit does not reset the count.
final class LimitData implements Stage {
  private final long limit;
  private long forwardedBytes;

  LimitData(Attributes attributes) {
    this.limit = attributes.value("bytes");
  }

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    for (Chunk first = in.first(); first != null; first = in.first()) {
      if (out.isFull()) {
        return NEVER;
      }
      int count = Math.clamp(limit - forwardedBytes, 0, first.size());
      if (count > 0) {
        out.put(in.take(count));
        forwardedBytes += count;
      }
      if (forwardedBytes >= limit) {
        in.discard();
        out.end(nowNanos);
        return NEVER;
      }
    }
    out.takeEnd(in);
    return NEVER;
  }

  @Override
  public void inheritState(Stage predecessor) {
    if (predecessor instanceof LimitData previous) {
      forwardedBytes = previous.forwardedBytes;
    }
  }
}
