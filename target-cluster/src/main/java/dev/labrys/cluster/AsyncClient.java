package dev.labrys.cluster;

import java.util.function.Consumer;

/// A non-blocking [Client] that passes its reply to a callback. Used for simulated systems.
@FunctionalInterface
public interface AsyncClient {

  /// Performs `action` and calls `callback` exactly once, possibly before returning. The client may
  /// be invoked again once this method has returned and the callback has been called.
  void invoke(Action action, Consumer<Reply> callback);

  /// Like [#invoke], but with a longer timeout if the client has one, to tell slow from
  /// unavailable.
  default void probe(Action action, Consumer<Reply> callback) {
    invoke(action, callback);
  }
}
