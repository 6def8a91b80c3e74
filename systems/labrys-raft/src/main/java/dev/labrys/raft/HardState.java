package dev.labrys.raft;

/// The state that a server persists in addition to its log (Figure 2): the latest term it has seen,
/// and its vote in that term.
public record HardState(long term, ServerId votedFor) {

  /// The state of a server that has never run.
  public static final HardState INITIAL = new HardState(0, ServerId.NONE);
}
