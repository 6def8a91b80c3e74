package dev.labrys.workload;

import dev.labrys.cluster.Action;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/// An infinite generator that applies `factory` to consecutive numbers.
record Counting(LongFunction<Action> factory, long number) implements Generator {
  @Override
  public Choice next(Context context, RandomGenerator random) {
    return new Act(factory.apply(number), new Counting(factory, number + 1));
  }
}
