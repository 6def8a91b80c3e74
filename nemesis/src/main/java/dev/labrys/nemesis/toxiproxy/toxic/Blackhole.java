package dev.labrys.nemesis.toxiproxy.toxic;

/// `blackhole`: drops all data, including the end of the stream.
///
/// TCP never delivers a stream with a gap, so the affected connections are reset when the toxic is
/// removed. If the toxic is upstream, new connections are accepted but do not reach the server.
record Blackhole() implements Stage {

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    in.discard();
    return NEVER;
  }

  @Override
  public boolean hasDroppedData() {
    return true;
  }

  @Override
  public boolean allowsConnect() {
    return false;
  }
}
