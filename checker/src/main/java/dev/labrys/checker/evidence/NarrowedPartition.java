package dev.labrys.checker.evidence;

import dev.labrys.checker.evidence.OutcomeEvidence.Fact;
import dev.labrys.checker.internal.Decision;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Operation;
import java.util.IdentityHashMap;
import java.util.List;

/// Applies evidence to a partition, and translates decisions on the narrower partition back to the
/// original.
///
/// @param partition the narrower partition: a subset of the operations, possibly with earlier
///   deadlines
/// @param original the partition it was derived from
public record NarrowedPartition(Partition partition, Partition original) {

  /// Applies the given evidence.
  public static Partition of(Partition original, List<Fact> facts, Model<?> model) {
    if (facts.isEmpty()) {
      return original;
    }
    IdentityHashMap<Operation, Fact> byOperation = new IdentityHashMap<>();
    for (Fact fact : facts) {
      byOperation.put(fact.operation(), fact);
    }
    int[] calls = new int[original.size()];
    int[] deadlines = new int[original.size()];
    for (int i = 0; i < original.size(); i++) {
      calls[i] = original.callAt(i);
      deadlines[i] = original.returnAt(i);
      Fact fact = byOperation.get(original.operation(i));
      if (fact == null) {
        continue;
      }
      switch (fact.resolution()) {
        case OutcomeEvidence.NeverHappened never -> deadlines[i] = -1;
        case OutcomeEvidence.TookEffect effect -> {
          calls[i] = Math.max(calls[i], effect.from());
          deadlines[i] = effect.by();
        }
      }
    }
    return original.withTimes(calls, deadlines, model);
  }

  /// Applies the evidence in the history itself: optional operations that were seen become
  /// required, and others that no operation saw are omitted.
  public static NarrowedPartition of(Partition original, Model<?> model, Shape shape) {
    HistoryEvidence evidence =
        original.required() == original.size() ? null : HistoryEvidence.of(original, shape);
    if (evidence == null) {
      return new NarrowedPartition(original, original);
    }
    Partition tightened = original.withDeadlines(evidence.deadlines(), model);
    return new NarrowedPartition(CallValueFootprint.withoutUnobserved(tightened, model), original);
  }

  /// Returns the decision in terms of the original.
  public Decision translate(Decision decision) {
    if (partition == original) {
      return decision;
    }
    return switch (decision.answer()) {
      case SearchAnswer.Linearizable valid ->
          decision.withAnswer(new SearchAnswer.Linearizable(translate(valid.order())));
      case SearchAnswer.Contradiction invalid ->
          decision.withAnswer(
              new SearchAnswer.Contradiction(invalid.reason(), translate(invalid.operations())));
      case SearchAnswer.Undecided none -> decision;
      case SearchAnswer.Aborted none -> decision;
    };
  }

  private int[] translate(int[] operations) {
    IdentityHashMap<Operation, Integer> indices = new IdentityHashMap<>(original.size());
    for (int i = 0; i < original.size(); i++) {
      indices.put(original.operation(i), i);
    }
    int[] translated = new int[operations.length];
    for (int i = 0; i < operations.length; i++) {
      Integer index = indices.get(partition.operation(operations[i]));
      if (index == null) {
        throw new IllegalStateException("evidence added an operation");
      }
      translated[i] = index;
    }
    return translated;
  }
}
