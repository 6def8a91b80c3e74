package dev.labrys.checker.run.consistency;

import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.record.OperationEffects;
import dev.labrys.record.Timed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// An acknowledged write that was never overwritten, but is missing from every final read of its
/// object. The final reads are performed after all faults are healed and the load has ended.
///
/// @param read the last of the final reads
record LostWrite(Operation write, Operation read) {
  /// Returns the first lost write of each object, in chronological order. The list is empty for
  /// models whose final reads do not return the whole state, such as queues.
  ///
  /// @param closingNanos the time at which the final reads began
  static List<LostWrite> findAll(String model, History history, long closingNanos) {
    List<LostWrite> lost = new ArrayList<>();
    for (List<Access> accesses : byObject(history).values()) {
      List<Access> writes = accesses.stream().filter(Access::isWrite).toList();
      List<Access> reads =
          accesses.stream()
              .filter(access -> !access.isWrite() && access.operation().isOk())
              .filter(access -> access.operation().callTime() >= closingNanos)
              .toList();
      if (!reads.isEmpty()) {
        first(model, writes, reads)
            .ifPresent(
                write -> lost.add(new LostWrite(write.operation(), reads.getLast().operation())));
      }
    }
    lost.sort(Comparator.comparingInt(loss -> loss.write().returnPosition()));
    return lost;
  }

  /// A read or a write of one object: an operation, or a step of a transaction.
  private record Access(Operation operation, boolean isWrite, Value value) {
    boolean precedes(Access later) {
      return operation.isOk() && operation.returnPosition() < later.operation.callPosition();
    }
  }

  private static Map<Value, List<Access>> byObject(History history) {
    Map<Value, List<Access>> objects = new LinkedHashMap<>();
    for (Operation operation : history.operations()) {
      if (!operation.mayHaveHappened()) {
        continue;
      }
      if (operation.function().equals("txn")) {
        OperationEffects.steps(operation.isOk() ? operation.output() : operation.input())
            .forEach(step ->
                objects
                    .computeIfAbsent(step.object(), _ -> new ArrayList<>())
                    .add(new Access(operation, !step.isRead(), step.value())));
      } else {
        boolean isWrite = OperationEffects.isWrite(operation);
        objects
            .computeIfAbsent(operation.key(), _ -> new ArrayList<>())
            .add(new Access(operation, isWrite, isWrite ? operation.input() : operation.output()));
      }
    }
    return objects;
  }

  private static Optional<Access> first(String model, List<Access> writes, List<Access> reads) {
    List<Access> acknowledged =
        writes.stream()
            .filter(write -> OperationEffects.changedState(write.operation()))
            .filter(write -> write.precedes(reads.getFirst()))
            .toList();
    return switch (model) {
      case "register", "cas-register", "kv" ->
          findWriteAfterFinalValue(acknowledged, writes, reads);
      case "set", "append", "kv-append", "list-append" -> findMissingElement(acknowledged, reads);
      case "counter" -> findLostIncrement(acknowledged, reads);
      default -> Optional.empty();
    };
  }

  /// Finds a write that was invoked after all writes that could have produced the final value had
  /// completed.
  private static Optional<Access> findWriteAfterFinalValue(
      List<Access> acknowledged, List<Access> writes, List<Access> reads) {
    List<Access> sources = new ArrayList<>();
    for (Value value : reads.stream().map(Access::value).distinct().toList()) {
      List<Access> candidates = writes.stream().filter(write -> mayProduce(write, value)).toList();
      if (candidates.isEmpty() && !value.isNil()) {
        // A value that was never written is corruption, not loss.
        return Optional.empty();
      }
      sources.addAll(candidates);
    }
    return acknowledged.stream()
        .filter(write -> sources.stream().allMatch(source -> source.precedes(write)))
        .findFirst();
  }

  /// Returns whether a register may hold `value` right after `write`.
  private static boolean mayProduce(Access write, Value value) {
    return switch (write.operation().function()) {
      case "cas" -> write.value() instanceof Value.Sequence pair && pair.item(1).equals(value);
      case "append" ->
          value instanceof Value.Text(String text)
              && write.value() instanceof Value.Text(String suffix)
              && text.endsWith(suffix);
      default -> write.value().equals(value);
    };
  }

  private static Optional<Access> findMissingElement(
      List<Access> acknowledged, List<Access> reads) {
    Set<Value> present = new HashSet<>();
    reads.forEach(read -> OperationEffects.items(read.value()).forEach(present::add));
    return acknowledged.stream().filter(write -> !present.contains(write.value())).findFirst();
  }

  /// Finds the first acknowledged increment at which the running sum exceeds the largest final
  /// read.
  private static Optional<Access> findLostIncrement(List<Access> acknowledged, List<Access> reads) {
    long remaining = reads.stream().mapToLong(read -> number(read.value(), 0)).max().orElse(0);
    for (Access addition : acknowledged) {
      remaining -= number(addition.value(), 1);
      if (remaining < 0) {
        return Optional.of(addition);
      }
    }
    return Optional.empty();
  }

  private static long number(Value value, long fallback) {
    return value instanceof Value.Int(long number) ? number : fallback;
  }

  /// Returns whether the loss of this write can explain why `culprit` contradicts the model.
  boolean explains(Operation culprit) {
    return culprit.key().equals(write.key()) && culprit.returnPosition() > write.returnPosition();
  }

  /// Describes this write in one sentence.
  ///
  /// @param node the node that received the write, or an empty string if unknown
  String describe(String node) {
    return "%s%s was acknowledged%s at %s, but no final read reflects it (the last returned %s)"
        .formatted(
            write.function(),
            write.input().isNil() ? "" : " " + write.input().brief(),
            node.isEmpty() ? "" : " through " + node,
            Timed.seconds(write.returnTime()),
            read.output().brief());
  }
}
