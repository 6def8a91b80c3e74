package dev.labrys.sdk.node;

/// What a message means in terms of the Raft paper. The simulator never parses message payloads.
///
/// @param term for a vote message, the term of the election; otherwise the sender's term
/// @param index see [Kind]; otherwise 0. In a request, it is negative if it is not known
/// @param logTerm the term of the entry at `index` in a request; otherwise 0
/// @param isOk whether a response grants the vote or accepts the entries; false for requests
public record Summary(Kind kind, long term, long index, long logTerm, boolean isOk) {
  /// The summary of a message that the adapter does not describe.
  public static final Summary NONE = new Summary(Kind.OTHER, 0, 0, 0, false);

  /// Returns whether the message is of one of the four kinds that expect a response.
  public boolean isRequest() {
    return kind == Kind.PREVOTE_REQUEST
        || kind == Kind.VOTE_REQUEST
        || kind == Kind.APPEND_REQUEST
        || kind == Kind.SNAPSHOT_REQUEST;
  }

  /// Returns whether this is a response to a message of the same kind as `request`.
  public boolean answers(Summary request) {
    return switch (kind) {
      case PREVOTE_RESPONSE -> request.kind == Kind.PREVOTE_REQUEST;
      case VOTE_RESPONSE -> request.kind == Kind.VOTE_REQUEST;
      case APPEND_RESPONSE -> request.kind == Kind.APPEND_REQUEST;
      case SNAPSHOT_RESPONSE -> request.kind == Kind.SNAPSHOT_REQUEST;
      default -> false;
    };
  }

  /// The type of a message.
  public enum Kind {
    /// `index` is the candidate's last entry.
    PREVOTE_REQUEST,
    PREVOTE_RESPONSE,
    /// `index` is the candidate's last entry.
    VOTE_REQUEST,
    VOTE_RESPONSE,
    /// Entries or a heartbeat from the leader. `index` is the entry that precedes the new ones.
    APPEND_REQUEST,
    /// If accepted, `index` is the last entry that the sender has stored and knows to match the
    /// leader's log; 0 if the response makes no such claim.
    APPEND_RESPONSE,
    /// `index` is the last entry that the snapshot covers.
    SNAPSHOT_REQUEST,
    SNAPSHOT_RESPONSE,
    TIMEOUT_NOW,
    /// Any other message. No invariant applies to it.
    OTHER
  }
}
