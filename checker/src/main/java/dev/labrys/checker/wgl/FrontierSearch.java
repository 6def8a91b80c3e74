package dev.labrys.checker.wgl;

import dev.labrys.checker.internal.SearchAnswer;

/// Runs a [Frontier] over a whole partition.

public final class FrontierSearch implements Search {
  /// The number of `long`s of masks that may be added before the memory limit is checked.
  private static final long BATCH_WORDS = 1 << 14;

  private final SearchSpace space;
  private final Transitions transitions;
  private final Frontier frontier;
  private final long memoryLimit;
  private int opened;
  private int returned;
  private boolean isReturnInProgress;

  /// The number of configurations that may be extended before the memory limit is checked. Each may
  /// be extended by every open operation, so a few of them can need much memory.
  private final long batchSize;

  public FrontierSearch(SearchSpace space, Transitions transitions, long memoryLimit) {
    this.space = space;
    this.transitions = transitions;
    this.memoryLimit = memoryLimit;
    long continuations = (long) Long.SIZE * space.words + space.optional.length;
    batchSize = Math.max(1, BATCH_WORDS / Math.max(1, continuations * (space.words + 1)));
    frontier = new Frontier(transitions, !space.hasResets);
  }

  @Override
  public String name() {
    return "frontier search";
  }

  @Override
  public long configurations() {
    return frontier.configurations();
  }

  private long bytes() {
    return frontier.bytes() + transitions.bytes();
  }

  @Override
  public int established() {
    return returned;
  }

  @Override
  public SearchAnswer advance(long steps) {
    long limit = frontier.configurations() + steps;
    while (returned < space.required()) {
      int operation = space.byReturn[returned];
      if (!isReturnInProgress) {
        while (opened < space.size && space.callAt[opened] < space.returnAt[operation]) {
          open(opened++);
        }
        frontier.begin(space.slot[operation]);
        isReturnInProgress = true;
      }
      while (!frontier.advance(Math.min(limit - frontier.configurations(), batchSize))) {
        if (bytes() > memoryLimit) {
          return new SearchAnswer.Aborted(SearchAnswer.Aborted.MEMORY);
        }
        if (frontier.configurations() >= limit) {
          return SearchAnswer.Undecided.INSTANCE;
        }
      }
      isReturnInProgress = false;
      if (!frontier.finish()) {
        return new SearchAnswer.Contradiction(
            "no order of the operations is consistent with this result", new int[] {operation});
      }
      returned++;
    }
    return new SearchAnswer.Linearizable(frontier.order());
  }

  private void open(int operation) {
    int callClass = space.callClass[operation];
    if (space.isRequired(operation)) {
      boolean isReadOnly = space.isReadOnly[callClass];
      int slot = space.slot[operation];
      frontier.open(slot, operation, callClass, isReadOnly, space.returnAt[operation]);
    } else {
      frontier.offer(operation, callClass);
    }
  }
}
