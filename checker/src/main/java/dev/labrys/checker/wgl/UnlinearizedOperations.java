package dev.labrys.checker.wgl;

/// The operations that a search has not linearized, in call order: a linked list from which
/// operations are removed, and to which they are restored in reverse order. The first few are those
/// open now.
final class UnlinearizedOperations {
  /// The successor of each operation. The successor of [#end] is the first operation.
  final int[] next;

  /// A sentinel before the first and after the last operation.
  final int end;

  private final int[] previous;

  UnlinearizedOperations(SearchSpace space) {
    end = space.size;
    next = new int[end + 1];
    previous = new int[end + 1];
    int last = end;
    for (int i = 0; i < end; i++) {
      if (space.isRequired(i)) {
        next[last] = i;
        previous[i] = last;
        last = i;
      }
    }
    next[last] = end;
    previous[end] = last;
  }

  void take(int operation) {
    next[previous[operation]] = next[operation];
    previous[next[operation]] = previous[operation];
  }

  /// Undoes [#take]; calls must be made in reverse order.
  void restore(int operation) {
    next[previous[operation]] = operation;
    previous[next[operation]] = operation;
  }

  long bytes() {
    return 8L * next.length;
  }
}
