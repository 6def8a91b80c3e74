package dev.labrys.raft;

/// Identifies a pending request on one server. IDs are assigned by that server's shell, starting at
/// 1.
///
/// An ID is meaningless on other servers and after a restart.
public record RequestId(long number) {

  /// The ID used when no client is waiting for a response.
  public static final RequestId NONE = new RequestId(0);

  public RequestId {
    if (number < 0) {
      throw new IllegalArgumentException("request ID must not be negative: " + number);
    }
  }

  @Override
  public String toString() {
    return "#" + number;
  }
}
