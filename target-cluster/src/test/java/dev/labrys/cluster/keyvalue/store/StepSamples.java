package dev.labrys.cluster.keyvalue.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Generates random steps over few names and values, so that they conflict.
final class StepSamples {
  private static final List<String> NAMES = List.of("x", "y", "ž");

  private final RandomGenerator random;

  StepSamples(RandomGenerator random) {
    this.random = random;
  }

  StoreOperation step() {
    return switch (random.nextInt(12)) {
      case 0 -> new Command.All(several(this::simpleStep));
      case 1 -> new Query.All(several(this::simpleQuery));
      default -> simpleStep();
    };
  }

  private <T> List<T> several(Supplier<T> one) {
    List<T> several = new ArrayList<>();
    for (int i = random.nextInt(5); i > 0; i--) {
      several.add(one.get());
    }
    return several;
  }

  private StoreOperation simpleStep() {
    return switch (random.nextInt(20)) {
      case 0, 1 -> new Command.Put(name(), datum());
      case 2, 3 -> new Command.Append(name(), text());
      case 4 -> new Command.Delete(name());
      case 5 -> new Command.CompareAndSet(name(), datum(), datum());
      case 6 -> new Command.AppendItem(name(), datum());
      case 7 -> new Command.Add(name(), random.nextInt(-3, 6));
      case 8, 9 -> new Command.Insert(name(), datum());
      case 10, 11 -> new Command.Enqueue(name(), datum());
      case 12 -> new Command.Dequeue(name());
      case 13 -> new Command.Acquire(name(), name());
      case 14 -> new Command.Release(name(), name());
      default -> simpleQuery();
    };
  }

  private Query simpleQuery() {
    return switch (random.nextInt(5)) {
      case 0 -> new Query.Get(name());
      case 1 -> new Query.ReadList(name());
      case 2 -> new Query.ItemAt(name(), random.nextInt(-1, 20));
      case 3 -> new Query.ReadCounter(name());
      default -> new Query.Elements(name());
    };
  }

  StoreOperationResult answer() {
    return switch (random.nextInt(8)) {
      case 0 -> new StoreOperationResult.Batch(several(this::simpleAnswer));
      default -> simpleAnswer();
    };
  }

  private StoreOperationResult simpleAnswer() {
    return switch (random.nextInt(5)) {
      case 0 -> new StoreOperationResult.Done();
      case 1 -> new StoreOperationResult.Found(datum());
      case 2 -> new StoreOperationResult.Bool(random.nextBoolean());
      case 3 -> new StoreOperationResult.Items(several(this::datum));
      default ->
          new StoreOperationResult.Refused(pick(List.of(StoreOperationResult.Reason.values())));
    };
  }

  private Datum datum() {
    return switch (random.nextInt(12)) {
      case 0 -> Datum.nothing();
      case 1 -> Datum.of(random.nextLong());
      case 2, 3, 4, 5 -> text();
      default -> Datum.of(random.nextInt(-1, 3));
    };
  }

  private Datum.Text text() {
    return Datum.of(pick(List.of("", "a", "b", "1", "žluť")));
  }

  private String name() {
    return pick(NAMES);
  }

  private <T> T pick(List<T> from) {
    return from.get(random.nextInt(from.size()));
  }
}
