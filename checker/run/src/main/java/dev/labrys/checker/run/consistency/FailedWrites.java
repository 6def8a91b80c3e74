package dev.labrys.checker.run.consistency;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.Timed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The writes in a history that were reported as failed, and therefore must never be read.
///
/// @param operations the history that is searched for reads
/// @param writes the failed operations, keyed by the values that they tried to write
record FailedWrites(List<Operation> operations, Map<Value, Operation> writes) {

  /// The models in which each value is written at most once per run.
  private static final Set<String> MODELS =
      Set.of("register", "set", "append", "kv-append", "list-append");

  /// Returns the failed writes in the history of one model, or none if its values are not unique.
  static FailedWrites of(String model, History partition) {
    Map<Value, Operation> writes = new HashMap<>();
    if (MODELS.contains(model)) {
      for (Operation operation : partition.operations()) {
        if (operation.outcome() instanceof Outcome.Failed) {
          written(operation).forEach(value -> writes.put(value, operation));
        }
      }
    }
    return new FailedWrites(partition.operations(), writes);
  }

  /// Returns the first read that returned one of these values.
  ///
  /// @param reasons the error messages of failed operations, by operation index
  Optional<CheckResult> firstRead(String property, Map<Integer, String> reasons) {
    if (writes.isEmpty()) {
      return Optional.empty();
    }
    for (Operation read : operations) {
      for (Value value : read(read).toList()) {
        Operation write = writes.get(value);
        if (write != null) {
          String reason = reasons.getOrDefault(write.index(), "no reason given");
          return Optional.of(
              new CheckResult.Violated(
                  "refusals",
                  new Violation(
                      property,
                      Violation.Kind.ABORTED_READ,
                      List.of(),
                      read.returnTime(),
                      describe(value, read, write, reason)),
                  List.of(write, read)));
        }
      }
    }
    return Optional.empty();
  }

  private static String describe(Value value, Operation read, Operation write, String reason) {
    return "%s was read %s after the start, though its write had failed: %s %s%s, called at %s (%s)."
            .formatted(
                value,
                Timed.seconds(read.returnTime()),
                write.function(),
                write.input(),
                write.key().isNil() ? "" : " of key " + write.key(),
                Timed.seconds(write.callTime()),
                reason)
        + " Either the system applied a request that it had refused, or the reply should have been"
        + " 'unknown' instead of 'fail'";
  }

  private static Stream<Value> written(Operation operation) {
    return switch (operation.function()) {
      case "write", "add", "append" -> Stream.of(operation.input());
      case OperationEffects.TRANSACTION -> steps(operation.input(), false);
      default -> Stream.empty();
    };
  }

  private static Stream<Value> read(Operation operation) {
    return switch (operation.function()) {
      case "read" -> OperationEffects.items(operation.output());
      case OperationEffects.TRANSACTION ->
          steps(operation.output(), true).flatMap(OperationEffects::items);
      default -> Stream.empty();
    };
  }

  /// Returns the values that the steps of a transaction read, or those that they write.
  private static Stream<Value> steps(Value transaction, boolean areReads) {
    return OperationEffects.steps(transaction)
        .filter(step -> step.isRead() == areReads)
        .map(OperationEffects.MicroOperation::value);
  }
}
