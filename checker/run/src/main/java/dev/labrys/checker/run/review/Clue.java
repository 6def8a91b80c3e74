package dev.labrys.checker.run.review;

import dev.labrys.history.Operation;
import dev.labrys.history.PublicApi;

/// What one operation showed, as part of the proof of a violation.
///
/// @param clause a predicate in the past tense: `wrote a=17 at revision 5`
@PublicApi
public record Clue(Operation operation, String clause) {
  /// Returns the time from which the clue was known.
  public long nanos() {
    return operation.returnTime() == Operation.NEVER_TIME
        ? operation.callTime()
        : operation.returnTime();
  }
}
