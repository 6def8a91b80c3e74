package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Transactions that read and append to up to three lists. The key of an action identifies a group
/// of lists. No action spans two groups, so each group can be checked separately.
record ListAppend() implements KeyedScript {
  private static final int LISTS = 3;
  private static final int MAX_STEPS = 3;

  @Override
  public Action next(KeyContext context, RandomGenerator random) {
    int steps = random.nextInt(1, MAX_STEPS + 1);
    List<Value> parts = new ArrayList<>(steps);
    for (int step = 0; step < steps; step++) {
      Value list = list(context.key(), random.nextInt(LISTS));
      // Unique across all steps of all transactions.
      Value value = Value.of(context.uniqueValue() * MAX_STEPS + step);
      parts.add(
          random.nextBoolean() ? read(list) : Value.sequence(Value.keyword("append"), list, value));
    }
    return transaction(context.key(), parts);
  }

  @Override
  public List<Action> finalReads(long group) {
    List<Value> reads =
        IntStream.range(0, LISTS).mapToObj(number -> read(list(group, number))).toList();
    return List.of(transaction(group, reads));
  }

  private static Action transaction(long group, List<Value> parts) {
    return new Action("list-append", "txn", Value.of(group), new Value.Sequence(parts));
  }

  private static Value read(Value list) {
    return Value.sequence(Value.keyword("r"), list, Value.nil());
  }

  private static Value list(long group, int number) {
    return Value.of(group * LISTS + number);
  }
}
