package dev.labrys.checker.wgl;

import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.history.Operation;

/// The linearizability search of Wing and Gong, with Lowe's memoization (WGL).
///
/// A history is linearizable if its operations can be put in an order that respects real time and
/// that the model accepts. The search builds that order one operation at a time, and backtracks
/// when no operation is possible. There are exponentially many orders, but many of them reach the
/// same *configuration*: the same set of linearized operations, and the same state. A
/// [ConfigurationTable] caches the configurations that led to a dead end, so that none is explored
/// twice. [SearchSpace] explains why their size does not depend on the length of the history.
///
/// For example, A, B and C concurrently write 1, 2 and 3 to a register, and return in that order. A
/// later read returns 1. Without further pruning, the search tries these orders:
///
/// ```
/// A B C   The state is 3, so the read is impossible. The configuration is cached.
/// A C B   The state is 2, so the read is impossible. The configuration is cached.
/// B A C   This is the configuration of A B C, so the search backtracks at once.
/// B C A   The state is 1, and the read completes the linearization.
/// ```
///
/// Three rules choose the next operation:
///
/// - A read-only operation is linearized as soon as it is possible. It does not change the state,
///   so moving it earlier does not affect any other operation.
/// - Among open operations with equal calls, only the first to return is tried. In any
///   linearization that orders them differently, they can be swapped.
/// - The remaining candidates are tried in return order, and optional operations last.
///
/// A [SearchGuide] adds pruning rules for particular models. The search keeps its stack in a [Path]
/// instead of recursing, so that a [SearchPortfolio] can suspend it and run others in between.
public final class WglSearch implements Search {
  private static final int FORCED = -1;
  private static final int NONE = -1;
  private static final int LOOK_AHEAD = 64;
  private static final int[] NO_OPERATIONS = {};

  /// Limits the work per turn, since a configuration with many optional operations is expensive.
  private static final long MAX_ATTEMPTS = 1 << 20;

  private final SearchSpace space;
  private final Transitions transitions;
  private final SearchGuide guide;
  private final ConfigurationTable failed;
  private final long memoryLimit;

  // The configuration.
  private int front;
  private int state;
  private final long[] mask;
  private int[] used = Bag.EMPTY;
  private final int[] usedOfGroup;
  private int opened;
  private int bound;

  // The required operations not linearized, in call order.
  private final UnlinearizedOperations waiting;
  private final int[] next;

  private final Path path = new Path();
  private int linearized;

  private final long[] key;

  /// For each call class, the open operation that returns first. An entry is valid only if its
  /// stamp equals `stamp`, so the arrays never need to be cleared.
  private final int[] firstOfClass;

  private final int[] stampOfClass;
  private int stamp;

  private boolean descending = true;
  private boolean looksAhead;
  private long attempts;
  private long configurations;
  private int established;
  private boolean tracesDeadEnds;
  private final DeadEnds deadEnds = new DeadEnds();

  public WglSearch(
      SearchSpace space, Transitions transitions, SearchGuide guide, long memoryLimit) {
    this.space = space;
    this.transitions = transitions;
    this.guide = guide;
    this.memoryLimit = memoryLimit;
    mask = new long[space.words];
    key = new long[space.words + 1];
    failed = new ConfigurationTable(key.length, space.optional.length > 0);
    usedOfGroup = new int[space.optional.length];
    waiting = new UnlinearizedOperations(space);
    next = waiting.next;
    firstOfClass = new int[space.hasEqualCalls ? space.classes.length : 0];
    stampOfClass = new int[firstOfClass.length];
    state = transitions.initial();
    moveFront(0);
  }

  /// Makes this search remember its longest dead ends.
  public WglSearch tracingDeadEnds() {
    tracesDeadEnds = true;
    return this;
  }

  public DeadEnds deadEnds() {
    return deadEnds;
  }

  @Override
  public String name() {
    return "depth-first search";
  }

  @Override
  public long configurations() {
    return configurations;
  }

  private long bytes() {
    return failed.bytes() + transitions.bytes() + path.bytes() + waiting.bytes();
  }

  @Override
  public int established() {
    return established;
  }

  @Override
  public SearchAnswer advance(long steps) {
    long limit = configurations + steps;
    attempts = 0;
    while (configurations < limit && attempts < MAX_ATTEMPTS) {
      if (descending) {
        configurations++;
        if (linearizeForced()) {
          established = Math.max(established, linearized);
          if (front == space.required()) {
            return new SearchAnswer.Linearizable(path.operations());
          }
          if (!isKnownFailure()) {
            if (tryFrom(NONE, 0)) {
              continue;
            }
            fail();
          }
        }
        recordDeadEnd();
        descending = false;
      }
      if (!backtrack()) {
        return new SearchAnswer.Contradiction(
            "no order of the operations is consistent with their results", NO_OPERATIONS);
      }
      if ((configurations & 0x3FF) == 0 && bytes() > memoryLimit) {
        return new SearchAnswer.Aborted(SearchAnswer.Aborted.MEMORY);
      }
    }
    return bytes() > memoryLimit
        ? new SearchAnswer.Aborted(SearchAnswer.Aborted.MEMORY)
        : SearchAnswer.Undecided.INSTANCE;
  }

  /// Linearizes all operations that require no choice. Returns false if this reveals a dead end.
  private boolean linearizeForced() {
    boolean moved = true;
    int i = next[waiting.end];
    while (moved) {
      moved = false;
      for (i = next[waiting.end]; i != waiting.end && space.callAt[i] < bound; i = next[i]) {
        int callClass = space.callClass[i];
        if (space.isReadOnly[callClass]) {
          int result =
              guide.isPossible(i) ? transitions.next(state, callClass) : Transitions.REJECTED;
          if (result == state) {
            linearize(i, state, FORCED, 0);
            moved = true;
          } else if (result == Transitions.NEVER) {
            looksAhead = true;
            if (!mayBeReset(i)) {
              return false;
            }
          }
        } else if (guide.isFree(i, state)) {
          linearize(i, transitions.next(state, callClass), FORCED, 0);
          moved = true;
        }
      }
    }
    return !guide.isDeadEnd(state) && !(looksAhead && isLaterReadLost(i));
  }

  /// Returns whether the first read called after the front returns can never see its value. Only
  /// models that implement `mayLeadTo` can detect this.
  private boolean isLaterReadLost(int firstLater) {
    int i = firstLater;
    for (int left = LOOK_AHEAD; i != waiting.end && left > 0; left--) {
      if (space.isReadOnly[space.callClass[i]]) {
        return transitions.next(state, space.callClass[i]) == Transitions.NEVER && !mayBeReset(i);
      }
      i = next[i];
    }
    return false;
  }

  /// Returns whether a reset that may still come before `operation` returns makes it possible
  /// again.
  private boolean mayBeReset(int operation) {
    if (!space.hasResets) {
      return false;
    }
    int limit = space.returnAt[operation];
    for (int i = next[waiting.end]; i != waiting.end && space.callAt[i] < limit; i = next[i]) {
      if (isResetFor(space.callClass[i], operation)) {
        return true;
      }
    }
    for (int group = 0; group < space.optional.length; group++) {
      int callClass = space.callClass[space.optional[group][0]];
      if (usedOfGroup[group] < space.optional[group].length && isResetFor(callClass, operation)) {
        return true;
      }
    }
    return false;
  }

  private boolean isResetFor(int callClass, int operation) {
    if (!space.isReset[callClass]) {
      return false;
    }
    int resetState = transitions.next(state, callClass);
    return resetState < 0
        || transitions.next(resetState, space.callClass[operation]) != Transitions.NEVER;
  }

  /// Linearizes the first candidate after the given one. Returns false if there is none.
  private boolean tryFrom(int ordinal, int branch) {
    if (ordinal != NONE && branch > 0 && tryBranch(ordinal, branch)) {
      return true;
    }
    int candidate = ordinal;
    while (true) {
      candidate = nextRequired(candidate);
      if (candidate == NONE) {
        return tryOptional(Math.max(ordinal, space.required() - 1));
      }
      if (tryBranch(candidate, 0)) {
        return true;
      }
    }
  }

  /// Returns the open operation with the smallest rank above `ordinal` that represents its call
  /// class.
  private int nextRequired(int ordinal) {
    if (ordinal >= space.required()) {
      return NONE;
    }
    findFirstOfEachClass();
    int best = Integer.MAX_VALUE;
    for (int i = next[waiting.end]; i != waiting.end && space.callAt[i] < bound; i = next[i]) {
      int callClass = space.callClass[i];
      int rank = space.rank[i];
      if (rank > ordinal && rank < best && !space.isReadOnly[callClass] && isFirstOfClass(i)) {
        best = rank;
      }
    }
    return best == Integer.MAX_VALUE ? NONE : best;
  }

  /// Finds, among the open operations with equal calls, the one that returns first.
  private void findFirstOfEachClass() {
    if (!space.hasEqualCalls) {
      return;
    }
    stamp++;
    for (int i = next[waiting.end]; i != waiting.end && space.callAt[i] < bound; i = next[i]) {
      int callClass = space.callClass[i];
      if (stampOfClass[callClass] != stamp || space.rank[i] < space.rank[firstOfClass[callClass]]) {
        firstOfClass[callClass] = i;
        stampOfClass[callClass] = stamp;
      }
    }
  }

  private boolean isFirstOfClass(int operation) {
    return !space.hasEqualCalls || firstOfClass[space.callClass[operation]] == operation;
  }

  private boolean tryOptional(int ordinal) {
    for (int group = ordinal + 1 - space.required(); group < space.optional.length; group++) {
      attempts++;
      if (tryBranch(space.required() + group, 0)) {
        return true;
      }
    }
    return false;
  }

  /// Linearizes the candidate `ordinal`, choosing the successor state with index `branch`.
  private boolean tryBranch(int ordinal, int branch) {
    int operation;
    if (ordinal < space.required()) {
      operation = space.byReturn[ordinal];
    } else {
      int group = ordinal - space.required();
      int[] members = space.optional[group];
      if (usedOfGroup[group] == members.length) {
        return false;
      }
      operation = members[usedOfGroup[group]];
    }
    if (space.callAt[operation] >= bound || !guide.isUseful(operation, ordinal == front)) {
      return false;
    }
    int result = transitions.next(state, space.callClass[operation]);
    if (result >= 0) {
      boolean isRedundant = branch > 0 || (ordinal >= space.required() && result == state);
      if (isRedundant) {
        return false;
      }
      linearize(operation, result, ordinal, 0);
      return true;
    }
    if (result >= Transitions.NEVER) {
      return false;
    }
    int[] choices = transitions.choices(result);
    if (branch >= choices.length) {
      return false;
    }
    linearize(operation, choices[branch], ordinal, branch);
    return true;
  }

  private void linearize(int operation, int newState, int ordinal, int branch) {
    path.push(operation, state, ordinal, branch);
    state = newState;
    descending = true;
    guide.linearized(operation);
    if (ordinal >= space.required()) {
      use(ordinal - space.required());
      return;
    }
    linearized++;
    waiting.take(operation);
    if (space.rank[operation] > front) {
      mask[space.slot[operation] >>> 6] |= 1L << space.slot[operation];
      return;
    }
    int newFront = front + 1;
    while (newFront < space.required() && isLinearized(space.byReturn[newFront])) {
      int slot = space.slot[space.byReturn[newFront]];
      mask[slot >>> 6] &= ~(1L << slot);
      newFront++;
    }
    moveFront(newFront);
  }

  /// Returns whether a required operation open now is linearized.
  private boolean isLinearized(int operation) {
    int slot = space.slot[operation];
    return space.callAt[operation] < bound && (mask[slot >>> 6] & (1L << slot)) != 0;
  }

  private void moveFront(int newFront) {
    front = newFront;
    bound = front < space.required() ? space.returnAt[space.byReturn[front]] : Operation.NEVER;
    while (opened < space.size && space.callAt[opened] < bound) {
      guide.opened(opened++);
    }
    while (opened > 0 && space.callAt[opened - 1] >= bound) {
      guide.closed(--opened);
    }
  }

  /// Undoes the last linearized operation.
  private void restore() {
    int last = --path.depth;
    int operation = path.operation[last];
    state = path.state[last];
    if (path.ordinal[last] >= space.required()) {
      release(path.ordinal[last] - space.required());
      guide.restored(operation);
      return;
    }
    linearized--;
    waiting.restore(operation);
    int rank = space.rank[operation];
    if (rank > front) {
      mask[space.slot[operation] >>> 6] &= ~(1L << space.slot[operation]);
    } else {
      for (int i = rank + 1; i < front; i++) {
        int slot = space.slot[space.byReturn[i]];
        mask[slot >>> 6] |= 1L << slot;
      }
      moveFront(rank);
    }
    guide.restored(operation);
  }

  private void use(int group) {
    usedOfGroup[group]++;
    used = Bag.with(used, group);
  }

  private void release(int group) {
    usedOfGroup[group]--;
    used = Bag.without(used, group);
  }

  /// Backtracks to the last choice and tries its next alternative. Returns false if no choices
  /// remain.
  private boolean backtrack() {
    while (path.depth > 0 && path.ordinal[path.depth - 1] == FORCED) {
      restore();
    }
    if (path.depth == 0) {
      return false;
    }
    int ordinal = path.ordinal[path.depth - 1];
    int branch = path.branch[path.depth - 1];
    restore();
    if (!tryFrom(ordinal, branch + 1)) {
      fail();
    }
    return true;
  }

  private void fail() {
    failed.add(fillKey(), used);
  }

  private boolean isKnownFailure() {
    return failed.subsumes(fillKey(), used);
  }

  private long[] fillKey() {
    System.arraycopy(mask, 0, key, 0, mask.length);
    key[mask.length] = ((long) front << 32) | (guide.canonical(state) & 0xFFFFFFFFL);
    return key;
  }

  private void recordDeadEnd() {
    if (tracesDeadEnds && front < space.required()) {
      deadEnds.add(linearized, path, state, space.byReturn[front]);
    }
  }
}
