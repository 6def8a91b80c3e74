package dev.labrys.history.io;

import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.IllFormedHistoryException;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Specifies where the key of an operation is stored.
public enum KeyLocation {
  /// In a separate field: `key` in jsonl, `:key` in EDN.
  FIELD,

  /// In the value, as in Jepsen's *independent* workloads: the argument is `[key argument]` and the
  /// result is `[key result]`.
  TUPLE,

  /// Nowhere: the history has a single object, and any key field is ignored.
  NONE;

  private static final Value KEY = Value.keyword("key");

  /// Returns the same history, with the keys moved to [Operation#key].
  ///
  /// @throws IllFormedHistoryException for [#TUPLE] if an operation has no key
  public History applyTo(History history) {
    if (this == FIELD) {
      return history;
    }
    List<Operation> operations = new ArrayList<>(history.size());
    for (Operation operation : history.operations()) {
      operations.add(this == TUPLE ? unpackTuple(operation) : withoutKey(operation));
    }
    return new History(operations, history.annotations());
  }

  private static Operation unpackTuple(Operation operation) {
    String location =
        "operation %d (process %d, %s)"
            .formatted(operation.index(), operation.process(), operation.function());
    requireNoKey(operation.key(), location);
    Value.Sequence pair = pair(operation.input(), location);
    Outcome outcome =
        operation.outcome() instanceof Outcome.Ok(Value output)
            ? Outcome.ok(stripKey(output, pair.item(0), location))
            : operation.outcome();
    return with(operation, pair.item(0), pair.item(1), outcome);
  }

  private static Operation withoutKey(Operation operation) {
    return with(operation, Value.nil(), operation.input(), operation.outcome());
  }

  private static Operation with(Operation operation, Value key, Value input, Outcome outcome) {
    return new Operation(
        operation.index(),
        operation.process(),
        operation.function(),
        key,
        input,
        outcome,
        operation.callTime(),
        operation.returnTime(),
        operation.callPosition(),
        operation.returnPosition());
  }

  /// Returns the same event, with its key moved to [Event.Invoked#key].
  ///
  /// @param open the keys of pending operations; updated by this method
  Event applyTo(Event event, Map<Integer, Value> open, String location) {
    return switch (this) {
      case FIELD -> event;
      case TUPLE -> unpackTuple(event, open, location);
      case NONE -> withoutKey(event);
    };
  }

  private static Event unpackTuple(Event event, Map<Integer, Value> open, String location) {
    if (event instanceof Event.Invoked invoked) {
      requireNoKey(invoked.key(), location);
      Value.Sequence pair = pair(invoked.input(), location);
      open.put(invoked.process(), pair.item(0));
      return new Event.Invoked(
          invoked.process(),
          invoked.function(),
          pair.item(0),
          pair.item(1),
          invoked.time(),
          invoked.extras());
    }
    if (event instanceof Event.Completed completed
        && completed.outcome() instanceof Outcome.Ok(Value output)) {
      Value key = open.get(completed.process());
      return key == null
          ? event
          : new Event.Completed(
              completed.process(),
              Outcome.ok(stripKey(output, key, location)),
              completed.time(),
              completed.extras());
    }
    return event;
  }

  private static Event withoutKey(Event event) {
    if (!(event instanceof Event.Invoked invoked) || invoked.key().isNil()) {
      return event;
    }
    Map<Value, Value> extras = new LinkedHashMap<>(invoked.extras().entries());
    extras.putIfAbsent(KEY, invoked.key());
    return new Event.Invoked(
        invoked.process(),
        invoked.function(),
        Value.nil(),
        invoked.input(),
        invoked.time(),
        new Value.MapOf(extras));
  }

  private static void requireNoKey(Value key, String location) {
    if (!key.isNil()) {
      throw new IllFormedHistoryException(
          "%s: has the key %s in a separate field, so its value is not a [key value] pair"
              .formatted(location, key));
    }
  }

  private static Value.Sequence pair(Value value, String location) {
    if (value instanceof Value.Sequence pair && pair.size() == 2) {
      return pair;
    }
    throw new IllFormedHistoryException(
        "%s: expected a pair [key value], not %s".formatted(location, value));
  }

  /// Strips the key from a result. A nil result need not repeat the key.
  private static Value stripKey(Value output, Value key, String location) {
    if (output.isNil()) {
      return output;
    }
    Value.Sequence pair = pair(output, location);
    if (!pair.item(0).equals(key)) {
      throw new IllFormedHistoryException(
          "%s: returns a result for key %s, but was invoked on key %s"
              .formatted(location, pair.item(0), key));
    }
    return pair.item(1);
  }
}
