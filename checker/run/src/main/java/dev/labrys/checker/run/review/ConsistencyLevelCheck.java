package dev.labrys.checker.run.review;

import dev.labrys.checker.isolation.Level;

/// See [Check#atLevel].
public record ConsistencyLevelCheck(Level level) implements Check {
  @Override
  public void examine(Review review) {
    review.requireLevel(level);
  }
}
