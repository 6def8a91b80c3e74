package dev.labrys.cluster.keyvalue;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Reply;
import java.util.Optional;
import java.util.function.Function;

/// One step in executing an action on a key/value store: the next request or the final reply. Real
/// and simulated clients both follow these steps. If a request does not succeed, the whole action
/// ends with that request's outcome.
public sealed interface KeyValueStep {
  /// Returns the first step of an action.
  ///
  /// @param keyPrefix the prefix of all keys
  static KeyValueStep first(Action action, String keyPrefix) {
    return KeyValueMapping.first(action, keyPrefix);
  }

  /// Reads a key; `next` receives its value, or empty if it has none.
  record Get(String key, Function<Optional<String>, KeyValueStep> next) implements KeyValueStep {}

  record Put(String key, String value, KeyValueStep next) implements KeyValueStep {}

  /// Compares and sets a key; `next` receives whether it had the expected value.
  record Cas(
      String key, Optional<String> expected, String value, Function<Boolean, KeyValueStep> next)
      implements KeyValueStep {}

  record Done(Reply reply) implements KeyValueStep {}
}
