package dev.labrys.workload.monotonic;

import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Check;
import dev.labrys.checker.run.review.Clue;
import dev.labrys.checker.run.review.Review;
import dev.labrys.cluster.Action;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.workload.Emulation;
import dev.labrys.workload.Generator;
import dev.labrys.workload.KeyPlan;
import dev.labrys.workload.KeyedScript;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.random.RandomGenerator;

/// Increments and reads numbers. An increment returns the new value, which may skip numbers, or
/// `false` if it has changed nothing. A read of a new key returns nil or 0.
public final class Monotonic implements Workload, KeyedScript {
  private static final Rule MONOTONIC =
      Rule.of(
              "non-monotonic value",
              "A value never goes back, and each increment exceeds all values that were returned"
                  + " before it.")
          .withHeadline("a value did not keep increasing");

  @Override
  public String name() {
    return "monotonic";
  }

  @Override
  public String summary() {
    return "increments and reads numbers, which must never go back";
  }

  @Override
  public Generator generator(WorkloadOptions options) {
    return Generator.keyed(options.applyTo(KeyPlan.of(1, 4, 1_000)), this);
  }

  @Override
  public Check check() {
    return review -> review.byKey().forEach(operations -> check(operations, review));
  }

  @Override
  public Action next(KeyContext context, RandomGenerator random) {
    Value key = Value.of(context.key());
    return random.nextBoolean()
        ? read("read", key, Value.nil())
        : write("increment", key, Value.nil());
  }

  @Override
  public List<Action> finalReads(long key) {
    return List.of(read("read", Value.of(key), Value.nil()));
  }

  @Override
  public Optional<Emulation> emulation() {
    return Optional.of((action, store) -> {
      Value last = store.get(action.key());
      if (!action.isWrite()) {
        return last;
      }
      Value next = Value.of(last.isNil() ? 1 : last.asLong() + 1);
      return store.compareAndSet(action.key(), last, next) ? next : Value.of(false);
    });
  }

  /// Compares each result with the highest one that was returned before its call.
  private static void check(List<Operation> operations, Review review) {
    Queue<Operation> pending =
        new PriorityQueue<>(Comparator.comparingInt(Operation::returnPosition));
    Operation highest = null;
    for (Operation operation : operations) {
      if (!operation.isOk() || operation.output().equals(Value.of(false))) {
        continue;
      }
      while (!pending.isEmpty() && pending.element().precedes(operation)) {
        Operation earlier = pending.remove();
        highest = highest == null || value(earlier) > value(highest) ? earlier : highest;
      }
      int step = operation.function().equals("increment") ? 1 : 0;
      if (highest != null && value(operation) < value(highest) + step) {
        review.report(
            MONOTONIC,
            new Clue(operation, "returned " + operation.output()),
            new Clue(highest, "had already returned " + highest.output()));
      }
      pending.add(operation);
    }
  }

  private static long value(Operation operation) {
    return operation.output().isNil() ? 0 : operation.output().asLong();
  }
}
