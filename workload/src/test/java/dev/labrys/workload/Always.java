package dev.labrys.workload;

import dev.labrys.cluster.Action;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// An infinite generator of the random actions that `factory` creates.
record Always(Function<RandomGenerator, Action> factory) implements Generator {
  @Override
  public Choice next(Context context, RandomGenerator random) {
    return new Act(factory.apply(random), this);
  }
}
