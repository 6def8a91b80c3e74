package dev.labrys.checker.special;

/// A sequence of layers, for objects whose reads reveal how many changes precede them: the changes
/// that lead to a layer, then the reads that saw it, then the changes that lead to the next, and so
/// on.
final class ChangeReadLayers {
  private final PrecedenceGraph precedence;
  private final int base;
  private int highest;

  /// Returns the number of extra vertices of the graph that `layers` layers need.
  static int extraVertices(int layers) {
    return 2 * layers + 1;
  }

  /// @param base the first of the extra nodes
  ChangeReadLayers(PrecedenceGraph precedence, int base) {
    this.precedence = precedence;
    this.base = base;
    precedence.addEdge(before(0), after(0));
  }

  private int before(int layer) {
    return base + 2 * layer;
  }

  private int after(int layer) {
    return base + 2 * layer + 1;
  }

  /// Begins the next layer.
  void nextLayer() {
    precedence.addEdge(after(highest), before(highest + 1));
    highest++;
    precedence.addEdge(before(highest), after(highest));
  }

  /// Adds a change that leads to the current layer.
  void addChange(int change) {
    precedence.addEdge(before(highest), change);
    precedence.addEdge(change, after(highest));
  }

  /// Adds a read that saw the current layer.
  void addRead(int read) {
    precedence.addEdge(after(highest), read);
    precedence.addEdge(read, before(highest + 1));
  }

  /// Adds a change that comes after all reads. Call this after the last layer has started.
  void addTrailingChange(int change) {
    precedence.addEdge(before(highest + 1), change);
  }
}
