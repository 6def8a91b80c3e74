package dev.labrys.history.record;

import dev.labrys.history.Interval;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;

/// An operation that has ended, with the nodes that it was sent to.
///
/// @param assignedNode the node to which its client is tied; empty if the client seeks the leader
/// @param lastNode the node that served it, or at which it last failed; empty if that is unknown
/// @param error the message for an outcome other than `ok`
public record Request(
    String model,
    String function,
    Value key,
    Value input,
    Access access,
    Outcome outcome,
    Interval interval,
    String assignedNode,
    String lastNode,
    FailureReason reason,
    String error) {
  public boolean isOk() {
    return outcome instanceof Outcome.Ok;
  }

  /// Returns this request as it would have ended if its client had given up at `nanos`.
  public Request pendingAt(long nanos) {
    return new Request(
        model,
        function,
        key,
        input,
        access,
        Outcome.unknown(),
        new Interval(interval.fromNanos(), nanos),
        assignedNode,
        lastNode,
        FailureReason.UNSPECIFIED,
        "");
  }

  public boolean isWrite() {
    return access == Access.WRITE;
  }

  /// Returns whether this request certainly changed the state.
  public boolean hasChangedState() {
    return isWrite()
        && outcome instanceof Outcome.Ok(Value output)
        && OperationEffects.isChange(function, output);
  }
}
