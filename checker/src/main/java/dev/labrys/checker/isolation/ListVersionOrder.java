package dev.labrys.checker.isolation;

import dev.labrys.checker.internal.IntList;
import dev.labrys.checker.internal.LongIntMap;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The order of the steps on each list. It needs no search, because the longest read of a list
/// shows the order of its elements, and every other read saw a prefix of it.
///
/// Each step has a rank. The append of the element at position `p` has the rank `2p + 1`, and a
/// read of `n` elements, besides those that its transaction has appended before, has the rank `2n`.
/// Appends that no read saw come last, in an unknown order.
///
/// A transaction with an unknown outcome has committed if a read saw one of its elements. Otherwise
/// it is left out, which can only remove constraints.
final class ListVersionOrder {
  /// The rank of an append that no read saw.
  static final int UNREAD = Integer.MAX_VALUE;

  /// The absence of a step.
  static final int NONE = -1;

  private final Transactions history;
  private final int[] ranks;
  private final BitSet committed = new BitSet();

  /// The appends after which their transaction appends to the same list again.
  private final BitSet intermediate = new BitSet();

  private final int[] sortedSteps;
  private @Nullable BadRead badRead;

  /// A read that is impossible at every level.
  ///
  /// @param element the code of the element that shows it
  /// @param other the step that the read contradicts, or [#NONE]
  record BadRead(Anomaly anomaly, int read, int element, int other) {}

  /// Some transactions in ascending order, and their steps by list and rank.
  // Safe: instances are never compared, and their arrays are never modified.
  @SuppressWarnings("ArrayRecordComponent")
  record Scope(int[] transactions, int[] steps) {}

  /// @throws AmbiguousWriteException if an element was appended to the same list twice
  ListVersionOrder(Transactions history) {
    this.history = history;
    ranks = new int[history.steps()];
    int[] starts = new int[history.lists() + 2];
    for (int step = 0; step < ranks.length; step++) {
      starts[history.list(step) + 2]++;
    }
    for (int i = 1; i < starts.length; i++) {
      starts[i] += starts[i - 1];
    }
    sortedSteps = new int[ranks.length];
    for (int step = 0; step < ranks.length; step++) {
      sortedSteps[starts[history.list(step) + 1]++] = step;
    }
    for (int list = 0; list < history.lists() && badRead == null; list++) {
      int[] steps = Arrays.copyOfRange(sortedSteps, starts[list], starts[list + 1]);
      badRead = rank(list, steps);
      sortByRank(steps, starts[list]);
    }
  }

  /// Ranks the steps of one list, which are in ascending order.
  private @Nullable BadRead rank(int list, int[] steps) {
    LongIntMap appends = appendsByElement(steps);
    IntList elements = history.longestRead(list);
    int[] observed = new int[elements.size()];
    for (int position = 0; position < observed.length; position++) {
      int element = elements.get(position);
      int append = appends.get(element);
      if (!mayHaveCommitted(append)) {
        return uncommitted(firstRead(steps, position), element, append);
      }
      if (ranks[append] != UNREAD) {
        return new BadRead(Anomaly.DUPLICATE_ELEMENTS, firstRead(steps, position), element, append);
      }
      ranks[append] = 2 * position + 1;
      observed[position] = append;
      committed.set(history.owner(append));
    }
    BadRead reordered = markIntermediate(steps);
    return reordered != null ? reordered : rankReads(steps, observed, appends);
  }

  private boolean mayHaveCommitted(int append) {
    return append != LongIntMap.ABSENT && !history.hasFailed(history.owner(append));
  }

  private static BadRead uncommitted(int read, int element, int append) {
    return append == LongIntMap.ABSENT
        ? new BadRead(Anomaly.GARBAGE_READ, read, element, NONE)
        : new BadRead(Anomaly.G1A, read, element, append);
  }

  private LongIntMap appendsByElement(int[] steps) {
    LongIntMap appends = new LongIntMap();
    for (int step : steps) {
      if (!history.isRead(step)) {
        ranks[step] = UNREAD;
        int other = appends.get(history.value(step));
        if (other == LongIntMap.ABSENT || history.hasFailed(history.owner(other))) {
          appends.put(history.value(step), step);
        } else if (!history.hasFailed(history.owner(step))) {
          throw new AmbiguousWriteException(
              history.name(history.list(step)), history.element(history.value(step)));
        }
      }
    }
    return appends;
  }

  /// Returns the first read that saw the element at a position of the longest read.
  private int firstRead(int[] steps, int position) {
    return IntStream.of(steps)
        .filter(step -> history.isRead(step) && !history.isDivergent(step))
        .filter(step -> history.value(step) > position)
        .findFirst()
        .orElseThrow();
  }

  /// Also checks that the appends of each transaction were seen in the order of its steps.
  private @Nullable BadRead markIntermediate(int[] steps) {
    int previous = NONE;
    for (int step : steps) {
      if (!history.isRead(step)) {
        if (previous != NONE && history.owner(previous) == history.owner(step)) {
          intermediate.set(previous);
          if (ranks[step] < ranks[previous]) {
            int read = firstRead(steps, ranks[step] / 2);
            return new BadRead(Anomaly.INCOMPATIBLE_ORDER, read, history.value(step), previous);
          }
        }
        previous = step;
      }
    }
    return null;
  }

  /// @param observed the append at each position of the longest read
  private @Nullable BadRead rankReads(int[] steps, int[] observed, LongIntMap appends) {
    IntList own = new IntList();
    for (int step : steps) {
      if (own.size() > 0 && history.owner(own.get(0)) != history.owner(step)) {
        own.clear();
      }
      if (!history.isRead(step)) {
        own.add(step);
        continue;
      }
      if (history.isDivergent(step)) {
        for (int element : history.divergentRead(step)) {
          if (!mayHaveCommitted(appends.get(element))) {
            return uncommitted(step, element, appends.get(element));
          }
        }
        int other = firstRead(steps, Math.min(history.value(step), observed.length) - 1);
        return new BadRead(Anomaly.INCOMPATIBLE_ORDER, step, 0, other);
      }
      int length = history.value(step) - own.size();
      for (int i = own.size() - 1; i >= 0; i--) {
        if (length + i < 0 || observed[length + i] != own.get(i)) {
          return new BadRead(Anomaly.INTERNAL, step, history.value(own.get(i)), own.get(i));
        }
      }
      int last = length == 0 ? NONE : observed[length - 1];
      if (last != NONE && intermediate.get(last) && history.owner(last) != history.owner(step)) {
        return new BadRead(Anomaly.G1B, step, history.value(last), last);
      }
      ranks[step] = 2 * length;
    }
    return null;
  }

  private void sortByRank(int[] steps, int offset) {
    long[] keys = new long[steps.length];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = (long) ranks[steps[i]] << Integer.SIZE | steps[i];
    }
    Arrays.sort(keys);
    for (int i = 0; i < keys.length; i++) {
      sortedSteps[offset + i] = (int) keys[i];
    }
  }

  Transactions history() {
    return history;
  }

  /// Returns an impossible read. If there is one, the ranks are incomplete.
  Optional<BadRead> badRead() {
    return Optional.ofNullable(badRead);
  }

  int rank(int step) {
    return ranks[step];
  }

  boolean isCommitted(int transaction) {
    return history.isAcknowledged(transaction) || committed.get(transaction);
  }

  Scope all() {
    return new Scope(IntStream.range(0, history.size()).toArray(), sortedSteps);
  }

  /// Returns the scope of some transactions, which are in ascending order.
  Scope only(int[] transactions) {
    return new Scope(
        transactions,
        IntStream.of(transactions)
            .flatMap(history::stepsOf)
            .boxed()
            .sorted(Comparator.comparingInt(history::list).thenComparingInt(this::rank))
            .mapToInt(Integer::intValue)
            .toArray());
  }
}
