package dev.labrys.harness.engine.spec;

/// How many of some independent runs have failed.
public record FailureRate(int failed, int runs) {
  public static final FailureRate NONE = new FailureRate(0, 0);

  public FailureRate {
    if (failed < 0 || failed > runs) {
      throw new IllegalArgumentException("%d of %d runs can't fail".formatted(failed, runs));
    }
  }

  /// Returns the probability that at least one of `count` further runs fails.
  ///
  /// The true rate is taken to follow Beta(failed, passed + 1), the distribution behind the lower
  /// Clopper-Pearson bound, so a few lucky failures promise little.
  public double detection(int count) {
    double miss = 1;
    for (int i = 1; i <= count; i++) {
      miss *= 1 - failed / ((double) runs + i);
    }
    return 1 - miss;
  }

  /// Says how likely `count` runs are to catch the bug.
  public String describe(int count) {
    if (failed == 0) {
      return "none of %,d new seeds showed the bug, so any change of the code may hide it from this test"
          .formatted(runs);
    }
    return "%,d of %,d new seeds showed the bug; allowing for sampling error, %,d catch it with a probability of %.1f%%"
        .formatted(failed, runs, count, Math.min(999, Math.floor(1_000 * detection(count))) / 10);
  }
}
