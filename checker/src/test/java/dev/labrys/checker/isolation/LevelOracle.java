package dev.labrys.checker.isolation;

import dev.labrys.checker.isolation.Level.Isolation;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Decides a level from its definition, by executing the transactions in every possible way.
record LevelOracle(List<Operation> transactions, Level level) {
  /// @param states the contents of the lists after each commit so far
  /// @param open the state in which each open transaction began
  private record Execution(
      List<Map<Value, List<Value>>> states,
      Map<Operation, Map<Value, List<Value>>> open,
      Set<Operation> committed) {}

  boolean holds() {
    return completes(new Execution(List.of(Map.of()), Map.of(), Set.of()));
  }

  private boolean completes(Execution execution) {
    if (transactions.stream().filter(Operation::isOk).allMatch(execution.committed()::contains)) {
      return true;
    }
    return transactions.stream()
        .filter(each -> each.mayHaveHappened() && !execution.committed().contains(each))
        .flatMap(each ->
            execution.open().containsKey(each) ? commit(execution, each) : begin(execution, each))
        .anyMatch(this::completes);
  }

  private Stream<Execution> begin(Execution execution, Operation transaction) {
    boolean mustWait =
        transactions.stream()
            .filter(other -> other.isOk() && other.precedes(transaction))
            .filter(other -> !execution.committed().contains(other))
            .anyMatch(other ->
                level.order() == Level.Order.REAL_TIME
                    || (level.order() == Level.Order.SESSION
                        && other.process() == transaction.process()));
    if (mustWait || (level.isolation() != Isolation.SNAPSHOT && !execution.open().isEmpty())) {
      return Stream.empty();
    }
    Map<Operation, Map<Value, List<Value>>> open = new HashMap<>(execution.open());
    open.put(transaction, execution.states().getLast());
    return Stream.of(new Execution(execution.states(), open, execution.committed()));
  }

  private Stream<Execution> commit(Execution execution, Operation transaction) {
    Map<Operation, Map<Value, List<Value>>> open = new HashMap<>(execution.open());
    Map<Value, List<Value>> snapshot = open.remove(transaction);
    Map<Value, List<Value>> latest = execution.states().getLast();
    Map<Value, List<Value>> own = new HashMap<>();
    for (Value step : (transaction.isOk() ? transaction.output() : transaction.input()).asList()) {
      Value key = step.asList().get(1);
      Value value = step.asList().get(2);
      if (step.asList().getFirst().equals(Value.keyword("append"))) {
        if (!list(snapshot, key).equals(list(latest, key))) {
          return Stream.empty();
        }
        own.computeIfAbsent(key, unused -> new ArrayList<>(list(latest, key))).add(value);
      } else if (transaction.isOk()) {
        List<Map<Value, List<Value>>> visible =
            own.containsKey(key)
                ? List.of(own)
                : level.isolation() == Isolation.READ_COMMITTED
                    ? execution.states()
                    : List.of(snapshot);
        if (visible.stream().noneMatch(state -> list(state, key).equals(value.asList()))) {
          return Stream.empty();
        }
      }
    }
    latest.forEach(own::putIfAbsent);
    Set<Operation> committed = new HashSet<>(execution.committed());
    committed.add(transaction);
    return Stream.of(
        new Execution(
            Stream.concat(execution.states().stream(), Stream.of(own)).toList(), open, committed));
  }

  private static List<Value> list(Map<Value, List<Value>> state, Value key) {
    return state.getOrDefault(key, List.of());
  }
}
