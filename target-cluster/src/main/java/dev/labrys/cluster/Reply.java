package dev.labrys.cluster;

import dev.labrys.history.Outcome;
import dev.labrys.history.PublicApi;
import dev.labrys.history.record.FailureReason;

/// The reply of a client to an action.
///
/// @param outcome the known effect of the action
/// @param remark the reason in a few words if the outcome is not `Ok`; else empty
/// @param form a run with a reply that violates the client protocol is never valid
/// @param node the node that served the action, or at which it last failed; empty if that is
///   unknown
@PublicApi
public record Reply(Outcome outcome, String remark, Form form, String node, FailureReason reason) {
  /// Whether the node or its gateway followed the client protocol.
  public enum Form {
    VALID,
    /// The text is no reply to any request.
    UNREADABLE,
    /// The reply has a stored value that no client can have written.
    CORRUPT,
    /// The reply is surplus, or fits another request. Other replies may then have been matched to
    /// the wrong requests.
    MISMATCHED
  }

  /// Creates a reply that follows the protocol.
  public Reply(Outcome outcome, String remark) {
    this(outcome, remark, Form.VALID, "", FailureReason.UNSPECIFIED);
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
  public Reply asMalformed(Form violation) {
    return new Reply(outcome, remark, violation, node, reason);
  }

  /// Returns a copy of this reply that names the node that answered.
  public Reply from(String answering) {
    return new Reply(outcome, remark, form, answering, reason);
  }

  /// Returns a copy of this reply that says why the action has failed.
  public Reply because(FailureReason cause) {
    return new Reply(outcome, remark, form, node, cause);
  }
}
