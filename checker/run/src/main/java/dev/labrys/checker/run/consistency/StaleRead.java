package dev.labrys.checker.run.consistency;

import dev.labrys.checker.Verdict;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.Timed;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/// A read that returned an old value after a newer one had been read or written.
///
/// @param newer the operation that proves that the old value had been replaced
record StaleRead(Operation read, Operation newer) {

  /// Finds a stale read in a counterexample.
  static Optional<StaleRead> find(Verdict.Counterexample counterexample) {
    List<Operation> operations =
        counterexample.minimal().stream()
            .map(Verdict.Contribution::operation)
            .filter(operation -> operation.isOk() && isReadOrWrite(operation))
            .toList();
    for (Operation read : operations) {
      for (Operation newer : operations) {
        if (isRead(read)
            && !value(newer).equals(value(read))
            && newer.returnPosition() < read.callPosition()
            && (value(read).isNil()
                || operations.stream()
                    .anyMatch(older ->
                        value(older).equals(value(read))
                            && older.returnPosition() < newer.callPosition()))) {
          return Optional.of(new StaleRead(read, newer));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isRead(Operation operation) {
    // A read with an argument, such as an offset, does not return the latest value.
    return operation.function().equals("read") && operation.input().isNil();
  }

  private static boolean isReadOrWrite(Operation operation) {
    return isRead(operation) || operation.function().equals("write");
  }

  private static Value value(Operation operation) {
    return isRead(operation) ? operation.output() : operation.input();
  }

  /// Describes this read in one sentence.
  ///
  /// @param nodeOf maps the index of an operation to the node that received it, or to an empty
  ///   string
  String describe(IntFunction<String> nodeOf) {
    return "%s was read%s at %s, after %s had been %s"
        .formatted(
            value(read),
            viaNode(nodeOf.apply(read.index())),
            Timed.seconds(read.returnTime()),
            value(newer),
            isRead(newer) ? "seen" + viaNode(nodeOf.apply(newer.index())) : "written");
  }

  private static String viaNode(String node) {
    return node.isEmpty() ? "" : " through " + node;
  }
}
