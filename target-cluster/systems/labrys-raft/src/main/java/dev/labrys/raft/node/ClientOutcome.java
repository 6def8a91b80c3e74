package dev.labrys.raft.node;

import dev.labrys.keyvalue.store.StepResult;

/// The outcome of a request, as observed by a [NodeClient].
public sealed interface ClientOutcome {

  /// The request took effect, with the given result.
  record Answered(StepResult answer) implements ClientOutcome {}

  /// The request has not taken effect and never will.
  record Refused(String reason) implements ClientOutcome {}

  /// The request may have taken effect, may do so later, or never.
  record Unknown(String reason) implements ClientOutcome {}
}
