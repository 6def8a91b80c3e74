package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;

/// The state machine for workloads: named registers, lists, counters, sets, queues and locks.
///
/// It takes steps encoded by [StoreOperation#toBytes] and returns results for
/// [StoreOperationResult#of]. A [Query] may also be sent as a command, which orders it among the
/// commands.
public final class Store implements StateMachine {
  private static final int VERSION = 1;

  private Registers registers = new Registers();
  private Counters counters = new Counters();
  private Locks locks = new Locks();
  private NamedCollections<List<Datum>> lists = new NamedCollections<>(ArrayList::new);
  private NamedCollections<LinkedHashSet<Datum>> sets = new NamedCollections<>(LinkedHashSet::new);
  private NamedCollections<ArrayDeque<Datum>> queues = new NamedCollections<>(ArrayDeque::new);

  @Override
  public Bytes apply(long index, Bytes command) {
    return respond(command, this::perform);
  }

  @Override
  public Bytes query(Bytes query) {
    return respond(
        query,
        step ->
            step instanceof Query read
                ? evaluate(read)
                : new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_QUERY));
  }

  private static Bytes respond(Bytes step, Function<StoreOperation, StoreOperationResult> action) {
    try {
      return action.apply(StoreOperation.of(step)).toBytes();
    } catch (WireFormatException e) {
      return new StoreOperationResult.Refused(StoreOperationResult.Reason.MALFORMED).toBytes();
    }
  }

  /// Executes a step directly.
  public StoreOperationResult perform(StoreOperation step) {
    return switch (step) {
      case Command command -> execute(command);
      case Query query -> evaluate(query);
    };
  }

  private StoreOperationResult execute(Command command) {
    return switch (command) {
      case Command.Put(String register, Datum value) -> registers.put(register, value);
      case Command.Append(String register, Datum.Text suffix) -> registers.append(register, suffix);
      case Command.Delete(String register) -> registers.put(register, Datum.nothing());
      case Command.CompareAndSet cas ->
          registers.compareAndSet(cas.register(), cas.expected(), cas.replacement());
      case Command.AppendItem(String list, Datum item) -> appendItem(list, item);
      case Command.Add(String counter, long delta) -> counters.add(counter, delta);
      case Command.Insert(String set, Datum element) ->
          new StoreOperationResult.Bool(sets.add(set, element));
      case Command.Enqueue(String queue, Datum element) -> enqueue(queue, element);
      case Command.Dequeue(String queue) -> dequeue(queue);
      case Command.Acquire(String lock, String owner) -> locks.acquire(lock, owner);
      case Command.Release(String lock, String owner) -> locks.release(lock, owner);
      case Command.All(List<StoreOperation> steps) ->
          new StoreOperationResult.Batch(steps.stream().map(this::perform).toList());
    };
  }

  private StoreOperationResult appendItem(String list, Datum item) {
    int index = lists.named(list).size();
    lists.add(list, item);
    return new StoreOperationResult.Found(Datum.of(index));
  }

  private StoreOperationResult enqueue(String queue, Datum element) {
    queues.add(queue, element);
    return new StoreOperationResult.Done();
  }

  private StoreOperationResult dequeue(String queue) {
    Datum dequeued = queues.named(queue).pollFirst();
    queues.removed(queue);
    return new StoreOperationResult.Found(dequeued == null ? Datum.nothing() : dequeued);
  }

  private StoreOperationResult evaluate(Query query) {
    return switch (query) {
      case Query.Get(String register) -> new StoreOperationResult.Found(registers.value(register));
      case Query.ReadList(String list) -> new StoreOperationResult.Items(lists.named(list));
      case Query.ItemAt(String list, long index) -> itemAt(lists.named(list), index);
      case Query.ReadCounter(String counter) ->
          new StoreOperationResult.Found(Datum.of(counters.total(counter)));
      case Query.Elements(String set) ->
          new StoreOperationResult.Items(List.copyOf(sets.named(set)));
      case Query.All(List<Query> queries) ->
          new StoreOperationResult.Batch(queries.stream().map(this::evaluate).toList());
    };
  }

  private static StoreOperationResult itemAt(List<Datum> items, long index) {
    boolean isInRange = index >= 0 && index < items.size();
    return new StoreOperationResult.Found(isInRange ? items.get((int) index) : Datum.nothing());
  }

  @Override
  public Bytes snapshot() {
    WireWriter writer = new WireWriter(1024).octet(VERSION);
    registers.write(writer);
    counters.write(writer);
    locks.write(writer);
    lists.write(writer);
    sets.write(writer);
    queues.write(writer);
    return writer.toBytes();
  }

  @Override
  public void restore(Bytes state) {
    Store restored = new Store();
    if (state.length() > 0) {
      try {
        restored.read(new WireReader(state));
      } catch (WireFormatException e) {
        throw new IllegalArgumentException("malformed store snapshot", e);
      }
    }
    registers = restored.registers;
    counters = restored.counters;
    locks = restored.locks;
    lists = restored.lists;
    sets = restored.sets;
    queues = restored.queues;
  }

  private void read(WireReader reader) throws WireFormatException {
    if (reader.octet() != VERSION) {
      throw reader.malformedAt(0, "expected snapshot format version " + VERSION);
    }
    registers.read(reader);
    counters.read(reader);
    locks.read(reader);
    lists.read(reader);
    sets.read(reader);
    queues.read(reader);
    reader.end();
  }
}
