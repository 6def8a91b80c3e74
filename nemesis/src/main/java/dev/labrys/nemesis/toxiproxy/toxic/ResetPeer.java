package dev.labrys.nemesis.toxiproxy.toxic;

/// `reset_peer`: drops all data, and resets the connection `timeout` milliseconds after the first
/// data or the end of the stream arrives.
final class ResetPeer implements Stage {
  private final long timeout;
  private long due = NEVER;
  private boolean isTriggered;

  ResetPeer(Attributes attributes) {
    this.timeout = attributes.value("timeout");
  }

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    isTriggered |= !in.isEmpty() || in.isEnded();
    if (isTriggered && due == NEVER) {
      due = Stage.after(nowNanos, timeout);
    }
    in.discard();
    if (due <= nowNanos) {
      out.reset();
    }
    return due;
  }

  @Override
  public void inheritState(Stage predecessor) {
    if (predecessor instanceof ResetPeer previous) {
      isTriggered = previous.isTriggered;
    }
  }

  @Override
  public boolean hasDroppedData() {
    return isTriggered;
  }
}
