package dev.labrys.checker.run.consistency;

import dev.labrys.history.Operation;
import dev.labrys.history.record.Timed;

/// An acknowledged write of which the audit found neither the value nor a later one.
///
/// @param read the last read that lacks it
/// @param replica the node that lacks it; empty if every final read does
public record LostWrite(Operation write, Operation read, String replica) {

  /// Returns whether the loss of this write can explain why `culprit` contradicts the model.
  boolean explains(Operation culprit) {
    return culprit.key().equals(write.key()) && culprit.returnPosition() > write.returnPosition();
  }

  /// Describes this write in one sentence.
  ///
  /// @param node the node that received the write, or an empty string if unknown
  String describe(String node) {
    return "%s%s was acknowledged%s at %s, but %s reflects it (the last returned %s)"
        .formatted(
            write.function(),
            write.input().isNil() ? "" : " " + write.input().brief(),
            node.isEmpty() ? "" : " through " + node,
            Timed.seconds(write.returnTime()),
            replica.isEmpty()
                ? "no final read"
                : "no final read with %s as the leader".formatted(replica),
            read.output().brief());
  }
}
