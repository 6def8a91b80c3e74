package dev.labrys.harness.report;

import dev.labrys.checker.Verdict;
import dev.labrys.history.Operation;
import java.util.List;

/// The last steps of a linearization attempt before it gets stuck. Only these are shown, because an
/// attempt can be as long as the history and each step can have a large state.
///
/// @param skipped the number of earlier steps that are omitted
/// @param states the state before the first step, followed by the state after each step
record LastSteps(int skipped, List<Operation> order, List<String> states) {
  static final int LIMIT = 1000;

  static LastSteps of(Verdict.Attempt attempt) {
    int size = attempt.order().size();
    int skipped = Math.max(0, size - LIMIT);
    return new LastSteps(
        skipped,
        attempt.order().subList(skipped, size),
        attempt.states().subList(skipped, attempt.states().size()));
  }
}
