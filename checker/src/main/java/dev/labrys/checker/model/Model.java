package dev.labrys.checker.model;

import dev.labrys.history.PublicApi;
import java.util.List;
import java.util.Set;

/// A sequential specification: how an object behaves when calls execute one at a time.
///
/// For example, this is the step function of a register:
///
/// ```java
/// public List<Value> step(Value state, Call call) {
///   return switch (call.function()) {
///     case "write" -> List.of(call.input());
///     default -> call.mayReturn(state) ? List.of(state) : List.of();
///   };
/// }
/// ```
///
/// States are immutable and compared with `equals`; equal states must behave identically. A model
/// is stateless and called from several threads.
///
/// @param <S> the state of the object
@PublicApi
public interface Model<S> {

  /// Returns the name used on the command line and in reports.
  String name();

  /// Returns the supported functions. A history that calls any other function is rejected.
  Set<String> functions();

  /// Returns the state before the first operation.
  S initial();

  /// Returns the possible states after `call`, if it takes effect in `state` with the recorded
  /// result: none if that result is impossible, several if the object is nondeterministic. A call
  /// without a response ([Call#hasResult]) may have had any result.
  ///
  /// @throws IllegalArgumentException if the call is malformed for this model
  List<S> step(S state, Call call);

  /// Returns whether `call` leaves *every* state that allows it unchanged. Such calls are
  /// linearized as soon as they are possible, without search. Returning `false` is always safe, but
  /// may be slower.
  default boolean isReadOnly(Call call) {
    return false;
  }

  /// Returns whether some sequence of other calls, none of them a reset ([#isReset]), may lead from
  /// `state` to a state that allows `call`. Searches use it to prune branches early. Returning
  /// `true` is always safe, but may be slower.
  default boolean mayLeadTo(S state, Call call) {
    return true;
  }

  /// Returns whether `call` is possible in every state and always leads to the same one, as a write
  /// does. Matters only if [#mayLeadTo] returns `false`; if in doubt, do not override that method.
  default boolean isReset(Call call) {
    return false;
  }

  /// Returns the structure of the object, if it is one of the kinds that can be decided faster than
  /// by search. Returning [Shape#OPAQUE] is always safe, but may be slower.
  default Shape shape() {
    return Shape.OPAQUE;
  }

  /// Returns whether operations on different keys never affect each other, so that each key is
  /// checked separately. A model whose calls access several objects at once identifies them in its
  /// arguments and returns `false`.
  default boolean isKeyed() {
    return true;
  }

  /// Returns a human-readable description of `state`.
  default String describe(S state) {
    return state.toString();
  }
}
