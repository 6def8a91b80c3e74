package dev.labrys.history.record;

import dev.labrys.history.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Interprets the arguments and results of operations.
public final class OperationEffects {
  private static final Set<String> LOCKING = Set.of("acquire", "release");

  public static final String TRANSACTION = "txn";
  private static final Value READ_STEP = Value.keyword("r");

  private OperationEffects() {}

  /// One step of a transaction, `[function object value]`.
  public record MicroOperation(Value function, Value object, Value value) {
    public boolean isRead() {
      return function.equals(READ_STEP);
    }
  }

  public static boolean isLocking(String function) {
    return LOCKING.contains(function);
  }

  /// Returns whether a write with this result changed the state. A compare-and-set that does not
  /// match and a removal from an empty container do not.
  public static boolean isChange(String function, Value output) {
    Value result = output instanceof Value.MapOf ? output.field("succeeded") : output;
    return !result.equals(Value.of(false)) && !(function.equals("dequeue") && output.isNil());
  }

  /// Returns whether the result of a read shows a state that is not empty.
  public static boolean hasData(String function, Value output) {
    return function.equals(TRANSACTION)
        ? steps(output).anyMatch(step -> step.isRead() && !isEmpty(step.value()))
        : !isEmpty(output);
  }

  private static boolean isEmpty(Value value) {
    if (value instanceof Value.MapOf(Map<Value, Value> fields)) {
      // The other fields of an object with lists describe the reply, as a revision does.
      List<Value> lists =
          fields.values().stream().filter(Value.Sequence.class::isInstance).toList();
      return lists.isEmpty()
          ? fields.isEmpty()
          : lists.stream().allMatch(OperationEffects::isEmpty);
    }
    return value.isNil()
        || value.equals(Value.of(0))
        || value.equals(Value.of(""))
        || value.equals(Value.of(false))
        || items(value).findAny().isEmpty();
  }

  /// Returns the steps in the input or output of a transaction.
  public static Stream<MicroOperation> steps(Value transaction) {
    return items(transaction)
        .filter(Value.Sequence.class::isInstance)
        .map(Value.Sequence.class::cast)
        .filter(step -> step.size() == 3)
        .map(step -> new MicroOperation(step.item(0), step.item(1), step.item(2)));
  }

  /// Returns the elements of a collection, or the value itself if it is not a collection.
  public static Stream<Value> items(Value value) {
    return switch (value) {
      case Value.Sequence(List<Value> items) -> items.stream();
      case Value.SetOf(Set<Value> items) -> items.stream();
      default -> Stream.of(value);
    };
  }
}
