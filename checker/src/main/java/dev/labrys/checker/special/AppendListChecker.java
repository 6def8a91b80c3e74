package dev.labrys.checker.special;

import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.isolation.ListIsolationChecker;
import dev.labrys.checker.model.Shape;
import org.jspecify.annotations.Nullable;

/// Checks linearizability of append-only lists with unique elements; see [ListIsolationChecker].
record AppendListChecker(Shape.AppendOnlyLists shape) implements SpecializedAlgorithm {
  @Override
  public String name() {
    return "list prefixes";
  }

  @Override
  public @Nullable SearchAnswer decide(Partition partition, SearchLimits limits) {
    return ListIsolationChecker.linearize(partition, shape, limits);
  }
}
