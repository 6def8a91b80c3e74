package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// See [Generator#only].
record FilteredGenerator(Predicate<Action> predicate, Generator source) implements Generator {
  @Override
  public Choice next(Context context, RandomGenerator random) {
    Choice choice = source.next(context, random);
    while (choice instanceof Act(Action action, Generator rest) && !predicate.test(action)) {
      choice = rest.next(context, random);
    }
    return choice.wrap(rest -> new FilteredGenerator(predicate, rest));
  }

  @Override
  public Generator finalReads() {
    return source.finalReads();
  }

  @Override
  public Generator completed(int client, Action action, Outcome outcome) {
    return new FilteredGenerator(predicate, source.completed(client, action, outcome));
  }

  @Override
  public Optional<Act> retry(Action failed, Context context, RandomGenerator random) {
    return source
        .retry(failed, context, random)
        .map(act -> new Act(act.action(), new FilteredGenerator(predicate, act.rest())));
  }
}
