package dev.labrys.history.record;

import dev.labrys.history.PublicApi;
import java.util.OptionalLong;

/// The status that a node reports.
///
/// @param isLeader whether the node believes that it is the leader
/// @param term its term, or [#NO_TERM]
/// @param log its log indexes
/// @param hash the hash of all commands up to [Log#applied], if the node reports one
@PublicApi
public record NodeStatus(boolean isLeader, long term, Log log, OptionalLong hash) {
  /// The term of a node that reports only its role.
  public static final long NO_TERM = -1;

  /// An index or a term of the log that the node does not report.
  private static final long UNKNOWN = -1;

  public NodeStatus(boolean isLeader, long term, Log log) {
    this(isLeader, term, log, OptionalLong.empty());
  }

  /// Creates the status of a node that reports only its commit index.
  ///
  /// @param committed the commit index; -1 if unknown
  public NodeStatus(boolean isLeader, long term, long committed) {
    this(isLeader, term, new Log(committed, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN));
  }

  /// Returns whether the node reports its term.
  public boolean hasTerm() {
    return term != NO_TERM;
  }

  /// The log indexes of a node; -1 if unknown.
  ///
  /// @param committed the commit index
  /// @param last the index of the last entry
  /// @param snapshot the last index included in a snapshot
  /// @param applied the last index applied to the state machine
  /// @param lastTerm the term of the last entry
  public record Log(long committed, long last, long snapshot, long applied, long lastTerm) {

    /// Returns the applied index or, if that is unknown, the commit index.
    public long progress() {
      return applied >= 0 ? applied : committed;
    }

    /// Returns whether the end of the log and the commit index are known.
    public boolean isKnown() {
      return last >= 0 && committed >= 0;
    }
  }
}
