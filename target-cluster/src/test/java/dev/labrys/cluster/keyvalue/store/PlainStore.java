package dev.labrys.cluster.keyvalue.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A naive reference implementation of the store, on JDK collections.
final class PlainStore {
  private final Map<String, Datum> registers = new HashMap<>();
  private final Map<String, List<Datum>> lists = new HashMap<>();
  private final Map<String, Long> counters = new HashMap<>();
  private final Map<String, List<Datum>> sets = new HashMap<>();
  private final Map<String, List<Datum>> queues = new HashMap<>();

  /// The holder of each lock, if any.
  private final Map<String, List<String>> holders = new HashMap<>();

  private final Map<String, Long> tokens = new HashMap<>();

  StoreOperationResult perform(StoreOperation step) {
    return switch (step) {
      case Command.Put(String name, Datum value) -> {
        registers.put(name, value);
        yield new StoreOperationResult.Done();
      }
      case Command.Append(String name, Datum.Text suffix) -> append(name, suffix.text());
      case Command.Delete(String name) -> {
        registers.remove(name);
        yield new StoreOperationResult.Done();
      }
      case Command.CompareAndSet(String name, Datum expected, Datum replacement) -> {
        boolean value = register(name).equals(expected);
        registers.put(name, value ? replacement : register(name));
        yield new StoreOperationResult.Bool(value);
      }
      case Command.AppendItem(String name, Datum item) -> {
        in(lists, name).add(item);
        yield number(in(lists, name).size() - 1);
      }
      case Command.Add(String name, long delta) -> number(counters.merge(name, delta, Long::sum));
      case Command.Insert(String name, Datum element) ->
          new StoreOperationResult.Bool(
              !in(sets, name).contains(element) && in(sets, name).add(element));
      case Command.Enqueue(String name, Datum element) -> {
        in(queues, name).add(element);
        yield new StoreOperationResult.Done();
      }
      case Command.Dequeue(String name) -> dequeue(in(queues, name));
      case Command.Acquire request -> acquire(request);
      case Command.Release(String name, String owner) ->
          new StoreOperationResult.Bool(in(holders, name).remove(owner));
      case Command.All(List<StoreOperation> steps) ->
          new StoreOperationResult.Batch(steps.stream().map(this::perform).toList());
      case Query query -> tell(query);
    };
  }

  private StoreOperationResult tell(Query query) {
    return switch (query) {
      case Query.Get(String name) -> new StoreOperationResult.Found(register(name));
      case Query.ReadList(String name) -> new StoreOperationResult.Items(in(lists, name));
      case Query.ItemAt(String name, long place) ->
          new StoreOperationResult.Found(
              in(lists, name).stream()
                  .skip(Math.max(0, place))
                  .findFirst()
                  .filter(_ -> place >= 0)
                  .orElse(Datum.nothing()));
      case Query.ReadCounter(String name) -> number(counters.getOrDefault(name, 0L));
      case Query.Elements(String name) -> new StoreOperationResult.Items(in(sets, name));
      case Query.All(List<Query> queries) ->
          new StoreOperationResult.Batch(queries.stream().map(this::tell).toList());
    };
  }

  private static <T> List<T> in(Map<String, List<T>> byName, String name) {
    return byName.computeIfAbsent(name, _ -> new ArrayList<>());
  }

  private static StoreOperationResult number(long number) {
    return new StoreOperationResult.Found(Datum.of(number));
  }

  private Datum register(String name) {
    return registers.getOrDefault(name, Datum.nothing());
  }

  private StoreOperationResult append(String name, String suffix) {
    switch (register(name)) {
      case Datum.Nothing _ -> registers.put(name, Datum.of(suffix));
      case Datum.Text text -> registers.put(name, Datum.of(text.text() + suffix));
      case Datum.Int _ -> {
        return new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_TEXT);
      }
    }
    return new StoreOperationResult.Done();
  }

  private static StoreOperationResult dequeue(List<Datum> queue) {
    if (queue.isEmpty()) {
      return new StoreOperationResult.Found(Datum.nothing());
    }
    return new StoreOperationResult.Found(queue.removeFirst());
  }

  private StoreOperationResult acquire(Command.Acquire request) {
    List<String> held = in(holders, request.lock());
    if (!held.isEmpty()) {
      return new StoreOperationResult.Found(Datum.nothing());
    }
    tokens.merge(request.lock(), 1L, Long::sum);
    held.add(request.owner());
    return number(tokens.getOrDefault(request.lock(), 0L));
  }
}
