package dev.labrys.raft;

/// A log entry.
public record Entry(long index, long term, Content content) {
  public Entry {
    if (index < 1 || term < 1) {
      throw new IllegalArgumentException(
          "index %d and term %d must be positive".formatted(index, term));
    }
  }

  public LogPosition position() {
    return new LogPosition(index, term);
  }
}
