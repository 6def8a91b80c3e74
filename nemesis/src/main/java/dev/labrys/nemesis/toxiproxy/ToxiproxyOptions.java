package dev.labrys.nemesis.toxiproxy;

import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Server options.
///
/// @param host the host name or IP address on which the API listens
/// @param port the API port, or 0 for any free port
/// @param randoms returns an independent random generator for each proxy name
/// @param nanos a monotonic clock such as [System#nanoTime]
/// @param metrics whether `/metrics` is enabled
public record ToxiproxyOptions(
    String host,
    int port,
    Function<String, RandomGenerator> randoms,
    LongSupplier nanos,
    MetricsChoice metrics) {
  public static final String DEFAULT_HOST = "127.0.0.1";
  public static final int DEFAULT_PORT = 8474;

  private static final int PORTS = 1 << 16;

  /// Whether `/metrics` is enabled.
  public enum MetricsChoice {
    HIDDEN,
    SHOWN
  }

  public ToxiproxyOptions {
    if (port < 0 || port >= PORTS) {
      throw new IllegalArgumentException("a port is between 0 and 65535, not " + port);
    }
  }

  /// Returns options for a free port on loopback.
  public static ToxiproxyOptions anywhere(Function<String, RandomGenerator> randoms) {
    return new ToxiproxyOptions(DEFAULT_HOST, 0, randoms, System::nanoTime, MetricsChoice.HIDDEN);
  }

  public ToxiproxyOptions at(String newHost, int newPort) {
    return new ToxiproxyOptions(newHost, newPort, randoms, nanos, metrics);
  }

  public ToxiproxyOptions with(MetricsChoice newMetrics) {
    return new ToxiproxyOptions(host, port, randoms, nanos, newMetrics);
  }
}
