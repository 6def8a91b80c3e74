package dev.labrys.checker;

import dev.labrys.history.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// Two operations whose results must grow with time, but do not.
///
/// @param earlier the operation with the largest result among those that returned before `later`
///   was called
record Regression(Operation earlier, Operation later) {
  /// Returns the regression that returns first among successful operations.
  ///
  /// @param isStrict whether an equal result is a regression, too
  static Optional<Regression> find(
      List<Operation> operations, ToLongFunction<Operation> result, boolean isStrict) {
    // The operations that raised the maximum, by return position.
    TreeMap<Integer, Operation> maxima = new TreeMap<>();
    for (Operation later :
        operations.stream().sorted(Comparator.comparingInt(Operation::returnPosition)).toList()) {
      long value = result.applyAsLong(later);
      Map.Entry<Integer, Operation> earlier = maxima.lowerEntry(later.callPosition());
      if (earlier != null) {
        long max = result.applyAsLong(earlier.getValue());
        if (value < max || (isStrict && value == max)) {
          return Optional.of(new Regression(earlier.getValue(), later));
        }
      }
      if (maxima.isEmpty() || value > result.applyAsLong(maxima.lastEntry().getValue())) {
        maxima.put(later.returnPosition(), later);
      }
    }
    return Optional.empty();
  }
}
