package dev.labrys.workload;

import java.util.random.RandomGenerator;

/// See [Generator#atMost].
record AtMost(int busy, Generator source) implements Generator {
  @Override
  public Choice next(Context context, RandomGenerator random) {
    if (context.busy() >= busy) {
      return new Wait(NO_TIME, this);
    }
    return source.next(context, random).wrap(rest -> new AtMost(busy, rest));
  }

  @Override
  public Generator finalReads() {
    return source.finalReads();
  }
}
