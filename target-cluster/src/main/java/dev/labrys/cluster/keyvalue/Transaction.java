package dev.labrys.cluster.keyvalue;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.keyvalue.store.Command;
import dev.labrys.cluster.keyvalue.store.Query;
import dev.labrys.cluster.keyvalue.store.StoreOperation;
import dev.labrys.cluster.keyvalue.store.StoreOperationResult;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A transaction of reads and appends: `[[:r key nil] [:append key value] …]`.
///
/// @param operations the micro-operations as recorded in the history
/// @param steps the corresponding steps of the store
record Transaction(List<Value.Sequence> operations, List<StoreOperation> steps) {
  private static final Value READ = Value.keyword("r");
  private static final Value APPEND = Value.keyword("append");

  static Transaction of(Action action) {
    if (!action.function().equals("txn")) {
      throw new StoreValueTranslator(action).unknown();
    }
    List<Value.Sequence> operations = new ArrayList<>();
    List<StoreOperation> steps = new ArrayList<>();
    if (action.input() instanceof Value.Sequence(List<Value> input)) {
      for (Value item : input) {
        if (item instanceof Value.Sequence operation && operation.size() == 3) {
          operations.add(operation);
          steps.add(step(action.model(), operation));
        }
      }
      if (operations.size() == input.size()) {
        return new Transaction(operations, steps);
      }
    }
    throw new IllegalArgumentException(
        "expected a transaction [[:r key nil] [:append key value] …], got " + action.input());
  }

  private static StoreOperation step(String model, Value.Sequence operation) {
    String name = StoreValueTranslator.name(model, operation.item(1));
    if (operation.item(0).equals(READ)) {
      return new Query.ReadList(name);
    }
    if (!operation.item(0).equals(APPEND)) {
      throw new IllegalArgumentException(
          "expected a :r or :append micro-operation, got " + operation);
    }
    return new Command.AppendItem(name, StoreValueTranslator.datum(operation.item(2)));
  }

  /// Returns the step for the whole transaction. A read-only transaction is a query, which need not
  /// go through the log.
  StoreOperation step() {
    List<Query> queries =
        steps.stream().filter(Query.class::isInstance).map(Query.class::cast).toList();
    return queries.size() == steps.size() ? new Query.All(queries) : new Command.All(steps);
  }

  /// Returns the micro-operations with the results of reads filled in.
  Optional<Value> read(StoreOperationResult answer) {
    if (!(answer instanceof StoreOperationResult.Batch(List<StoreOperationResult> answers))) {
      return Optional.empty();
    }
    List<Value> output = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      Value.Sequence operation = operations.get(i);
      Optional<Value> result = StoreValueTranslator.toValue(answers.get(i));
      if (result.isEmpty()) {
        throw new IllegalStateException("the store rejected a micro-operation: " + operation);
      }
      output.add(
          operation.item(0).equals(READ)
              ? Value.sequence(operation.item(0), operation.item(1), result.get())
              : operation);
    }
    return Optional.of(new Value.Sequence(output));
  }
}
