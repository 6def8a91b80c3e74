package dev.labrys.nemesis.toxiproxy.toxic;

/// `timeout`: drops all data, and closes the connection after `timeout` milliseconds without data.
/// A timeout of 0 keeps it open.
///
/// Because data has been lost, removing this toxic closes the proxy's connections.
final class Timeout implements Stage {
  private final long timeout;
  private long due = NEVER;
  private boolean isStarted;

  Timeout(Attributes attributes) {
    this.timeout = attributes.value("timeout");
  }

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    if (timeout > 0 && (!isStarted || !in.isEmpty())) {
      due = Stage.after(nowNanos, timeout);
    }
    isStarted = true;
    in.discard();
    out.takeEnd(in);
    if (due <= nowNanos) {
      out.end(nowNanos);
    }
    return due;
  }
}
