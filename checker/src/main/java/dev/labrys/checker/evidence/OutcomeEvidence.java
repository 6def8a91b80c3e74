package dev.labrys.checker.evidence;

import dev.labrys.history.Operation;
import java.util.List;

/// Additional information about operations of unknown outcome.
///
/// Such an operation may take effect at any later time or never, and each such choice doubles the
/// work of a search. Often more is known: for example, a later read returned a value that only this
/// operation writes, the server's log does or does not contain it, or a final read did not find it.
/// A workload can supply this information to shrink the search.
///
/// Evidence can only narrow the possibilities. It must refer to an operation of unknown outcome and
/// to a time after its call; anything else is rejected with an [IllegalArgumentException].
/// Incorrect evidence is therefore no more harmful than an incorrect result in the history.
public interface OutcomeEvidence {

  /// Returns the evidence on the operations of one key.
  List<Fact> examine(List<Operation> operations);

  /// The evidence on one operation.
  ///
  /// @param operation an operation of unknown outcome
  /// @param resolution its actual outcome
  /// @param justification a human-readable justification
  record Fact(Operation operation, Resolution resolution, String justification) {
    public Fact {
      if (operation.isOk() || !operation.mayHaveHappened()) {
        throw new IllegalArgumentException(
            "operation %d has a known outcome; evidence applies only to unknown outcomes"
                .formatted(operation.index()));
      }
      if (resolution instanceof TookEffect effect && effect.by() <= operation.callPosition()) {
        throw new IllegalArgumentException(
            "operation %d cannot have taken effect by position %d: it was called at %d"
                .formatted(operation.index(), effect.by(), operation.callPosition()));
      }
    }
  }

  /// The actual outcome of an operation.
  sealed interface Resolution {}

  /// The operation took effect between two journal positions, as if it had been called at `from`
  /// and returned at `by`. A `from` before the real call, such as 0, adds no constraint. If `by` is
  /// [Operation#NEVER], the operation remains optional.
  record TookEffect(int from, int by) implements Resolution {
    public TookEffect {
      if (from >= by) {
        throw new IllegalArgumentException(
            "invalid interval: position %d is not before position %d".formatted(from, by));
      }
    }
  }

  /// The operation never took effect and never will.
  record NeverHappened() implements Resolution {}
}
