package dev.labrys.checker.wgl;

import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.history.Operation;
import java.util.Arrays;

/// A search for cells that are only read and written, and whose written values repeat.
///
/// A linearization is a sequence of *blocks*, each a write followed by the reads that observe it.
/// Decisions are deferred: an operation is placed only when it is the *front*, the next to return.
/// There are then two choices:
///
/// - Append a *new* block, headed by the operation itself or by a write that it can read.
/// - Insert a block *back*, immediately before the current one. This is possible if all its
///   operations were called before the current block began. No other operation can observe the
///   inserted block, because the current block overwrites its value.
///
/// All other steps are forced. Reads of the current value, and reads that fit into an inserted
/// block, are placed immediately, since reads have no effect. Writes of the same value are
/// interchangeable, so the first to return is used first and optional writes last. A new block is
/// always best if the current value will not be read again or equals the new value: the block
/// begins later, so more operations can be inserted before it. A value must not be overwritten if
/// it still has to be read and no remaining operation writes it. Each step thus has at most two
/// choices, and usually one.
///
/// For example, A and B concurrently write 1 and 2, and A returns first. Then a read returns 1. A
/// is the first front, and heads a new block. A new block for B would overwrite the value that the
/// read needs, so B is inserted back, which is possible because it was called before A's block
/// began. The read joins A's block, and the linearization is B, A, read.
public final class BlockSearch implements Search {
  private static final int NONE = -1;
  private static final int BEFORE_ALL = -1;

  private final SearchSpace space;
  private final CellTransitions cell;
  private final ConfigurationTable failed;
  private final long memoryLimit;
  private final long[] key;

  // The configuration.
  private int front;
  private int value;
  private int blockStart = BEFORE_ALL;
  private int[] used = Bag.EMPTY;
  private final int[] usedOf;
  private final int[] readersLeft;
  private final int[] writersLeft;

  // The required operations not yet placed, in call order.
  private final UnlinearizedOperations waiting;
  private final int[] next;
  private final boolean[] isPlaced;

  /// The optional writes of each value.
  private final int[][] optionalWrites;

  /// The call times of the reads of each value.
  private final int[][] readCalls;

  private final BlockSearchTrail trail;

  private final BlockSearchChoices choices = new BlockSearchChoices();

  private boolean isDeciding = true;
  private long configurations;
  private int established;

  private enum Choice {
    NEW_BLOCK,
    BACK
  }

  public BlockSearch(SearchSpace space, CellTransitions cell, long memoryLimit) {
    this.space = space;
    this.cell = cell;
    this.memoryLimit = memoryLimit;
    key = new long[space.words + 2];
    failed = new ConfigurationTable(key.length, space.optional.length > 0);
    readersLeft = new int[cell.values()];
    writersLeft = new int[cell.values()];
    usedOf = new int[cell.values()];
    waiting = new UnlinearizedOperations(space);
    next = waiting.next;
    isPlaced = new boolean[space.size];
    optionalWrites = new int[cell.values()][];
    readCalls = new int[cell.values()][];
    trail = new BlockSearchTrail(space.size);
    value = cell.initial();
    for (int i = 0; i < space.size; i++) {
      count(i, 1);
    }
    sortReads();
    sortOptionalWrites();
  }

  private void sortOptionalWrites() {
    int[] counts = new int[optionalWrites.length];
    for (int i = 0; i < space.size; i++) {
      if (isOptionalWrite(i)) {
        counts[cell.writes[space.callClass[i]]]++;
      }
    }
    for (int v = 0; v < counts.length; v++) {
      optionalWrites[v] = new int[counts[v]];
    }
    for (int i = space.size - 1; i >= 0; i--) {
      if (isOptionalWrite(i)) {
        int written = cell.writes[space.callClass[i]];
        optionalWrites[written][--counts[written]] = i;
      }
    }
  }

  private boolean isOptionalWrite(int operation) {
    return !space.isRequired(operation)
        && cell.writes[space.callClass[operation]] != CellTransitions.NOTHING;
  }

  private void sortReads() {
    int[] filled = new int[readCalls.length];
    for (int v = 0; v < readCalls.length; v++) {
      readCalls[v] = new int[readersLeft[v]];
    }
    for (int i = 0; i < space.size; i++) {
      int observed = cell.observes[space.callClass[i]];
      if (observed != CellTransitions.NOTHING) {
        readCalls[observed][filled[observed]++] = space.callAt[i];
      }
    }
  }

  /// Returns whether the search supports all calls: none may both observe and change the value.
  public static boolean applies(CellTransitions cell) {
    for (int i = 0; i < cell.observes.length; i++) {
      boolean isRead = cell.observes[i] != CellTransitions.NOTHING;
      boolean writes = cell.writes[i] != CellTransitions.NOTHING;
      if (isRead == writes) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String name() {
    return "block search";
  }

  @Override
  public long configurations() {
    return configurations;
  }

  private long bytes() {
    return failed.bytes() + 20L * space.size;
  }

  @Override
  public int established() {
    return established;
  }

  @Override
  public SearchAnswer advance(long steps) {
    if (configurations == 0 && hasUnwrittenRead()) {
      return new SearchAnswer.Contradiction("a value was read that was never written", new int[0]);
    }
    long limit = configurations + steps;
    while (configurations < limit) {
      if (isDeciding) {
        configurations++;
        extendCurrentBlock();
        established = Math.max(established, front);
        if (front == space.required()) {
          return new SearchAnswer.Linearizable(trail.order());
        }
        isDeciding = !failed.subsumes(fillKey(), used) && decide();
      } else if (!backtrack()) {
        return new SearchAnswer.Contradiction(
            "no order of the writes is consistent with all reads", new int[0]);
      }
      if ((configurations & 0x3FF) == 0 && bytes() > memoryLimit) {
        return new SearchAnswer.Aborted(SearchAnswer.Aborted.MEMORY);
      }
    }
    return SearchAnswer.Undecided.INSTANCE;
  }

  private boolean hasUnwrittenRead() {
    for (int v = 0; v < readersLeft.length; v++) {
      if (v != value && isUnreachable(v)) {
        return true;
      }
    }
    return false;
  }

  private boolean isUnreachable(int v) {
    return readersLeft[v] > 0 && writersLeft[v] == 0;
  }

  private int bound() {
    return front < space.required() ? space.returnAt[space.byReturn[front]] : Operation.NEVER;
  }

  /// Adds all open reads of the current value to the current block.
  private void extendCurrentBlock() {
    boolean moved = true;
    while (moved) {
      moved = false;
      int bound = bound();
      for (int i = next[waiting.end]; i != waiting.end && space.callAt[i] < bound; i = next[i]) {
        if (cell.observes[space.callClass[i]] == value) {
          place(i, BlockSearchTrail.Place.CURRENT_BLOCK);
          moved = true;
        }
      }
    }
  }

  /// Places the front operation. Returns false if that is impossible or leads to a dead end.
  private boolean decide() {
    Choice first = preferred();
    Choice second = other(first);
    boolean hasSecond = !isNewBlockBest() && isPossible(second);
    if (isPossible(first)) {
      pushChoice(hasSecond);
      return apply(first);
    }
    if (hasSecond) {
      pushChoice(false);
      return apply(second);
    }
    failed.add(fillKey(), used);
    return false;
  }

  private static Choice other(Choice choice) {
    return choice == Choice.NEW_BLOCK ? Choice.BACK : Choice.NEW_BLOCK;
  }

  private void pushChoice(boolean hasAlternative) {
    choices.push(trail.size(), front, value, blockStart, hasAlternative);
  }

  private int target() {
    int callClass = space.callClass[space.byReturn[front]];
    int observed = cell.observes[callClass];
    return observed == CellTransitions.NOTHING ? cell.writes[callClass] : observed;
  }

  private boolean isNewBlockBest() {
    return readersLeft[value] == 0 || target() == value;
  }

  private Choice preferred() {
    if (isNewBlockBest()) {
      return Choice.NEW_BLOCK;
    }
    int target = target();
    return nextReader(target) < nextReader(value) ? Choice.NEW_BLOCK : Choice.BACK;
  }

  /// Returns the call time of the next read of value `v` that is not open yet.
  private int nextReader(int v) {
    int at = Arrays.binarySearch(readCalls[v], bound());
    int index = at >= 0 ? at : -at - 1;
    return index < readCalls[v].length ? readCalls[v][index] : Operation.NEVER;
  }

  private boolean isPossible(Choice choice) {
    int operation = space.byReturn[front];
    int limit = choice == Choice.NEW_BLOCK ? bound() : blockStart;
    if (space.callAt[operation] >= limit && choice == Choice.BACK) {
      return false;
    }
    int target = target();
    if (choice == Choice.NEW_BLOCK && target != value && isUnreachable(value)) {
      return false;
    }
    return isWrite(operation) || writer(target, limit) != NONE;
  }

  private boolean isWrite(int operation) {
    return cell.writes[space.callClass[operation]] != CellTransitions.NOTHING;
  }

  /// Returns the best write of `target` that was called before `limit`: required ones by return,
  /// then optional ones by call.
  private int writer(int target, int limit) {
    int best = NONE;
    for (int i = next[waiting.end]; i != waiting.end && space.callAt[i] < limit; i = next[i]) {
      if (cell.writes[space.callClass[i]] == target
          && (best == NONE || space.rank[i] < space.rank[best])) {
        best = i;
      }
    }
    if (best != NONE) {
      return best;
    }
    int[] group = optionalWrites[target];
    boolean isAvailable =
        usedOf[target] < group.length && space.callAt[group[usedOf[target]]] < limit;
    return isAvailable ? group[usedOf[target]] : NONE;
  }

  /// Applies a choice. Returns false if it permanently loses a value that still has to be read.
  private boolean apply(Choice choice) {
    int operation = space.byReturn[front];
    int target = target();
    int begin = bound();
    int limit = choice == Choice.NEW_BLOCK ? begin : blockStart;
    int writer = isWrite(operation) ? operation : writer(target, limit);
    if (choice == Choice.NEW_BLOCK) {
      place(writer, BlockSearchTrail.Place.NEW_BLOCK);
      value = target;
      blockStart = begin;
      return true;
    }
    place(writer, BlockSearchTrail.Place.BACK);
    for (int i = next[waiting.end]; i != waiting.end && space.callAt[i] < limit; i = next[i]) {
      if (cell.observes[space.callClass[i]] == target) {
        place(i, BlockSearchTrail.Place.BACK);
      }
    }
    return !isUnreachable(target);
  }

  private void place(int operation, BlockSearchTrail.Place placement) {
    trail.push(operation, placement);
    count(operation, -1);
    isPlaced[operation] = true;
    if (!space.isRequired(operation)) {
      int written = cell.writes[space.callClass[operation]];
      usedOf[written]++;
      used = Bag.with(used, written);
      return;
    }
    waiting.take(operation);
    while (front < space.required() && isPlaced[space.byReturn[front]]) {
      front++;
    }
  }

  private void count(int operation, int change) {
    int callClass = space.callClass[operation];
    if (cell.observes[callClass] != CellTransitions.NOTHING) {
      readersLeft[cell.observes[callClass]] += change;
    } else {
      writersLeft[cell.writes[callClass]] += change;
    }
  }

  private void undo(int toTrailSize) {
    while (trail.size() > toTrailSize) {
      int operation = trail.pop();
      count(operation, 1);
      isPlaced[operation] = false;
      if (space.isRequired(operation)) {
        waiting.restore(operation);
      } else {
        int written = cell.writes[space.callClass[operation]];
        usedOf[written]--;
        used = Bag.without(used, written);
      }
    }
  }

  /// Backtracks to the last decision with an untried alternative and applies it. Returns false if
  /// there is none.
  private boolean backtrack() {
    while (choices.size > 0) {
      int last = --choices.size;
      undo(choices.trailSize[last]);
      front = choices.front[last];
      value = choices.value[last];
      blockStart = choices.begin[last];
      if (choices.hasAlternative[last]) {
        pushChoice(false);
        isDeciding = apply(other(preferred()));
        return true;
      }
      failed.add(fillKey(), used);
    }
    return false;
  }

  private long[] fillKey() {
    Arrays.fill(key, 0);
    int bound = bound();
    int insertable = 0;
    for (int i = next[waiting.end]; i != waiting.end && space.callAt[i] < bound; i = next[i]) {
      key[space.slot[i] >>> 6] |= 1L << space.slot[i];
      insertable += space.callAt[i] < blockStart ? 1 : 0;
    }
    boolean isDead = readersLeft[value] == 0;
    key[space.words] = ((long) front << 32) | ((isDead ? NONE : value) & 0xFFFFFFFFL);
    // Without optional operations, the block's start matters only through the operations that can
    // be inserted before it.
    int begin = space.optional.length == 0 ? insertable : blockStart;
    key[space.words + 1] = isDead ? NONE : begin;
    return key;
  }
}
