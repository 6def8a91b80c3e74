package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import java.util.random.RandomGenerator;

/// See [Generator#atMost].
record ConcurrencyLimit(int busy, Generator source) implements Generator {
  @Override
  public Choice next(Context context, RandomGenerator random) {
    if (context.busy() >= busy) {
      return new Wait(NO_TIME, this);
    }
    return source.next(context, random).wrap(rest -> new ConcurrencyLimit(busy, rest));
  }

  @Override
  public Generator finalReads() {
    return source.finalReads();
  }

  @Override
  public Generator completed(int client, Action action, Outcome outcome) {
    return new ConcurrencyLimit(busy, source.completed(client, action, outcome));
  }
}
