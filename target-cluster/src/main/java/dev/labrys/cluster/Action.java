package dev.labrys.cluster;

import dev.labrys.history.PublicApi;
import dev.labrys.history.Value;
import dev.labrys.history.record.Access;

/// An operation for a client to perform: `function` applied to the object `key` with the argument
/// `input`.
///
/// @param model the name of the workload or of its checker model, such as `cas-register`, which
///   defines the functions, their arguments and their results
/// @param key [Value#nil()] if there is only one object
/// @param input [Value#nil()] if there is no argument
@PublicApi
public record Action(String model, String function, Value key, Value input, Access access) {
  /// Creates an action of one of the checker's own models, whose function implies its access.
  public Action(String model, String function, Value key, Value input) {
    this(model, function, key, input, Access.implied(function, input));
  }

  public Action {
    if (model.isBlank() || function.isBlank()) {
      throw new IllegalArgumentException("model and function must not be blank");
    }
  }

  public boolean isWrite() {
    return access == Access.WRITE;
  }
}
