package dev.labrys.raft;

/// A response that comes from Raft itself rather than from the state machine.
public sealed interface Response {

  /// The request succeeded.
  record Done() implements Response {}

  /// The request was rejected, or its outcome is unknown.
  ///
  /// @param leader the server to try instead, if known
  record Rejected(RejectReason refusal, ServerId leader) implements Response {}

  /// The reason for a rejection.
  enum RejectReason {
    NOT_LEADER("this server is not the leader"),
    BUSY("too many pending requests"),
    TRANSFERRING("a leadership transfer is in progress"),
    NOT_READY("the leader does not know the commit index yet"),
    CHANGE_IN_PROGRESS("a membership change is already in progress"),
    IMPOSSIBLE("invalid configuration or transfer target"),
    TRANSFER_FAILED("the leadership transfer timed out"),
    /// Unlike with the other reasons, the request may still take effect.
    LEADERSHIP_LOST("this server lost leadership before the request completed");

    private final String meaning;

    RejectReason(String meaning) {
      this.meaning = meaning;
    }

    /// Returns the description of this reason.
    public String meaning() {
      return meaning;
    }

    /// Returns whether a command rejected for this reason is guaranteed never to take effect.
    public boolean isDefinite() {
      return this != LEADERSHIP_LOST;
    }
  }
}
