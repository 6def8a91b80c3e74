package dev.labrys.workload;

import dev.labrys.history.PublicApi;

/// Determines how many keys clients use and how often the keys are replaced.
///
/// The checker checks each key's history separately. The cost depends on the length of that
/// history, its concurrency, and the number of unknown outcomes. A key plan bounds all three.
///
/// @param keys the number of keys that a client chooses from
/// @param clientsPerKey the number of clients that share those keys
/// @param actionsPerKey the number of actions after which a key is replaced
/// @param lifetimeNanos the time after which a key is replaced, which limits the unknown outcomes
///   per key while requests are timing out
/// @param skew the distribution from which keys are chosen
@PublicApi
public record KeyPlan(
    int keys, int clientsPerKey, int actionsPerKey, long lifetimeNanos, KeySkew skew) {

  /// The value of [#clientsPerKey] with which all clients share the keys.
  public static final int ALL = Integer.MAX_VALUE;

  public KeyPlan {
    if (keys < 1 || clientsPerKey < 1 || actionsPerKey < 1 || lifetimeNanos < 1) {
      throw new IllegalArgumentException(
          "keys %d, clients per key %d, actions per key %d and lifetime %d must be at least 1"
              .formatted(keys, clientsPerKey, actionsPerKey, lifetimeNanos));
    }
  }

  /// Returns a plan that chooses keys uniformly and replaces each after `actionsPerKey` actions.
  public static KeyPlan of(int keys, int clientsPerKey, int actionsPerKey) {
    return new KeyPlan(keys, clientsPerKey, actionsPerKey, Long.MAX_VALUE, KeySkew.NONE);
  }

  public KeyPlan withSkew(KeySkew value) {
    return new KeyPlan(keys, clientsPerKey, actionsPerKey, lifetimeNanos, value);
  }

  public KeyPlan withLifetime(long nanos) {
    return new KeyPlan(keys, clientsPerKey, actionsPerKey, nanos, skew);
  }
}
