package dev.labrys.nemesis.toxiproxy.internal;

/// Resource limits of the server.
public final class Limits {
  public static final int PROXIES = 4_096;
  public static final int TOXICS_PER_PROXY = 64;

  /// Concurrent connections per proxy. Further connections are accepted and closed immediately.
  public static final int CONNECTIONS = 16_384;

  /// The maximum size in bytes of a message that can be dropped, delayed or duplicated. Larger
  /// messages pass through unchanged.
  public static final int MESSAGE = 1 << 22;

  /// The maximum length of a name or an address, in characters.
  static final int TEXT = 1_024;

  /// The maximum size of a request body, in bytes.
  public static final int BODY = 1 << 21;

  /// The maximum nesting depth of a JSON request.
  static final int DEPTH = 32;

  /// The maximum number of time series in the metrics.
  public static final int SERIES = 16_384;

  private Limits() {}
}
