package dev.labrys.checker.special;

import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Shape;
import org.jspecify.annotations.Nullable;

/// A specialized algorithm that checks histories of one [Shape] exactly, without a general search.
public interface SpecializedAlgorithm {
  /// Returns the name used in reports.
  String name();

  /// Checks `partition`. Returns null if the procedure does not apply, or if `limits` are reached.
  @Nullable SearchAnswer decide(Partition partition, SearchLimits limits);

  /// Returns the procedure for a shape, if there is one.
  static @Nullable SpecializedAlgorithm of(Shape shape, Model<?> model) {
    return switch (shape) {
      case Shape.Opaque opaque -> null;
      case Shape.Cell cell -> new UniqueValueRegisterChecker(cell);
      case Shape.Sequence sequence -> new UniqueValueQueueChecker(sequence);
      case Shape.Registers registers -> new GrowOnlySetChecker(registers);
      case Shape.Sum sums -> new MonotonicCounterChecker(sums, model);
      case Shape.AppendOnlyLists lists -> new AppendListChecker(lists);
    };
  }
}
