package dev.labrys.cluster;

import dev.labrys.history.Outcome;

/// The reply of a client to an action.
///
/// @param outcome the known effect of the action
/// @param remark the reason in a few words if the outcome is not `Ok`; else empty
/// @param isMalformed whether the node or its gateway violated the client protocol. A run with such
///   a reply has no verdict.
/// @param node the node that answered, if the client may have been redirected; else empty
public record Reply(Outcome outcome, String remark, boolean isMalformed, String node) {
  /// Creates a reply that follows the protocol.
  public Reply(Outcome outcome, String remark) {
    this(outcome, remark, false, "");
  }

  /// Returns the reply for a successful action.
  public static Reply of(Outcome.Ok ok) {
    return new Reply(ok, "");
  }

  /// Returns the reply for an action that definitely did not and will not take effect.
  public static Reply failed(String reason) {
    return new Reply(Outcome.failed(), reason);
  }

  /// Returns the reply for an action that may or may not take effect.
  public static Reply unknown(String reason) {
    return new Reply(Outcome.unknown(), reason);
  }

  /// Returns a copy of this reply that is marked as a protocol violation.
  public Reply asMalformed() {
    return new Reply(outcome, remark, true, node);
  }

  /// Returns a copy of this reply that names the node that answered.
  public Reply from(String answering) {
    return new Reply(outcome, remark, isMalformed, answering);
  }
}
