package dev.labrys.workload.ids;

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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Asks for IDs, which may be any values, in any order. Each key is a generator of its own. One
/// that has no ID to give returns `false`.
public final class UniqueIds implements Workload, KeyedScript {
  private static final Rule UNIQUE =
      Rule.of("duplicate ID", "No two requests get the same ID.")
          .withHeadline("two requests got the same ID");

  @Override
  public String name() {
    return "unique-ids";
  }

  @Override
  public String summary() {
    return "requests IDs, none of which may be given out twice";
  }

  @Override
  public Generator generator(WorkloadOptions options) {
    return Generator.keyed(options.applyTo(KeyPlan.of(1, 4, Integer.MAX_VALUE)), this);
  }

  @Override
  public Check check() {
    return UniqueIds::check;
  }

  @Override
  public Action next(KeyContext context, RandomGenerator random) {
    return write("generate", Value.of(context.key()), Value.nil());
  }

  @Override
  public List<Action> finalReads(long key) {
    return List.of();
  }

  @Override
  public Optional<Emulation> emulation() {
    return Optional.of((action, store) -> {
      Value last = store.get(action.key());
      Value next = Value.of(last.isNil() ? 1 : last.asLong() + 1);
      return store.compareAndSet(action.key(), last, next) ? next : Value.of(false);
    });
  }

  private static void check(Review review) {
    Map<List<Value>, Operation> owners = new HashMap<>();
    for (Operation request : review.successes("generate")) {
      Value id = request.output();
      Operation owner =
          id.equals(Value.of(false))
              ? null
              : owners.putIfAbsent(List.of(request.key(), id), request);
      if (owner != null) {
        review.report(
            UNIQUE,
            new Clue(request, "got the ID " + id.brief()),
            new Clue(owner, "also got the ID " + id.brief()));
      }
    }
    review.summarize("all %,d IDs are unique".formatted(owners.size()));
  }
}
