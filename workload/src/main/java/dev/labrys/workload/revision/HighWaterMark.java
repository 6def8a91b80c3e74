package dev.labrys.workload.revision;

import dev.labrys.history.Operation;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The highest revision of the operations that had completed at each point of a history.
final class HighWaterMark {
  private final NavigableMap<Integer, Operation> byReturnPosition = new TreeMap<>();
  private final ToLongFunction<Operation> revision;

  HighWaterMark(Stream<Operation> operations, ToLongFunction<Operation> revision) {
    this.revision = revision;
    long highest = Long.MIN_VALUE;
    for (Operation operation :
        operations.sorted(Comparator.comparingInt(Operation::returnPosition)).toList()) {
      if (revision.applyAsLong(operation) > highest) {
        highest = revision.applyAsLong(operation);
        byReturnPosition.put(operation.returnPosition(), operation);
      }
    }
  }

  /// Returns an operation with a revision of at least `min` that completed before `later` began.
  Optional<Operation> reached(long min, Operation later) {
    return Optional.ofNullable(byReturnPosition.lowerEntry(later.callPosition()))
        .map(Map.Entry::getValue)
        .filter(earlier -> revision.applyAsLong(earlier) >= min);
  }
}
