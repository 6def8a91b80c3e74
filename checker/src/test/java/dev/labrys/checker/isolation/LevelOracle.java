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
  /// The transactions are identified by their indexes.
  ///
  /// @param latest the contents of the lists
  /// @param earlier their earlier contents, if the level lets transactions read those
  /// @param open the state in which each open transaction began
  private record Execution(
      Map<Value, List<Value>> latest,
      Set<Map<Value, List<Value>>> earlier,
      Map<Integer, Map<Value, List<Value>>> open,
      Set<Integer> committed) {

    boolean hasCommitted(Operation transaction) {
      return committed.contains(transaction.index());
    }
  }

  boolean holds() {
    return completes(new Execution(Map.of(), Set.of(), Map.of(), Set.of()), new HashSet<>());
  }

  private boolean completes(Execution execution, Set<Execution> visited) {
    if (transactions.stream().filter(Operation::isOk).allMatch(execution::hasCommitted)) {
      return true;
    }
    return transactions.stream()
        .filter(each -> each.mayHaveHappened() && !execution.hasCommitted(each))
        .flatMap(each ->
            execution.open().containsKey(each.index())
                ? commit(execution, each)
                : begin(execution, each))
        .anyMatch(next -> visited.add(next) && completes(next, visited));
  }

  private Stream<Execution> begin(Execution execution, Operation transaction) {
    boolean mustWait =
        transactions.stream()
            .filter(other -> other.isOk() && other.precedes(transaction))
            .filter(other -> !execution.hasCommitted(other))
            .anyMatch(other ->
                level.order() == Level.Order.REAL_TIME
                    || (level.order() == Level.Order.SESSION
                        && other.process() == transaction.process()));
    if (mustWait || (level.isolation() != Isolation.SNAPSHOT && !execution.open().isEmpty())) {
      return Stream.empty();
    }
    Map<Integer, Map<Value, List<Value>>> open = new HashMap<>(execution.open());
    open.put(transaction.index(), execution.latest());
    return Stream.of(
        new Execution(execution.latest(), execution.earlier(), open, execution.committed()));
  }

  private Stream<Execution> commit(Execution execution, Operation transaction) {
    Map<Integer, Map<Value, List<Value>>> open = new HashMap<>(execution.open());
    Map<Value, List<Value>> snapshot = open.remove(transaction.index());
    Map<Value, List<Value>> latest = execution.latest();
    Set<Map<Value, List<Value>>> earlier = new HashSet<>(execution.earlier());
    if (level.isolation() == Isolation.READ_COMMITTED) {
      earlier.add(latest);
    }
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
        Stream<Map<Value, List<Value>>> visible =
            own.containsKey(key)
                ? Stream.of(own)
                : Stream.concat(Stream.of(snapshot), earlier.stream());
        if (visible.noneMatch(state -> list(state, key).equals(value.asList()))) {
          return Stream.empty();
        }
      }
    }
    latest.forEach(own::putIfAbsent);
    Set<Integer> committed = new HashSet<>(execution.committed());
    committed.add(transaction.index());
    return Stream.of(new Execution(own, earlier, open, committed));
  }

  private static List<Value> list(Map<Value, List<Value>> state, Value key) {
    return state.getOrDefault(key, List.of());
  }
}
