package dev.labrys.checker.run.raft;

/// The index and term of a log entry.
record Position(long index, long term) {
  static final Position ZERO = new Position(0, 0);

  /// Returns whether a log that ends here is less up to date than one that ends at `other`.
  boolean isBehind(Position other) {
    return term != other.term ? term < other.term : index < other.index;
  }

  /// Returns the more up to date of this position and `other`.
  Position max(Position other) {
    return isBehind(other) ? other : this;
  }

  @Override
  public String toString() {
    return "%d (term %d)".formatted(index, term);
  }
}
