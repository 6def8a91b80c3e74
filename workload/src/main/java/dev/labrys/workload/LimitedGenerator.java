package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import java.util.random.RandomGenerator;

/// See [Generator#limit].
record LimitedGenerator(long actions, Generator source) implements Generator {
  @Override
  public Choice next(Context context, RandomGenerator random) {
    if (actions == 0) {
      return new Done();
    }
    Choice choice = source.next(context, random);
    long remaining = choice instanceof Act ? actions - 1 : actions;
    return choice.wrap(rest -> new LimitedGenerator(remaining, rest));
  }

  @Override
  public Generator finalReads() {
    return source.finalReads();
  }

  @Override
  public Generator completed(int client, Action action, Outcome outcome) {
    return new LimitedGenerator(actions, source.completed(client, action, outcome));
  }
}
