package dev.labrys.checker.special;

import dev.labrys.checker.internal.Answer;
import dev.labrys.checker.internal.Limits;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.isolation.ListLevels;
import dev.labrys.checker.model.Shape;
import org.jspecify.annotations.Nullable;

/// Checks linearizability of append-only lists with unique elements; see [ListLevels].
record ListPrefixes(Shape.AppendOnlyLists shape) implements Procedure {
  @Override
  public String name() {
    return "list prefixes";
  }

  @Override
  public @Nullable Answer decide(Partition partition, Limits limits) {
    return ListLevels.linearize(partition, shape, limits);
  }
}
