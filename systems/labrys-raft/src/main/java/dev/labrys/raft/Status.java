package dev.labrys.raft;

/// The externally visible state of a server.
///
/// @param leader the leader of its term, as far as the server knows
/// @param commitIndex the highest index that it knows to be committed
/// @param lastApplied the highest index that it has applied to its state machine
/// @param last the position of its last entry
/// @param configuration the latest configuration in its log
public record Status(
    ServerId id,
    RoleName role,
    long term,
    ServerId votedFor,
    ServerId leader,
    long commitIndex,
    long lastApplied,
    LogPosition last,
    Configuration configuration) {

  /// The name of a server's role.
  public enum RoleName {
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
  }
}
