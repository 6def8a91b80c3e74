package dev.labrys.checker.evidence;

import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The values that a call produces and observes. Defined only for shapes in which an optional
/// operation can be dropped if its values are never observed: a history that is linearizable with
/// the operation is also linearizable without it.
///
/// @param produced the values that later calls can observe
/// @param observed the values that this call observed
public record CallValueFootprint(List<Value> produced, List<Value> observed) {
  private static final CallValueFootprint NONE = new CallValueFootprint(List.of(), List.of());

  /// Returns the footprint of a call, or null if dropping unobserved operations would be unsound.
  public static @Nullable CallValueFootprint of(Shape shape, Call call) {
    return switch (shape) {
      case Shape.Cell cell ->
          switch (cell.interpret().apply(call)) {
            case Shape.Cell.Read read -> observes(read.value());
            case Shape.Cell.Write write -> produces(write.value());
            case Shape.Cell.Swap swap ->
                new CallValueFootprint(List.of(swap.to()), List.of(swap.from()));
            case Shape.Cell.Nothing nothing -> NONE;
            case Shape.Cell.Other other -> null;
          };
      case Shape.Sequence sequence ->
          switch (sequence.interpret().apply(call)) {
            case Shape.Sequence.Insert insert -> produces(insert.value());
            case Shape.Sequence.Remove remove -> observes(remove.value());
            case Shape.Sequence.Empty empty -> NONE;
            case Shape.Sequence.RemoveUnknown unknown -> null;
            case Shape.Sequence.Other other -> null;
          };
      case Shape.Registers registers -> ofAccess(registers.interpret().apply(call));
      case Shape.AppendOnlyLists lists -> ofSteps(lists.interpret().apply(call));
      case Shape.Opaque opaque -> null;
      case Shape.Sum sums -> null;
    };
  }

  private static CallValueFootprint produces(Value value) {
    return new CallValueFootprint(List.of(value), List.of());
  }

  private static CallValueFootprint observes(Value value) {
    return new CallValueFootprint(List.of(), List.of(value));
  }

  /// Clearing a register produces no value but is observable, so such an access has no footprint.
  private static @Nullable CallValueFootprint ofAccess(Shape.Registers.Access access) {
    if (!(access instanceof Shape.Registers.Transaction transaction)
        || transaction.written().containsValue(Value.nil())) {
      return null;
    }
    return new CallValueFootprint(
        contents(transaction.written()), contents(transaction.observed()));
  }

  private static List<Value> contents(Map<Value, Value> registers) {
    List<Value> contents = new ArrayList<>(registers.size());
    registers.forEach((register, value) -> contents.add(Value.sequence(register, value)));
    return contents;
  }

  private static @Nullable CallValueFootprint ofSteps(List<Shape.AppendOnlyLists.Step> steps) {
    List<Value> produced = new ArrayList<>();
    List<Value> observed = new ArrayList<>();
    for (Shape.AppendOnlyLists.Step step : steps) {
      switch (step) {
        case Shape.AppendOnlyLists.Append append ->
            produced.add(Value.sequence(append.list(), append.value()));
        case Shape.AppendOnlyLists.ReadAll read ->
            read.values().forEach(value -> observed.add(Value.sequence(read.list(), value)));
        case Shape.AppendOnlyLists.Other other -> {
          return null;
        }
      }
    }
    return new CallValueFootprint(produced, observed);
  }

  /// Returns `partition` without the optional operations whose values are never observed.
  public static <S> Partition withoutUnobserved(Partition partition, Model<S> model) {
    Shape shape = model.shape();
    List<CallValueFootprint> footprints = new ArrayList<>(partition.size());
    int[] deadlines = new int[partition.size()];
    for (int i = 0; i < partition.size(); i++) {
      CallValueFootprint footprint = of(shape, partition.call(i));
      if (footprint == null) {
        return partition;
      }
      footprints.add(footprint);
      deadlines[i] = partition.returnAt(i);
    }
    dropUnobserved(partition, footprints, deadlines);
    return partition.withDeadlines(deadlines, model);
  }

  /// Drops unobserved optional operations. The values that they observed may become unobserved in
  /// turn, so each value is re-examined when its last observer is dropped.
  private static void dropUnobserved(
      Partition partition, List<CallValueFootprint> footprints, int[] deadlines) {
    Map<Value, Integer> observers = new HashMap<>();
    Map<Value, List<Integer>> producers = new HashMap<>();
    for (int i = 0; i < deadlines.length; i++) {
      for (Value value : footprints.get(i).observed()) {
        observers.merge(value, 1, Integer::sum);
      }
      if (!partition.isRequired(i)) {
        for (Value value : footprints.get(i).produced()) {
          producers.computeIfAbsent(value, none -> new ArrayList<>()).add(i);
        }
      }
    }
    ArrayDeque<Integer> candidates = new ArrayDeque<>();
    for (int i = 0; i < deadlines.length; i++) {
      if (!partition.isRequired(i)) {
        candidates.add(i);
      }
    }
    while (!candidates.isEmpty()) {
      int candidate = candidates.remove();
      CallValueFootprint footprint = footprints.get(candidate);
      if (deadlines[candidate] < 0
          || footprint.produced().stream().anyMatch(observers::containsKey)) {
        continue;
      }
      deadlines[candidate] = -1;
      for (Value value : footprint.observed()) {
        if (observers.merge(value, -1, Integer::sum) == 0) {
          observers.remove(value);
          candidates.addAll(producers.getOrDefault(value, List.of()));
        }
      }
    }
  }
}
