package dev.labrys.checker.wgl;

/// Prunes the search of a register history by counting, for each value, the operations that still
/// have to see it and those that can still write it.
///
/// - A value that must still be seen, is not current and cannot be written again is lost, so the
///   state is a dead end.
/// - A current value that will not be seen again is *dead*. All dead values are equivalent. In a
///   dead state, a write of a value that no operation will see leads to a dead state again, so it
///   is *free*: in any linearization it can be moved to this point. It is not observed here, and at
///   its old position it was followed by a write, since its value was never read.
/// - An optional write is *useful* only if the very next operation sees it: otherwise the next
///   operation is a write, which makes this one superfluous. The next operation must be open now.
public final class CellSearchGuide extends SearchGuide {
  private static final int DEAD = -1;

  private final SearchSpace space;
  private final CellTransitions cell;

  /// The observers of each value that are not linearized yet, and the required ones among them.
  private final int[] observers;

  private final int[] requiredObservers;

  /// The observers of each value that may be linearized now.
  private final int[] openObservers;

  /// The operations that may still write each value.
  private final int[] providers;

  /// The number of values that must be seen and cannot be written any more.
  private int unreachableCount;

  public CellSearchGuide(SearchSpace space, CellTransitions cell) {
    this.space = space;
    this.cell = cell;
    observers = new int[cell.values()];
    requiredObservers = new int[cell.values()];
    openObservers = new int[cell.values()];
    providers = new int[cell.values()];
    for (int operation = 0; operation < space.size; operation++) {
      int callClass = space.callClass[operation];
      if (cell.writes[callClass] != CellTransitions.NOTHING) {
        providers[cell.writes[callClass]]++;
      }
      int observed = cell.observes[callClass];
      if (observed != CellTransitions.NOTHING) {
        observers[observed]++;
        requiredObservers[observed] += space.isRequired(operation) ? 1 : 0;
      }
    }
    for (int value = 0; value < cell.values(); value++) {
      unreachableCount += isUnreachable(value) ? 1 : 0;
    }
  }

  private boolean isUnreachable(int value) {
    return requiredObservers[value] > 0 && providers[value] == 0;
  }

  @Override
  void opened(int operation) {
    int observed = cell.observes[space.callClass[operation]];
    if (observed != CellTransitions.NOTHING) {
      openObservers[observed]++;
    }
  }

  @Override
  void closed(int operation) {
    int observed = cell.observes[space.callClass[operation]];
    if (observed != CellTransitions.NOTHING) {
      openObservers[observed]--;
    }
  }

  @Override
  void linearized(int operation) {
    count(operation, -1);
  }

  @Override
  void restored(int operation) {
    count(operation, 1);
  }

  private void count(int operation, int change) {
    int callClass = space.callClass[operation];
    int observed = cell.observes[callClass];
    if (observed != CellTransitions.NOTHING) {
      boolean wasUnreachable = isUnreachable(observed);
      observers[observed] += change;
      openObservers[observed] += change;
      requiredObservers[observed] += space.isRequired(operation) ? change : 0;
      adjust(wasUnreachable, isUnreachable(observed));
    }
    int written = cell.writes[callClass];
    if (written != CellTransitions.NOTHING) {
      boolean wasUnreachable = isUnreachable(written);
      providers[written] += change;
      adjust(wasUnreachable, isUnreachable(written));
    }
  }

  private void adjust(boolean wasUnreachable, boolean isUnreachable) {
    unreachableCount += (isUnreachable ? 1 : 0) - (wasUnreachable ? 1 : 0);
  }

  @Override
  boolean isDeadEnd(int state) {
    return unreachableCount > (isUnreachable(state) ? 1 : 0);
  }

  @Override
  boolean isFree(int operation, int state) {
    int callClass = space.callClass[operation];
    int written = cell.writes[callClass];
    return observers[state] == 0
        && cell.observes[callClass] == CellTransitions.NOTHING
        && written != CellTransitions.NOTHING
        && observers[written] == 0;
  }

  @Override
  boolean isUseful(int operation, boolean isFront) {
    int written = cell.writes[space.callClass[operation]];
    return space.isRequired(operation)
        || (written != CellTransitions.NOTHING && openObservers[written] > 0);
  }

  @Override
  int canonical(int state) {
    return observers[state] == 0 ? DEAD : state;
  }
}
