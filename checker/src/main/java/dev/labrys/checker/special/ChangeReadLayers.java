package dev.labrys.checker.special;

/// A sequence of levels, for objects whose reads reveal how many changes precede them: the changes
/// that lead to a level, then the reads that saw it, then the changes that lead to the next, and so
/// on.
final class ChangeReadLayers {
  private final PrecedenceGraph precedence;
  private final int base;
  private int highest;

  /// Returns the number of extra nodes that `levels` levels need.
  static int nodes(int levels) {
    return 2 * levels + 1;
  }

  /// @param base the first of the extra nodes
  ChangeReadLayers(PrecedenceGraph precedence, int base) {
    this.precedence = precedence;
    this.base = base;
    precedence.addEdge(before(0), after(0));
  }

  private int before(int level) {
    return base + 2 * level;
  }

  private int after(int level) {
    return base + 2 * level + 1;
  }

  /// Begins the next level.
  void nextLevel() {
    precedence.addEdge(after(highest), before(highest + 1));
    highest++;
    precedence.addEdge(before(highest), after(highest));
  }

  /// Adds a change that leads to the current level.
  void addChange(int change) {
    precedence.addEdge(before(highest), change);
    precedence.addEdge(change, after(highest));
  }

  /// Adds a read that saw the current level.
  void addRead(int read) {
    precedence.addEdge(after(highest), read);
    precedence.addEdge(read, before(highest + 1));
  }

  /// Adds a change that comes after all reads. Call this after the last level has started.
  void addTrailingChange(int change) {
    precedence.addEdge(before(highest + 1), change);
  }
}
