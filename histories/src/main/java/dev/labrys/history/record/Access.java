package dev.labrys.history.record;

import dev.labrys.history.PublicApi;
import dev.labrys.history.Value;

/// What an operation does to the replicated state. The check of liveness needs to know, because a
/// cluster that still serves reads may be unable to commit a write.
@PublicApi
public enum Access {
  /// Returns state, and changes nothing.
  READ,
  /// Changes the state, unless its result is `false` or has the field `"succeeded": false`.
  WRITE,
  /// Needs no replication, so its success does not show that the cluster is available. An example
  /// is a poll for events.
  LOCAL;

  /// Returns the access of a function of the checker's own models. A history states the access of
  /// an operation only if it is another.
  public static Access implied(String function, Value input) {
    boolean isRead =
        function.equals(OperationEffects.TRANSACTION)
            ? OperationEffects.steps(input).allMatch(OperationEffects.MicroOperation::isRead)
            : function.equals("read") || function.equals("get");
    return isRead ? READ : WRITE;
  }
}
