package dev.labrys.history.record.node;

/// Thrown if a simulated node exceeds a [RunawayLimit] in a way that repeats with the seed. It ends
/// a simulation.
public final class LimitException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final RunawayLimit limit;
  private final int node;

  /// @param node the node that was handling an input
  public LimitException(RunawayLimit limit, int node, String evidence) {
    super(evidence);
    this.limit = limit;
    this.node = node;
  }

  public RunawayLimit limit() {
    return limit;
  }

  public int node() {
    return node;
  }
}
