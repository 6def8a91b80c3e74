package dev.labrys.checker.run.consistency;

import dev.labrys.checker.Checker;
import dev.labrys.checker.Verdict;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.List;
import java.util.Optional;

/// Finds the key whose contradiction comes first. The checker stops at any contradiction, and a
/// story about a later one would include faults that the bug does not need.
record EarliestContradiction(Checker checker) implements Checker {
  /// Each round is expected to halve the number of keys with an earlier contradiction.
  private static final int MAX_ROUNDS = 12;

  @Override
  public String name() {
    return checker.name();
  }

  /// Returns the verdict for a history, with the earliest counterexample that the budget allows.
  @Override
  public Verdict check(History history) {
    Verdict verdict = checker.check(history);
    if (!(verdict instanceof Verdict.Invalid first) || !hasIndependentKeys(first)) {
      return verdict;
    }
    for (int round = 0; round < MAX_ROUNDS && verdict instanceof Verdict.Invalid found; round++) {
      Optional<Verdict> earlier = earlier(history, found.counterexample().culprit());
      if (earlier.isEmpty()) {
        break;
      }
      verdict = earlier.get();
    }
    return verdict;
  }

  /// Returns whether keys are checked separately. Otherwise, leaving out the operations of one key
  /// could create a contradiction in another.
  private static boolean hasIndependentKeys(Verdict.Invalid verdict) {
    Verdict.Counterexample counterexample = verdict.counterexample();
    return verdict.effort().partitions() > 1
        && counterexample.key().equals(counterexample.culprit().key());
  }

  private Optional<Verdict> earlier(History history, Operation culprit) {
    int end = culprit.returnPosition();
    List<Operation> prefix =
        history.operations().stream()
            .filter(each -> each.callPosition() < end && !each.key().equals(culprit.key()))
            .map(each -> each.isOk() && each.returnPosition() > end ? pending(each) : each)
            .toList();
    if (!(checker.check(new History(prefix)) instanceof Verdict.Invalid inPrefix)) {
      return Optional.empty();
    }
    // A report shows the operations as they were recorded, and not as the prefix has them.
    Value key = inPrefix.counterexample().culprit().key();
    Verdict ofKey =
        checker.check(
            new History(
                history.operations().stream().filter(each -> each.key().equals(key)).toList()));
    return ofKey instanceof Verdict.Invalid found
            && found.counterexample().culprit().returnPosition() < end
        ? Optional.of(ofKey)
        : Optional.empty();
  }

  private static Operation pending(Operation operation) {
    return new Operation(
        operation.index(),
        operation.process(),
        operation.function(),
        operation.key(),
        operation.input(),
        Outcome.unknown(),
        operation.callTime(),
        Operation.NEVER_TIME,
        operation.callPosition(),
        Operation.NEVER);
  }
}
