package dev.labrys.checker.run.review;

import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.model.Model;
import dev.labrys.history.PublicApi;

/// Decides whether a correct system could have produced the history of a workload. A check is a
/// function of that history, or [a model][#linearizable].
///
/// ```java
/// Check check = review -> {
///   for (Operation read : review.successes("read")) {
///     if (read.output().asLong() < 0) {
///       review.report(NEGATIVE, new Clue(read, "returned " + read.output()));
///     }
///   }
/// };
/// ```
///
/// A check may run several times and on several threads, so it must not keep state. A run never
/// passes if its check throws, takes too long, or reports nothing even in copies of the history
/// that have wrong replies.
@PublicApi
@FunctionalInterface
public interface Check {
  /// Reports each violation in the history to `review`.
  void examine(Review review);

  /// Returns the check that the history is linearizable with respect to `model`.
  static Check linearizable(Model<?> model) {
    return new LinearizableModelCheck("linearizable", model);
  }

  /// Returns the check that a history of the model `list-append` or `register` has a level, and
  /// that no acknowledged write was lost.
  static Check atLevel(Level level) {
    return new ConsistencyLevelCheck(level);
  }
}
