package dev.labrys.checker.run.consistency;

import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.Timed;

/// An acknowledged write of which the audit found neither the value nor a later one.
///
/// @param lastRead the last read that lacks it
/// @param replica the node that lacks it; empty if every final read does
public record LostWrite(Access lost, Access lastRead, String replica) {

  /// A read or a write of one object: an operation, or a step of a transaction.
  public record Access(Operation operation, Value object, boolean isWrite, Value value) {

    boolean precedes(Access later) {
      return operation.isOk() && operation.returnPosition() < later.operation.callPosition();
    }
  }

  public Operation write() {
    return lost.operation();
  }

  Operation read() {
    return lastRead.operation();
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
    return "%s was acknowledged%s at %s, but %s reflects it (the last returned %s)"
        .formatted(
            subject(),
            node.isEmpty() ? "" : " through " + node,
            Timed.seconds(write().returnTime()),
            replica.isEmpty()
                ? "no final read"
                : "no final read with %s as the leader".formatted(replica),
            lastRead.value().brief());
  }

  private String subject() {
    if (write().function().equals("txn")) {
      return "a transaction's write of %s to key %s"
          .formatted(lost.value().brief(), lost.object().brief());
    }
    return write().function() + (lost.value().isNil() ? "" : " " + lost.value().brief());
  }
}
