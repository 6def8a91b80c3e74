package dev.labrys.checker.run.consistency;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.Timed;
import java.util.Map;

/// An acknowledged write of which the audit found neither the value nor a later one.
///
/// @param read a read that lacks it
/// @param replica the node that lacks it; empty if every final read does
public record LostWrite(Access lost, Access read, String replica) {

  /// A read or a write of one object: an operation, or a step of a transaction.
  public record Access(Operation operation, Value object, boolean isWrite, Value value) {

    boolean precedes(Access later) {
      return operation.isOk() && operation.returnPosition() < later.operation.callPosition();
    }
  }

  public Operation write() {
    return lost.operation();
  }

  /// Returns whether the loss of this write can explain why `culprit` contradicts the model.
  boolean explains(Operation culprit) {
    return culprit.key().equals(write().key())
        && culprit.returnPosition() > write().returnPosition();
  }

  /// Describes this write in one sentence.
  ///
  /// @param node the node that received the write, or an empty string if unknown
  String describe(String node) {
    return "%s was acknowledged%s at %s, but a read at %s does not reflect it, and neither does any final read%s"
        .formatted(
            subject(),
            node.isEmpty() ? "" : " through " + node,
            Timed.seconds(write().returnTime()),
            Timed.seconds(read.operation().returnTime()),
            replica.isEmpty() ? "" : " with %s as the leader".formatted(replica));
  }

  /// Returns what the write and the read did to the object that matters.
  Map<Operation, String> clauses() {
    String written = lost.value().brief();
    String object =
        write().function().equals(OperationEffects.TRANSACTION)
            ? " key " + lost.object().brief()
            : "";
    String result =
        read.value() instanceof Value.Sequence || read.value() instanceof Value.SetOf
            ? "%s without %s"
                .formatted(
                    CheckResult.count(OperationEffects.items(read.value()).count(), "element"),
                    written)
            : read.value().brief();
    return Map.of(
        write(),
            object.isEmpty()
                ? "%s succeeds".formatted(written)
                : "writes %s to%s and commits".formatted(written, object),
        read.operation(),
            object.isEmpty() ? "returns " + result : "reads %s from%s".formatted(result, object));
  }

  private String subject() {
    if (write().function().equals(OperationEffects.TRANSACTION)) {
      return "a transaction's write of %s to key %s"
          .formatted(lost.value().brief(), lost.object().brief());
    }
    return write().function() + (lost.value().isNil() ? "" : " " + lost.value().brief());
  }
}
