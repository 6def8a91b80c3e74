package dev.labrys.harness.report;

import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The operations of a history that a page shows. A history too large for a browser is cut down to
/// the operations near the counterexample. Operations that the verdict refers to are always
/// included.
///
/// @param operations the operations shown, in invocation order
/// @param total the number of operations in the history
record Excerpt(List<Operation> operations, Map<Integer, Integer> indices, int total) {
  Excerpt {
    operations = List.copyOf(operations);
    // Not Map.copyOf: with consecutive integer keys, a failed lookup in it takes linear time.
    indices = Collections.unmodifiableMap(indices);
  }

  static Excerpt of(CheckedHistory checkedHistory, int limit) {
    History history = checkedHistory.history();
    if (history.size() <= limit) {
      return of(history.operations(), history.size());
    }
    List<Operation> all = history.operations();
    int from = 0;
    Set<Integer> referenced = Set.of();
    if (checkedHistory.verdict() instanceof Verdict.Invalid invalid) {
      from = startAround(all, invalid.counterexample().culprit(), limit);
      referenced = referenced(invalid.counterexample()).keySet();
    }
    List<Operation> included = new ArrayList<>(limit + referenced.size());
    for (int i = 0; i < all.size(); i++) {
      if ((i >= from && i - from < limit) || referenced.contains(all.get(i).index())) {
        included.add(all.get(i));
      }
    }
    return of(included, all.size());
  }

  private static Excerpt of(List<Operation> operations, int total) {
    Map<Integer, Integer> indices = HashMap.newHashMap(operations.size());
    for (int i = 0; i < operations.size(); i++) {
      indices.put(operations.get(i).index(), i);
    }
    return new Excerpt(operations, indices, total);
  }

  /// Returns the start of the excerpt, which shows more operations before the culprit than after
  /// it.
  private static int startAround(List<Operation> all, Operation culprit, int limit) {
    int position = 0;
    while (position < all.size() - 1 && all.get(position).index() < culprit.index()) {
      position++;
    }
    return Math.clamp(position - (long) limit / 4 * 3, 0, all.size() - limit);
  }

  /// Returns the operations that a counterexample refers to, by index.
  static Map<Integer, Operation> referenced(Verdict.Counterexample counterexample) {
    Map<Integer, Operation> referenced = new TreeMap<>();
    Consumer<Operation> add = operation -> referenced.put(operation.index(), operation);
    add.accept(counterexample.culprit());
    counterexample.minimal().stream().map(Verdict.Contribution::operation).forEach(add);
    for (Verdict.Attempt attempt : counterexample.attempts()) {
      add.accept(attempt.stuck());
      LastSteps.of(attempt).order().forEach(add);
    }
    return referenced;
  }

  boolean isComplete() {
    return operations.size() == total;
  }

  /// Returns the index of `operation` in this excerpt, or -1 if it is not included.
  int indexOf(Operation operation) {
    return indices.getOrDefault(operation.index(), -1);
  }
}
