package dev.labrys.nemesis.toxiproxy.toxic;

/// `noop`: forwards all data unchanged.
record Noop() implements Stage {

  @Override
  public long flow(Pipe in, Outlet out, long nowNanos) {
    out.takeAll(in);
    return NEVER;
  }
}
