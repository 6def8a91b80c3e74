package dev.labrys.checker.run.review;

import dev.labrys.checker.Checkers;
import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Models;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// See [Check#linearizable].
///
/// @param checker one of [Checkers#names]
public record LinearizableModelCheck(String checker, Model<?> model) implements Check {
  @Override
  public void examine(Review review) {
    review.linearize(this);
  }

  /// Returns whether the model is one of Labrys's own.
  public boolean isBuiltIn() {
    return Models.all().contains(model);
  }

  boolean isKeyed() {
    return model.isKeyed() || checker.equals(Checkers.LINEARIZABLE_BY_KEY);
  }

  /// Returns whether the model rejects any of `operations` if they take effect in this order.
  boolean rejects(List<Operation> operations) {
    return rejects(model, operations);
  }

  private static <S> boolean rejects(Model<S> model, List<Operation> operations) {
    Map<Value, S> states = new HashMap<>();
    for (Operation operation : operations) {
      List<S> next =
          model.step(states.getOrDefault(operation.key(), model.initial()), Call.of(operation));
      if (next.isEmpty()) {
        return true;
      }
      states.put(operation.key(), next.getFirst());
    }
    return false;
  }
}
