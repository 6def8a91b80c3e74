package dev.labrys.history.record.node;

/// Thrown if a simulated node exceeds a [Limit] in a way that repeats with the seed. It ends a
/// simulation.
public final class LimitException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Limit limit;
  private final int node;

  /// @param node the node that was handling an input
  public LimitException(Limit limit, int node, String evidence) {
    super(evidence);
    this.limit = limit;
    this.node = node;
  }

  public Limit limit() {
    return limit;
  }

  public int node() {
    return node;
  }
}
