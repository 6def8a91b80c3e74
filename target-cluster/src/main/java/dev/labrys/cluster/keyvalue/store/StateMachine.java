package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;

/// The replicated state machine. It must be deterministic: the same commands in the same order
/// produce the same state on every server.
///
/// Its methods are never called concurrently.
public interface StateMachine {

  /// Executes the command at log index `index` and returns its result, which must also be
  /// deterministic. An invalid command yields an error result.
  Bytes apply(long index, Bytes command);

  /// Runs `query` without changing the state.
  Bytes query(Bytes query);

  /// Returns the whole state, for [#restore].
  Bytes snapshot();

  /// Restores the state from a [#snapshot], which may come from another server. An empty `state`
  /// resets the machine.
  void restore(Bytes state);
}
