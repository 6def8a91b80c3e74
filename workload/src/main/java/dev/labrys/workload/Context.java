package dev.labrys.workload;

import dev.labrys.history.PublicApi;

/// The state on which a generator may base its next choice.
///
/// @param timeNanos the nanoseconds since this generator started
/// @param client the zero-based index of the idle client
/// @param busy the number of clients with a pending operation
/// @param keysSinceNanos keys that were first used before this time should not be written again
@PublicApi
public record Context(long timeNanos, int client, int busy, long keysSinceNanos) {
  public Context {
    if (timeNanos < 0 || client < 0 || busy < 0) {
      throw new IllegalArgumentException(
          "time %d, client %d and busy %d must not be negative".formatted(timeNanos, client, busy));
    }
  }

  public Context(long timeNanos, int client, int busy) {
    this(timeNanos, client, busy, 0);
  }
}
