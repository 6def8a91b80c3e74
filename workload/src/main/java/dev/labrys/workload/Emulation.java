package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.PublicApi;
import dev.labrys.history.Value;

/// Performs the actions of a workload with get, put and compare-and-set.
///
/// ```java
/// Emulation increment = (action, store) -> {
///   Value old = store.get(action.key());
///   Value next = Value.of(old.isNil() ? 1 : old.asLong() + 1);
///   return store.compareAndSet(action.key(), old, next) ? next : Value.of(false);
/// };
/// ```
///
/// If a request does not succeed, the action ends there. It counts as failed only if none of its
/// writes can have taken effect.
///
/// An emulation must depend only on its action and on what the store returns, and do nothing else.
/// Simulated clients can't block, so Labrys runs it again from its start after each reply.
@PublicApi
@FunctionalInterface
public interface Emulation {
  /// Returns the result of `action`. By convention, `false` means that a write has changed nothing.
  Value perform(Action action, Store store);

  /// The keys of one workload. A missing key has the value nil, which can't be written.
  interface Store {
    Value get(Value key);

    void put(Value key, Value value);

    /// Writes `value` if the key has the value `expected`, and returns whether it did.
    boolean compareAndSet(Value key, Value expected, Value value);
  }
}
