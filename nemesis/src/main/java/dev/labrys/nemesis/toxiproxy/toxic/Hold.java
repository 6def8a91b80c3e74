package dev.labrys.nemesis.toxiproxy.toxic;

/// `hold`: stops reading without dropping anything, and delivers the data when the toxic is
/// removed. A network partition has the same effect on TCP. The end of the stream is held as well.
///
/// If the toxic is upstream, new connections are accepted but not connected to the server until it
/// is removed. If `refuse` is 1, they are reset instead.
final class Hold implements Stage {
  private final boolean refuses;

  Hold(Attributes attributes) {
    this.refuses = attributes.value("refuse") != 0;
  }

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    return NEVER;
  }

  /// Returns 0, so that data stays in the socket buffers.
  @Override
  public long capacity() {
    return 0;
  }

  @Override
  public boolean allowsConnect() {
    return false;
  }

  @Override
  public boolean refuses() {
    return refuses;
  }
}
