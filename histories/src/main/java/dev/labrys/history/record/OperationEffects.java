package dev.labrys.history.record;

import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Classifies the operations of the built-in workloads as reads and writes.
public final class OperationEffects {
  private static final Set<String> READS = Set.of("read", "get");
  private static final Set<String> LOCKING = Set.of("acquire", "release");

  /// The functions of consumers, watchers and lease holders that need no replication.
  private static final Set<String> CONSUMING =
      Set.of("open", "poll", "receive", "ack", "requeue", "renew");

  private static final String TRANSACTION = "txn";
  private static final Value READ_STEP = Value.keyword("r");

  private OperationEffects() {}

  /// One step of a transaction, `[function object value]`.
  public record Step(Value function, Value object, Value value) {
    public boolean isRead() {
      return function.equals(READ_STEP);
    }
  }

  /// Returns whether a request attempts to change the state.
  public static boolean isWrite(String function, Value input) {
    return function.equals(TRANSACTION)
        ? steps(input).anyMatch(step -> !step.isRead())
        : !READS.contains(function) && !CONSUMING.contains(function);
  }

  public static boolean isWrite(Operation operation) {
    return isWrite(operation.function(), operation.input());
  }

  public static boolean isRead(String function) {
    return READS.contains(function);
  }

  /// Returns whether a function is neither a read nor a write.
  public static boolean isConsuming(String function) {
    return CONSUMING.contains(function);
  }

  public static boolean isLocking(String function) {
    return LOCKING.contains(function);
  }

  /// Returns whether a write with this result changed the state. A compare-and-set that does not
  /// match and a removal from an empty container do not.
  public static boolean isChange(String function, Value output) {
    Value result =
        function.equals("update") && output instanceof Value.MapOf
            ? output.field("succeeded")
            : output;
    return !result.equals(Value.of(false)) && !(function.equals("dequeue") && output.isNil());
  }

  /// Returns whether an operation certainly changed the state.
  public static boolean changedState(Operation operation) {
    return operation.isOk()
        && isWrite(operation)
        && isChange(operation.function(), operation.output());
  }

  /// Returns whether any operation observed a non-empty state after a successful write to its key.
  /// Locks can't be read, so for them a second successful operation counts.
  public static boolean hasObservedWrite(History history) {
    Map<Value, Integer> firstWrite = new HashMap<>();
    for (Operation operation : history.operations()) {
      boolean isAfterWrite =
          firstWrite.getOrDefault(operation.key(), Operation.NEVER) < operation.callPosition();
      if (isAfterWrite && operation.isOk() && revealsState(operation)) {
        return true;
      }
      if (changedState(operation)) {
        firstWrite.merge(operation.key(), operation.returnPosition(), Math::min);
      }
    }
    return false;
  }

  private static boolean revealsState(Operation operation) {
    return isLocking(operation.function()) || hasData(operation.function(), operation.output());
  }

  /// Returns whether the result of a read shows a state that is not empty.
  public static boolean hasData(String function, Value output) {
    return function.equals(TRANSACTION)
        ? steps(output).anyMatch(step -> step.isRead() && !isEmpty(step.value()))
        : !isEmpty(output);
  }

  private static boolean isEmpty(Value value) {
    if (value instanceof Value.MapOf && !value.field("entries").isNil()) {
      return isEmpty(value.field("entries"));
    }
    return value.isNil()
        || value.equals(Value.of(0))
        || value.equals(Value.of(""))
        || value.equals(Value.of(false))
        || items(value).findAny().isEmpty();
  }

  /// Returns the steps in the input or output of a transaction.
  public static Stream<Step> steps(Value transaction) {
    return items(transaction)
        .filter(Value.Sequence.class::isInstance)
        .map(Value.Sequence.class::cast)
        .filter(step -> step.size() == 3)
        .map(step -> new Step(step.item(0), step.item(1), step.item(2)));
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
