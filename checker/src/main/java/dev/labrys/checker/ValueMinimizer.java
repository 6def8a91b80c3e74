package dev.labrys.checker;

import dev.labrys.checker.evidence.CallValueFootprint;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Shrinks a counterexample by removing all operations on selected values.
///
/// Queues behave the same for all elements, and a cell does not depend on its earlier values, so a
/// linearization remains valid when all operations on one value are removed. This holds only for
/// values that no operation combines with another value, as a swap does. The values of the last
/// operation to return are always kept, because its return completed the contradiction.
final class ValueMinimizer {
  private final Partition partition;
  private final Map<Value, List<Integer>> operations = new LinkedHashMap<>();

  private ValueMinimizer(Partition partition, Shape shape) {
    this.partition = partition;
    Set<Value> retained = new HashSet<>();
    int last = lastReturning(partition);
    for (int i = 0; i < partition.size(); i++) {
      CallValueFootprint footprint = CallValueFootprint.of(shape, partition.call(i));
      if (footprint == null) {
        continue;
      }
      Set<Value> touched = new HashSet<>(footprint.produced());
      touched.addAll(footprint.observed());
      if (touched.size() > 1 || i == last) {
        retained.addAll(touched);
      }
      for (Value value : touched) {
        operations.computeIfAbsent(value, none -> new ArrayList<>()).add(i);
      }
    }
    operations.keySet().removeAll(retained);
  }

  private static int lastReturning(Partition partition) {
    int last = -1;
    for (int i = 0; i < partition.size(); i++) {
      if (partition.isRequired(i)
          && (last < 0 || partition.returnAt(i) > partition.returnAt(last))) {
        last = i;
      }
    }
    return last;
  }

  /// Returns `partition` restricted to the values that the `hint` operations use, or unchanged if
  /// removing values would be unsound.
  static Partition restrictTo(Partition partition, PartitionChecker<?> checker, int[] hint) {
    Shape shape = checker.shape();
    if (!isSound(partition, shape)) {
      return partition;
    }
    ValueMinimizer values = new ValueMinimizer(partition, shape);
    Set<Value> others = new HashSet<>(values.operations.keySet());
    for (int operation : hint) {
      CallValueFootprint footprint = CallValueFootprint.of(shape, partition.call(operation));
      if (footprint != null) {
        footprint.produced().forEach(others::remove);
        footprint.observed().forEach(others::remove);
      }
    }
    return values.without(others, checker.model());
  }

  /// Returns a smaller partition for which `isNonLinearizable` still holds, or an equivalent one if
  /// nothing can be removed.
  static Partition shrink(
      Partition nonLinearizable,
      PartitionChecker<?> checker,
      Predicate<Partition> isNonLinearizable) {
    Shape shape = checker.shape();
    if (!isSound(nonLinearizable, shape)) {
      return nonLinearizable;
    }
    ValueMinimizer values = new ValueMinimizer(nonLinearizable, shape);
    Partition smallest = values.without(Set.of(), checker.model());
    List<Value> remaining = new ArrayList<>(values.operations.keySet());
    Set<Value> removed = new HashSet<>();
    for (int chunk = Math.max(1, remaining.size() / 2); ; chunk /= 2) {
      for (int from = 0; from < remaining.size(); from += chunk) {
        Set<Value> candidateValues = new HashSet<>(removed);
        candidateValues.addAll(remaining.subList(from, Math.min(remaining.size(), from + chunk)));
        if (candidateValues.size() > removed.size()) {
          Partition candidate = values.without(candidateValues, checker.model());
          if (isNonLinearizable.test(candidate)) {
            smallest = candidate;
            removed = candidateValues;
          }
        }
      }
      remaining.removeAll(removed);
      if (chunk == 1) {
        return smallest;
      }
    }
  }

  /// Returns whether removing values is sound, which requires that no operation depends on the
  /// absence of a value, as a non-matching cas does. Removals of unknown outcome are exempt: they
  /// are dropped along with the value they took.
  private static boolean isSound(Partition partition, Shape shape) {
    boolean isSequence = shape instanceof Shape.Sequence;
    if (!isSequence && !(shape instanceof Shape.Cell)) {
      return false;
    }
    for (int i = 0; i < partition.size(); i++) {
      boolean mayDepend = partition.isRequired(i) || !isSequence;
      if (mayDepend && CallValueFootprint.of(shape, partition.call(i)) == null) {
        return false;
      }
    }
    return true;
  }

  private Partition without(Set<Value> values, Model<?> model) {
    int[] deadlines = new int[partition.size()];
    for (int i = 0; i < deadlines.length; i++) {
      deadlines[i] = partition.returnAt(i);
    }
    for (Value value : values) {
      operations.getOrDefault(value, List.of()).forEach(i -> deadlines[i] = -1);
    }
    if (model.shape() instanceof Shape.Sequence sequence) {
      dropSurplusRemovals(sequence, deadlines);
    }
    return partition.withDeadlines(deadlines, model);
  }

  /// Keeps at most one removal of unknown outcome per element. The earliest are kept, since they
  /// can stand in for any later one.
  private void dropSurplusRemovals(Shape.Sequence shape, int[] deadlines) {
    int elements = 0;
    List<Integer> removals = new ArrayList<>();
    for (int i = 0; i < deadlines.length; i++) {
      switch (shape.interpret().apply(partition.call(i))) {
        case Shape.Sequence.Insert insert -> elements += deadlines[i] < 0 ? 0 : 1;
        case Shape.Sequence.RemoveUnknown unknown -> removals.add(i);
        case Shape.Sequence.Remove remove -> {}
        case Shape.Sequence.Empty empty -> {}
        case Shape.Sequence.Other other -> {
          return;
        }
      }
    }
    removals.stream().skip(elements).forEach(removal -> deadlines[removal] = -1);
  }
}
