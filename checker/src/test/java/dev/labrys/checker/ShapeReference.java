package dev.labrys.checker;

import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A reference implementation of each [Shape], which is given the same calls as the model.
interface ShapeReference {

  /// The calls that the shape can express, and their effects.
  enum Reaction {
    ALLOWED,
    REFUSED,
    NOT_COVERED
  }

  /// Applies `call` if it is allowed.
  Reaction take(Call call);

  /// Returns whether the shape does not specify the states in which `call` is enabled.
  default boolean mayBeImpossible(Call call) {
    return false;
  }

  static Optional<ShapeReference> of(Shape shape) {
    return switch (shape) {
      case Shape.Opaque opaque -> Optional.empty();
      case Shape.Cell cell -> Optional.of(new CellReference(cell));
      case Shape.Sequence sequence -> Optional.of(new SequenceReference(sequence));
      case Shape.Registers registers -> Optional.of(new RegistersReference(registers));
      case Shape.Sums sums -> Optional.of(new SumsReference(sums));
      case Shape.AppendOnlyLists lists -> Optional.of(new ListsReference(lists));
      case Shape.Distinct distinct -> Optional.of(new DistinctReference(distinct));
    };
  }

  private static Reaction onlyIf(boolean isAllowed) {
    return isAllowed ? Reaction.ALLOWED : Reaction.REFUSED;
  }

  final class CellReference implements ShapeReference {
    private final Shape.Cell shape;
    private Value held;

    private CellReference(Shape.Cell shape) {
      this.shape = shape;
      this.held = shape.initial();
    }

    @Override
    public Reaction take(Call call) {
      return switch (shape.interpret().apply(call)) {
        case Shape.Cell.Read(Value value) -> onlyIf(held.equals(value));
        case Shape.Cell.Write(Value value) -> hold(value);
        case Shape.Cell.Swap(Value from, Value to) ->
            held.equals(from) ? hold(to) : Reaction.REFUSED;
        case Shape.Cell.Nothing nothing -> Reaction.ALLOWED;
        case Shape.Cell.Other other -> Reaction.NOT_COVERED;
      };
    }

    private Reaction hold(Value value) {
      held = value;
      return Reaction.ALLOWED;
    }
  }

  final class SequenceReference implements ShapeReference {
    private final Shape.Sequence shape;
    private final List<Value> elements = new ArrayList<>();

    private SequenceReference(Shape.Sequence shape) {
      this.shape = shape;
    }

    @Override
    public Reaction take(Call call) {
      return switch (shape.interpret().apply(call)) {
        case Shape.Sequence.Insert(Value value) -> onlyIf(elements.add(value));
        case Shape.Sequence.Remove(Value value) -> remove(value);
        case Shape.Sequence.Empty empty -> onlyIf(elements.isEmpty());
        case Shape.Sequence.RemoveUnknown unseen -> {
          if (elements.isEmpty()) {
            yield Reaction.ALLOWED;
          }
          yield shape.order() == Shape.Sequence.Order.ANY
              ? Reaction.NOT_COVERED
              : remove(elements.get(next()));
        }
        case Shape.Sequence.Other other -> Reaction.NOT_COVERED;
      };
    }

    private int next() {
      return switch (shape.order()) {
        case FIRST_IN_FIRST_OUT -> 0;
        case LAST_IN_FIRST_OUT -> elements.size() - 1;
        case ANY -> throw new IllegalStateException("any element may be next");
      };
    }

    private Reaction remove(Value value) {
      if (shape.order() == Shape.Sequence.Order.ANY) {
        return onlyIf(elements.remove(value));
      }
      if (elements.isEmpty() || !elements.get(next()).equals(value)) {
        return Reaction.REFUSED;
      }
      elements.remove(next());
      return Reaction.ALLOWED;
    }
  }

  final class RegistersReference implements ShapeReference {
    private final Shape.Registers shape;
    private final Map<Value, Value> held = new HashMap<>();

    private RegistersReference(Shape.Registers shape) {
      this.shape = shape;
    }

    @Override
    public Reaction take(Call call) {
      if (shape.interpret().apply(call) instanceof Shape.Registers.Impossible) {
        return Reaction.REFUSED;
      }
      if (!(shape.interpret().apply(call) instanceof Shape.Registers.Transaction access)) {
        return Reaction.NOT_COVERED;
      }
      Set<Value> observed = new HashSet<>(access.observed().keySet());
      if (access.isFullRead()) {
        observed.addAll(held.keySet());
      }
      for (Value register : observed) {
        Value seen = access.observed().getOrDefault(register, Value.nil());
        if (!held.getOrDefault(register, Value.nil()).equals(seen)) {
          return Reaction.REFUSED;
        }
      }
      held.putAll(access.written());
      return Reaction.ALLOWED;
    }
  }

  final class SumsReference implements ShapeReference {
    private final Shape.Sums shape;
    private final Map<Value, Long> sums = new HashMap<>();

    private SumsReference(Shape.Sums shape) {
      this.shape = shape;
    }

    @Override
    public boolean mayBeImpossible(Call call) {
      return shape.interpret().apply(call) instanceof Shape.Sums.Change;
    }

    @Override
    public Reaction take(Call call) {
      return switch (shape.interpret().apply(call)) {
        case Shape.Sums.Change(Map<Value, Long> deltas) -> {
          deltas.forEach((key, delta) -> sums.merge(key, delta, Long::sum));
          yield Reaction.ALLOWED;
        }
        case Shape.Sums.Read(Map<Value, Long> totals) ->
            onlyIf(
                totals.entrySet().stream()
                    .allMatch(
                        each -> each.getValue().equals(sums.getOrDefault(each.getKey(), 0L))));
        case Shape.Sums.Nothing nothing -> Reaction.NOT_COVERED;
        case Shape.Sums.Other other -> Reaction.NOT_COVERED;
      };
    }
  }

  final class ListsReference implements ShapeReference {
    private final Shape.AppendOnlyLists shape;
    private Map<Value, List<Value>> lists = new HashMap<>();

    private ListsReference(Shape.AppendOnlyLists shape) {
      this.shape = shape;
    }

    @Override
    public Reaction take(Call call) {
      Map<Value, List<Value>> after = new HashMap<>(lists);
      for (Shape.AppendOnlyLists.Step step : shape.interpret().apply(call)) {
        switch (step) {
          case Shape.AppendOnlyLists.Append(Value list, Value value) -> {
            List<Value> longer = new ArrayList<>(after.getOrDefault(list, List.of()));
            longer.add(value);
            after.put(list, longer);
          }
          case Shape.AppendOnlyLists.ReadAll(Value list, List<Value> values) -> {
            if (!after.getOrDefault(list, List.of()).equals(values)) {
              return Reaction.REFUSED;
            }
          }
          case Shape.AppendOnlyLists.Other other -> {
            return Reaction.NOT_COVERED;
          }
        }
      }
      lists = after;
      return Reaction.ALLOWED;
    }
  }

  final class DistinctReference implements ShapeReference {
    private final Shape.Distinct shape;
    private final Set<Value> given = new HashSet<>();

    private DistinctReference(Shape.Distinct shape) {
      this.shape = shape;
    }

    @Override
    public Reaction take(Call call) {
      Value value = shape.interpret().apply(call);
      return onlyIf(value.isNil() || given.add(value));
    }
  }
}
