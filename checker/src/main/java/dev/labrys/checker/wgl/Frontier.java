package dev.labrys.checker.wgl;

import java.util.Arrays;

/// The set of possible configurations after each return, advanced one return at a time.
///
/// A depth-first search that fails late in a history must backtrack through its earlier choices.
/// This search instead carries all alternatives forward together, so it never revisits a return.
/// Its cost depends on how many configurations are possible at one time. [FrontierSearch] feeds it
/// the calls and returns of a partition.
///
/// Each open required operation occupies a slot. When the operation of a slot returns, each
/// configuration that has not linearized it yet is extended in every way that ends with it (just in
/// time), and the slot is free again. Read-only operations are linearized as soon as they are
/// possible, and of two open operations with equal calls the one that returns first is tried first.
/// [WglSearch] explains why this is sound.
///
/// For example, A and B concurrently write 1 and 2 to a register. When A returns, there are two
/// configurations, both with the value 1: B is either still to come, or was linearized before A.
/// When B returns, the first of them must linearize it, so the possible values are 2 and 1. A later
/// read of 1 eliminates the first configuration. If yet another read then returns 2, no
/// configuration is left, and the history is not linearizable.
///
/// Each configuration links to the steps that produced it, from which [#order] recovers a
/// linearization.
final class Frontier {
  private static final int NO_STEP = -1;
  private static final long MAX_ATTEMPTS = 1 << 18;

  private final Transitions transitions;
  private final boolean isNeverFinal;

  // The index, call class and deadline of the open operation in each slot, followed by the optional
  // operations.
  private int words = 1;
  private int[] operationOfSlot = new int[64];
  private int[] classOfSlot = new int[64];
  private long[] deadlineOfSlot = new long[64];
  private boolean[] isReadOnlySlot = new boolean[64];
  private int[] openSlots = new int[64];
  private int openCount;
  private int[][] optionalOfGroup = new int[4][];
  private int[] optionalCount = new int[4];
  private int[] classOfGroup = new int[4];
  private int groups;

  private Configurations current = new Configurations(1);
  private Configurations successors = new Configurations(1);
  private final Configurations workList = new Configurations(1);
  private ConfigurationTable visited = new ConfigurationTable(2, true);
  private ConfigurationTable reached = new ConfigurationTable(2, true);
  private long[] key = new long[2];

  // Every step taken, as (step before, operation), for the certificate.
  private int[] stepBefore = new int[64];
  private int[] stepOperation = new int[64];
  private int steps;

  // The slot whose return is being processed, and the position in the work list.
  private int target;
  private int expanded;

  private long configurations;

  /// @param isNeverFinal whether [Transitions#NEVER] is final, because there are no resets
  Frontier(Transitions transitions, boolean isNeverFinal) {
    this.transitions = transitions;
    this.isNeverFinal = isNeverFinal;
    current.add(new long[1], 0, transitions.initial(), Bag.EMPTY, NO_STEP);
  }

  /// Adds a required operation, which is open from now on.
  void open(int slot, int operation, int callClass, boolean isReadOnly, long deadline) {
    while (slot >= 64 * words) {
      widen();
    }
    operationOfSlot[slot] = operation;
    classOfSlot[slot] = callClass;
    deadlineOfSlot[slot] = deadline;
    isReadOnlySlot[slot] = isReadOnly;
    openSlots[openCount++] = slot;
  }

  /// Adds an optional operation, which may take effect from now on, or never.
  void offer(int operation, int callClass) {
    int group = 0;
    while (group < groups && classOfGroup[group] != callClass) {
      group++;
    }
    if (group == groups) {
      if (groups == classOfGroup.length) {
        classOfGroup = Arrays.copyOf(classOfGroup, 2 * groups);
        optionalOfGroup = Arrays.copyOf(optionalOfGroup, 2 * groups);
        optionalCount = Arrays.copyOf(optionalCount, 2 * groups);
      }
      classOfGroup[group] = callClass;
      optionalOfGroup[group] = new int[4];
      optionalCount[group] = 0;
      groups++;
    }
    if (optionalCount[group] == optionalOfGroup[group].length) {
      optionalOfGroup[group] = Arrays.copyOf(optionalOfGroup[group], 2 * optionalCount[group]);
    }
    optionalOfGroup[group][optionalCount[group]++] = operation;
  }

  /// Begins the return of the operation in `slot`. Call [#advance] until it returns true, and then
  /// [#finish].
  void begin(int slot) {
    target = slot;
    expanded = 0;
    successors.clear();
    visited.clear();
    reached.clear();
    workList.clear();
    for (int i = 0; i < current.size; i++) {
      long[] mask = workList.scratch;
      current.load(i, mask);
      if (has(mask, slot)) {
        addResult(mask, current.states[i], current.used[i], current.steps[i]);
      } else {
        enqueue(mask, current.states[i], current.used[i], current.steps[i]);
      }
    }
  }

  /// Extends at most `limit` configurations to linearize the returning operation, and fewer if they
  /// have many extensions. Returns true when all are done.
  boolean advance(long limit) {
    long attempts = 0;
    for (long left = limit; expanded < workList.size; left--) {
      if (left <= 0 || attempts > MAX_ATTEMPTS) {
        return false;
      }
      attempts += openCount + groups;
      configurations++;
      expand(expanded++);
    }
    return true;
  }

  /// Frees the slot. Returns false if no configuration is left: the history is not linearizable.
  boolean finish() {
    Configurations swap = current;
    current = successors;
    successors = swap;
    close(target);
    return current.size > 0;
  }

  private void close(int slot) {
    for (int i = 0; i < openCount; i++) {
      if (openSlots[i] == slot) {
        openSlots[i] = openSlots[--openCount];
        return;
      }
    }
  }

  /// Adds a configuration to the work list, with all reads it allows, unless it was added before.
  private void enqueue(long[] mask, int state, int[] used, int step) {
    int last = step;
    for (int i = 0; i < openCount; i++) {
      int slot = openSlots[i];
      if (isReadOnlySlot[slot] && !has(mask, slot)) {
        int next = transitions.next(state, classOfSlot[slot]);
        if (next == state) {
          set(mask, slot);
          last = step(last, operationOfSlot[slot]);
        } else if (next == Transitions.NEVER && isNeverFinal) {
          return;
        }
      }
    }
    if (visited.add(key(mask, state), used)) {
      workList.add(mask, 0, state, used, last);
    }
  }

  private void expand(int index) {
    int state = workList.states[index];
    int[] used = workList.used[index];
    int step = workList.steps[index];
    workList.load(index, key);
    if (has(key, target)) {
      addResult(Arrays.copyOf(key, words), state, used, step);
      return;
    }
    for (int i = 0; i < openCount; i++) {
      int slot = openSlots[i];
      workList.load(index, workList.scratch);
      if (isReadOnlySlot[slot]
          || has(workList.scratch, slot)
          || !isFirstOfClass(slot, workList.scratch)) {
        continue;
      }
      int next = transitions.next(state, classOfSlot[slot]);
      if (next == Transitions.NEVER && isNeverFinal) {
        return;
      }
      set(workList.scratch, slot);
      long[] mask = workList.scratch;
      applyTransition(next, slot, mask, used, step(next, step, operationOfSlot[slot]));
    }
    for (int group = 0; group < groups; group++) {
      int count = Bag.count(used, group);
      int next = transitions.next(state, classOfGroup[group]);
      if (count < optionalCount[group]
          && next != state
          && next != Transitions.REJECTED
          && next != Transitions.NEVER) {
        workList.load(index, workList.scratch);
        int[] newUsed = Bag.with(used, group);
        int nextStep = step(next, step, optionalOfGroup[group][count]);
        applyTransition(next, NO_STEP, workList.scratch, newUsed, nextStep);
      }
    }
  }

  private void applyTransition(int next, int slot, long[] mask, int[] used, int step) {
    if (next >= 0) {
      applyTransition(slot, mask, next, used, step);
    } else if (next < Transitions.NEVER) {
      long[] copy = mask.clone();
      for (int choice : transitions.choices(next)) {
        System.arraycopy(copy, 0, mask, 0, copy.length);
        applyTransition(slot, mask, choice, used, step);
      }
    }
  }

  private void applyTransition(int slot, long[] mask, int state, int[] used, int step) {
    if (slot == target) {
      addResult(mask, state, used, step);
    } else {
      enqueue(mask, state, used, step);
    }
  }

  private void addResult(long[] mask, int state, int[] used, int step) {
    mask[target >>> 6] &= ~(1L << target);
    if (reached.add(key(mask, state), used)) {
      successors.add(mask, 0, state, used, step);
    }
  }

  /// Returns whether the operation in `slot` is the first to return of the open operations with
  /// equal calls: only that one needs to be tried.
  private boolean isFirstOfClass(int slot, long[] mask) {
    for (int i = 0; i < openCount; i++) {
      int other = openSlots[i];
      if (classOfSlot[other] == classOfSlot[slot]
          && deadlineOfSlot[other] < deadlineOfSlot[slot]
          && !has(mask, other)) {
        return false;
      }
    }
    return true;
  }

  private int step(int next, int before, int operation) {
    return next == Transitions.REJECTED || next == Transitions.NEVER
        ? NO_STEP
        : step(before, operation);
  }

  private int step(int before, int operation) {
    if (steps == stepBefore.length) {
      stepBefore = Arrays.copyOf(stepBefore, 2 * steps);
      stepOperation = Arrays.copyOf(stepOperation, 2 * steps);
    }
    stepBefore[steps] = before;
    stepOperation[steps] = operation;
    return steps++;
  }

  /// Returns a linearization that explains all returns so far.
  int[] order() {
    int length = 0;
    for (int step = current.steps[0]; step != NO_STEP; step = stepBefore[step]) {
      length++;
    }
    int[] order = new int[length];
    for (int step = current.steps[0]; step != NO_STEP; step = stepBefore[step]) {
      order[--length] = stepOperation[step];
    }
    return order;
  }

  long configurations() {
    return configurations;
  }

  long bytes() {
    return current.bytes()
        + successors.bytes()
        + workList.bytes()
        + visited.bytes()
        + reached.bytes()
        + 8L * stepBefore.length;
  }

  private long[] key(long[] mask, int state) {
    System.arraycopy(mask, 0, key, 0, words);
    key[words] = state;
    return key;
  }

  private static boolean has(long[] mask, int slot) {
    return (mask[slot >>> 6] & (1L << slot)) != 0;
  }

  private static void set(long[] mask, int slot) {
    mask[slot >>> 6] |= 1L << slot;
  }

  private void widen() {
    int newWords = 2 * words;
    current = current.widened(newWords);
    successors = new Configurations(newWords);
    workList.widen(newWords);
    visited = new ConfigurationTable(newWords + 1, true);
    reached = new ConfigurationTable(newWords + 1, true);
    key = new long[newWords + 1];
    operationOfSlot = Arrays.copyOf(operationOfSlot, 64 * newWords);
    classOfSlot = Arrays.copyOf(classOfSlot, 64 * newWords);
    deadlineOfSlot = Arrays.copyOf(deadlineOfSlot, 64 * newWords);
    isReadOnlySlot = Arrays.copyOf(isReadOnlySlot, 64 * newWords);
    openSlots = Arrays.copyOf(openSlots, 64 * newWords);
    words = newWords;
  }
}
