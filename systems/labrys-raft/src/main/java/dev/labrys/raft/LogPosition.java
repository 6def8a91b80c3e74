package dev.labrys.raft;

/// A position in a log: the index and term of an entry.
///
/// Two logs that contain the same position are identical up to it (§5.3, Log Matching). Positions
/// are ordered by term, then by index, which is the "up-to-date" order of §5.4.1.
public record LogPosition(long index, long term) implements Comparable<LogPosition> {

  /// The position before the first entry.
  public static final LogPosition ZERO = new LogPosition(0, 0);

  public LogPosition {
    if (index < 0 || term < 0) {
      throw new IllegalArgumentException(
          "index %d and term %d must not be negative".formatted(index, term));
    }
  }

  @Override
  public int compareTo(LogPosition other) {
    int byTerm = Long.compare(term, other.term);
    return byTerm != 0 ? byTerm : Long.compare(index, other.index);
  }

  @Override
  public String toString() {
    return index + "/" + term;
  }
}
