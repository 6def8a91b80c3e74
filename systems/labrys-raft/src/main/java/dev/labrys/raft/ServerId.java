package dev.labrys.raft;

/// The ID of a server in its cluster.
///
/// IDs are comparable, so that servers are processed in a deterministic order.
public record ServerId(int number) implements Comparable<ServerId> {

  /// No server: the vote of a server that has not voted, or an unknown leader.
  public static final ServerId NONE = new ServerId(0);

  public ServerId {
    if (number < 0) {
      throw new IllegalArgumentException("server ID must not be negative: " + number);
    }
  }

  @Override
  public int compareTo(ServerId other) {
    return Integer.compare(number, other.number);
  }

  @Override
  public String toString() {
    return this.equals(NONE) ? "none" : "n" + number;
  }
}
