package dev.labrys.checker.model;

import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.PublicApi;
import dev.labrys.history.Value;

/// The part of an operation that a model sees: the function, its argument and, if known, the
/// result, but not the process or the time.
///
/// Operations with equal calls are interchangeable to every model.
@PublicApi
public record Call(String function, Value input, Outcome outcome) {

  public static Call of(Operation operation) {
    return new Call(operation.function(), operation.input(), operation.outcome());
  }

  /// Returns whether `output` is consistent with the recorded result. If the result is unknown, any
  /// output is consistent.
  public boolean mayReturn(Value output) {
    return !(outcome instanceof Outcome.Ok(Value observed)) || observed.equals(output);
  }

  /// Returns whether the client received a response.
  public boolean hasResult() {
    return outcome instanceof Outcome.Ok;
  }

  /// Returns the result, or nil if the client received no response.
  public Value output() {
    return outcome instanceof Outcome.Ok(Value observed) ? observed : Value.nil();
  }

  @Override
  public String toString() {
    String arguments = input.isNil() ? "" : input.brief();
    return function + "(" + arguments + ")" + (hasResult() ? " → " + output().brief() : " → ?");
  }
}
