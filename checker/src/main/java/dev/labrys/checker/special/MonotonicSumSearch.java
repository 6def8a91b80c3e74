package dev.labrys.checker.special;

import dev.labrys.checker.internal.LongIntMap;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Searches for an order of the reads and changes of a non-decreasing sum.
///
/// The totals determine the order of the reads. The search advances from one total to the next,
/// tracking every set of changes that may precede it. There are few such sets: most changes
/// definitely do or definitely do not precede a total, and a set that is subsumed by another is
/// dropped.
final class MonotonicSumSearch {
  /// The number of sets tracked in a first, fast pass, which usually finds an order.
  private static final int FIRST_PASS_SETS = 64;

  private static final int MAX_SETS = 1 << 14;
  private static final int MAX_FOUND = 1 << 16;
  private static final long MAX_STEPS = 1 << 22;

  /// The cost of choosing optional changes, in steps.
  private static final int OPTIONAL_STEP_COST = 64;

  private final CounterOperations sums;
  private final SearchLimits limits;
  private final ObservedCounterTotals totals;

  /// For each total, the maximum that optional changes can contribute to it and to all later
  /// totals.
  private final long[] maxOptional;

  private OpenChanges open;
  private OptionalChanges optional;
  private boolean isComplete;
  private boolean isLimitReached;

  // The search for the next total.
  private final List<Candidate> next = new ArrayList<>();
  private LongIntMap indices = new LongIntMap();
  private int index;
  private Candidate from;
  private int bound;
  private int freeCount;
  private long steps;

  // The changes to choose from, and for each the bit of an equal one that comes first.
  private final int[] free = new int[OpenChanges.MAX];
  private final long[] previousEqual = new long[OpenChanges.MAX];
  private final long[] freeSum = new long[OpenChanges.MAX + 1];

  /// A set of changes that precede a total.
  ///
  /// @param changes the bits of the open changes in the set; bits are reused at later totals
  /// @param used the usage counts of the optional changes
  /// @param optionalSum the sum of the optional changes used
  /// @param uses the number of optional changes used
  /// @param previous the set for the previous total
  // Safe: instances are never compared, and their arrays are never modified.
  @SuppressWarnings("ArrayRecordComponent")
  private record Candidate(
      long changes, int[] used, long optionalSum, int uses, @Nullable Candidate previous) {
    int size() {
      return Long.bitCount(changes);
    }
  }

  MonotonicSumSearch(CounterOperations sums, SearchLimits limits) {
    this.sums = sums;
    this.limits = limits;
    totals = new ObservedCounterTotals(sums);
    open = new OpenChanges(sums);
    optional = new OptionalChanges(sums);
    maxOptional = new long[totals.count()];
    from = new Candidate(0, optional.none(), 0, 0, null);
  }

  /// Searches until it has a result or reaches the limits.
  SumResult search() {
    computeMaxOptional();
    SumResult result = search(FIRST_PASS_SETS);
    boolean isInconclusive = result instanceof SumResult.Stuck && !isComplete && !isLimitReached;
    return isInconclusive ? search(MAX_SETS) : result;
  }

  private void computeMaxOptional() {
    for (int i = 0; i < totals.count(); i++) {
      open.advanceTo(totals.latestCall(i), -1);
      maxOptional[i] = totals.total(i) - open.returnedSum();
    }
    for (int i = totals.count() - 2; i >= 0; i--) {
      maxOptional[i] = Math.min(maxOptional[i], maxOptional[i + 1]);
    }
  }

  private SumResult search(int maxSets) {
    open = new OpenChanges(sums);
    optional = new OptionalChanges(sums);
    isComplete = true;
    List<Candidate> last = List.of(new Candidate(0, optional.none(), 0, 0, null));
    for (index = 0; index < totals.count(); index++) {
      boolean hasRoom = open.advanceTo(totals.latestCall(index), totals.earliestReturn(index));
      optional.advanceTo(totals.earliestReturn(index));
      isComplete &= hasRoom && !optional.isAnyCalled();
      next.clear();
      indices = new LongIntMap();
      steps = 0;
      for (int i = 0; i < last.size() && hasRoom && !isLimitReached; i++) {
        expand(last.get(i));
        isLimitReached = (index + i) % 64 == 63 && limits.isReached();
      }
      if (next.isEmpty() || isLimitReached) {
        return new SumResult.Stuck(firstUnreached(), isComplete && !isLimitReached);
      }
      last = prune(maxSets);
    }
    return new SumResult.Found(order(last.get(0)));
  }

  /// Returns the first read to return among those that the search did not get past.
  private int firstUnreached() {
    int first = totals.reads(index)[0];
    for (int i = index; i < totals.count(); i++) {
      for (int read : totals.reads(i)) {
        first = sums.partition().returnAt(read) < sums.partition().returnAt(first) ? read : first;
      }
    }
    return first;
  }

  /// Finds all sets of changes that can come before the current total, after those of the last one.
  private void expand(Candidate step) {
    from = step;
    long set = step.changes() & open.carriedOver();
    long sum = 0;
    int latestCall = 0;
    for (int i = 0; i < open.size; i++) {
      if ((set & open.bit[i]) != 0) {
        sum += open.amount[i];
        latestCall = Math.max(latestCall, open.callAt[i]);
      }
    }
    // The first change that comes later bounds the others: they were called before it returned.
    for (int first = 0; first <= open.size; first++) {
      if (first < open.size && (set & open.bit[first]) != 0) {
        continue;
      }
      bound = first < open.size ? open.returnAt[first] : Integer.MAX_VALUE;
      if (latestCall < bound) {
        findFree(first, set);
        steps += freeCount;
        choose(0, set, sum);
      }
      if (first < open.size) {
        set |= open.bit[first];
        sum += open.amount[first];
        latestCall = Math.max(latestCall, open.callAt[first]);
      }
    }
  }

  /// Finds the changes that may precede the current total, given that change `first` follows it.
  /// Equal changes are used in return order.
  private void findFree(int first, long set) {
    freeCount = 0;
    for (int i = first + 1; i < open.size; i++) {
      boolean isFree = (set & open.bit[i]) == 0 && open.callAt[i] < bound;
      if (isFree && open.amount[i] != open.amount[first]) {
        int other = freeCount - 1;
        while (other >= 0 && open.amount[free[other]] != open.amount[i]) {
          other--;
        }
        previousEqual[freeCount] = other < 0 ? 0 : open.bit[free[other]];
        free[freeCount++] = i;
      }
    }
    freeSum[freeCount] = 0;
    for (int i = freeCount - 1; i >= 0; i--) {
      freeSum[i] = freeSum[i + 1] + open.amount[free[i]];
    }
  }

  /// Chooses among the free changes starting at `position`.
  private void choose(int position, long set, long sum) {
    long rest = totals.total(index) - open.returnedSum() - sum;
    boolean isPossible =
        rest >= from.optionalSum() && rest - freeSum[position] <= maxOptional[index];
    if (!isPossible || ++steps > MAX_STEPS || next.size() > MAX_FOUND) {
      isComplete &= !isPossible;
      return;
    }
    if (position == freeCount || rest == from.optionalSum()) {
      add(set, rest);
      return;
    }
    int change = free[position];
    if ((set & previousEqual[position]) == previousEqual[position]) {
      choose(position + 1, set | open.bit[change], sum + open.amount[change]);
    }
    choose(position + 1, set, sum);
  }

  private void add(long set, long optionalSum) {
    int[] used = from.used();
    int uses = from.uses();
    if (optionalSum > from.optionalSum()) {
      steps += OPTIONAL_STEP_COST;
      used = optional.use(used, optionalSum - from.optionalSum(), bound);
      if (used == null) {
        return;
      }
      uses = Arrays.stream(used).sum();
    }
    int position = indices.get(set);
    if (position == LongIntMap.ABSENT) {
      indices.put(set, next.size());
      next.add(new Candidate(set, used, optionalSum, uses, from));
    } else if (uses < next.get(position).uses()) {
      next.set(position, new Candidate(set, used, optionalSum, uses, from));
    }
  }

  /// Returns at most `max` sets to continue with, omitting subsumed ones.
  private List<Candidate> prune(int max) {
    List<Candidate> best = new ArrayList<>();
    for (Candidate step : next) {
      if (!isSubsumed(step)) {
        best.add(step);
      }
    }
    if (best.size() > max) {
      best.sort(Comparator.comparingInt(Candidate::uses).thenComparingInt(Candidate::size));
      best.subList(max, best.size()).clear();
      isComplete = false;
    }
    return best;
  }

  /// Returns whether another set subsumes this one: it has a change that returns earlier than an
  /// equal one, or a required one in place of an optional one.
  private boolean isSubsumed(Candidate step) {
    for (int i = 0; i < open.size; i++) {
      if ((step.changes() & open.bit[i]) != 0) {
        continue;
      }
      long extendedSet = step.changes() | open.bit[i];
      Candidate superset = step.uses() == 0 ? null : find(extendedSet);
      if (superset != null && optional.hasSpare(step.used(), superset.used(), open.amount[i])) {
        return true;
      }
      for (int later = i + 1; later < open.size; later++) {
        boolean isEqual =
            open.amount[later] == open.amount[i] && (step.changes() & open.bit[later]) != 0;
        Candidate other = isEqual ? find(extendedSet & ~open.bit[later]) : null;
        if (other != null && other.uses() <= step.uses()) {
          return true;
        }
      }
    }
    return false;
  }

  private @Nullable Candidate find(long set) {
    int position = indices.get(set);
    return position == LongIntMap.ABSENT ? null : next.get(position);
  }

  /// Returns the operations in order. Between two totals, changes are in call order.
  private int[] order(Candidate end) {
    Deque<Candidate> path = new ArrayDeque<>();
    for (Candidate step = end; step != null; step = step.previous()) {
      path.push(step);
    }
    int[] used = path.pop().used();
    int returned = 0;
    open = new OpenChanges(sums);
    Set<Integer> order = new LinkedHashSet<>();
    for (int i = 0; i < totals.count(); i++) {
      open.advanceTo(totals.latestCall(i), totals.earliestReturn(i));
      Candidate step = path.pop();
      IntStream.concat(open.with(step.changes(), returned), optional.between(used, step.used()))
          .sorted()
          .forEach(order::add);
      Arrays.stream(totals.reads(i)).forEach(order::add);
      used = step.used();
      returned = open.returned();
    }
    open.advanceTo(Integer.MAX_VALUE, Integer.MAX_VALUE);
    open.with(0, returned).sorted().forEach(order::add);
    return insertNoOps(order);
  }

  /// Adds the operations that neither change nor read the sum, each as late as possible.
  private int[] insertNoOps(Set<Integer> order) {
    Partition partition = sums.partition();
    int[] noOps =
        sums.byReturn(
            IntStream.range(0, partition.size())
                .filter(i -> sums.isNoOp(i) && partition.isRequired(i)));
    IntStream.Builder all = IntStream.builder();
    int at = 0;
    for (int operation : order) {
      while (at < noOps.length && partition.returnAt(noOps[at]) <= partition.callAt(operation)) {
        all.add(noOps[at++]);
      }
      all.add(operation);
    }
    return IntStream.concat(all.build(), Arrays.stream(noOps, at, noOps.length)).toArray();
  }
}
