package dev.labrys.checker.isolation;

import dev.labrys.checker.internal.IntList;
import dev.labrys.checker.internal.LongIntMap;
import dev.labrys.checker.isolation.Level.Isolation;
import java.util.Arrays;
import java.util.BitSet;

/// Verifies a certificate by executing the transactions in its order. It knows nothing about
/// dependencies, so a mistake in deriving them can't make an invalid history pass.
///
/// A rejected certificate says nothing about the history, which may have another. It is a bug in
/// the checker, so this class throws.
final class OrderVerifier {
  private static final int NONE = -1;

  private final Transactions history;
  private final Level level;
  private final BitSet begun = new BitSet();
  private final BitSet committed = new BitSet();

  /// The current length of each list, and its last appender.
  private final int[] lengths;

  private final int[] appenders;

  /// How many of the first elements of each list are those of its longest read.
  private final int[] agreed;

  /// The lengths that each list has had between two transactions, from its offset on.
  private final BitSet versions = new BitSet();

  private final int[] offsets;

  /// The length of each step's list when its transaction began.
  private final int[] snapshots;

  /// The latest acknowledged transaction of the same session before each one.
  private final int[] predecessors;

  /// The first acknowledged transaction that has not committed.
  private int firstOwed;

  private OrderVerifier(Transactions history, Level level) {
    this.history = history;
    this.level = level;
    lengths = new int[history.lists()];
    agreed = new int[history.lists()];
    appenders = new int[history.lists()];
    Arrays.fill(appenders, NONE);
    offsets = new int[history.lists() + 1];
    for (int list = 0; list < history.lists(); list++) {
      versions.set(offsets[list]);
      offsets[list + 1] = offsets[list] + history.longestRead(list).size() + 1;
    }
    snapshots = new int[history.steps()];
    predecessors = new int[history.size()];
    LongIntMap latest = new LongIntMap();
    for (int transaction = 0; transaction < history.size(); transaction++) {
      predecessors[transaction] = latest.get(history.session(transaction));
      if (history.isAcknowledged(transaction)) {
        latest.put(history.session(transaction), transaction);
      }
    }
  }

  /// @param events `2t` for the beginning of transaction `t`, and `2t + 1` for its commit
  /// @throws IllegalStateException if the history does not have the level in this order
  static void verify(Transactions history, Level level, int[] events) {
    OrderVerifier verifier = new OrderVerifier(history, level);
    for (int i = 0; i < events.length; i++) {
      int transaction = events[i] / 2;
      if (events[i] % 2 == 0) {
        verifier.begin(transaction);
      } else {
        verifier.require(
            level.isolation() == Isolation.SNAPSHOT || (i > 0 && events[i - 1] == events[i] - 1),
            transaction,
            "overlaps another");
        verifier.commit(transaction);
      }
    }
    verifier.require(!verifier.owesCommit(), verifier.firstOwed, "never commits");
  }

  private void begin(int transaction) {
    require(!begun.get(transaction) && !history.hasFailed(transaction), transaction, "can't begin");
    begun.set(transaction);
    int previous = predecessors[transaction];
    require(
        switch (level.order()) {
          case ANY -> true;
          case SESSION -> previous == LongIntMap.ABSENT || committed.get(previous);
          case REAL_TIME -> !owesCommit() || history.end(firstOwed) >= history.call(transaction);
        },
        transaction,
        "begins too early");
    int end = history.firstStep(transaction + 1);
    for (int step = history.firstStep(transaction); step < end; step++) {
      snapshots[step] = lengths[history.list(step)];
    }
  }

  private boolean owesCommit() {
    while (firstOwed < history.size()
        && (committed.get(firstOwed) || !history.isAcknowledged(firstOwed))) {
      firstOwed++;
    }
    return firstOwed < history.size();
  }

  private void commit(int transaction) {
    require(begun.get(transaction) && !committed.get(transaction), transaction, "can't commit");
    committed.set(transaction);
    int end = history.firstStep(transaction + 1);
    for (int step = history.firstStep(transaction); step < end; step++) {
      if (history.isRead(step)) {
        require(isPossibleRead(step), transaction, "reads another version");
      } else {
        append(step);
      }
    }
    for (int step = history.firstStep(transaction); step < end; step++) {
      int list = history.list(step);
      if (lengths[list] == agreed[list]) {
        versions.set(offsets[list] + lengths[list]);
      }
    }
  }

  private boolean isPossibleRead(int step) {
    int list = history.list(step);
    int length = history.value(step);
    if (history.isDivergent(step) || length > agreed[list]) {
      return false;
    }
    if (appenders[list] == history.owner(step)) {
      return length == lengths[list];
    }
    return level.isolation() == Isolation.READ_COMMITTED
        ? versions.get(offsets[list] + length)
        : length == snapshots[step];
  }

  private void append(int step) {
    int list = history.list(step);
    int owner = history.owner(step);
    require(
        appenders[list] == owner || lengths[list] == snapshots[step],
        owner,
        "overlaps another appender");
    appenders[list] = owner;
    IntList longest = history.longestRead(list);
    int position = lengths[list]++;
    if (agreed[list] == position
        && position < longest.size()
        && longest.get(position) == history.value(step)) {
      agreed[list]++;
    }
  }

  private void require(boolean condition, int transaction, String problem) {
    if (!condition) {
      throw new IllegalStateException(
          "invalid certificate of %s: operation %d %s"
              .formatted(level, history.index(transaction), problem));
    }
  }
}
