package dev.labrys.checker;

import dev.labrys.checker.evidence.CallValueFootprint;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Shape;
import dev.labrys.checker.special.MonotonicCounterChecker;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Shortens a counterexample for a register-like or counter model to a suffix. Most earlier
/// operations only determine the value at the start of that suffix.
///
/// Cut any linearization at some point in time. Operations that returned before the cut are in the
/// first part, operations called after it are in the second, and operations open at the cut may be
/// in either. The second part is therefore a linearization of the later operations, with the open
/// ones treated as optional, starting from *some* value. If no such linearization exists for any
/// starting value, the history is not linearizable. Values that are never observed are equivalent,
/// so it suffices to try the observed values, one unobserved value, and the real initial value. For
/// sums, it suffices to find two conflicting reads, since their difference does not depend on the
/// starting value.
///
/// @param <S> the state of the model
final class SuffixMinimizer<S> {
  /// The maximum number of starting values to try. Each one costs a separate check.
  private static final int MAX_VALUES = 24;

  private static final Value UNOBSERVED = new Value.Symbol("unseen");

  private final PartitionChecker<S> checker;
  private final SearchLimits limits;
  private final long maxConfigurations;

  SuffixMinimizer(PartitionChecker<S> checker, SearchLimits limits, long maxConfigurations) {
    this.checker = checker;
    this.limits = limits;
    this.maxConfigurations = maxConfigurations;
  }

  /// Returns the shortest suffix of `nonLinearizable` that is non-linearizable for every starting
  /// value, or `nonLinearizable` itself if there is none.
  Partition of(Partition nonLinearizable) {
    if (!(checker.shape() instanceof Shape.Cell || checker.shape() instanceof Shape.Sum)) {
      return nonLinearizable;
    }
    // Start with short suffixes, which are cheap to check.
    Partition shortest = nonLinearizable;
    int tooShort = 0;
    int longEnough = 2;
    while (longEnough < nonLinearizable.size() && !limits.isReached()) {
      shortest = suffix(nonLinearizable, longEnough);
      if (isNonLinearizable(shortest)) {
        break;
      }
      shortest = nonLinearizable;
      tooShort = longEnough;
      longEnough *= 2;
    }
    while (shortest != nonLinearizable && longEnough - tooShort > 1 && !limits.isReached()) {
      int middle = (tooShort + longEnough) >>> 1;
      Partition part = suffix(nonLinearizable, middle);
      if (isNonLinearizable(part)) {
        shortest = part;
        longEnough = middle;
      } else {
        tooShort = middle;
      }
    }
    return shortest;
  }

  /// Returns the last `length` operations called, plus those pending at that time.
  private Partition suffix(Partition whole, int length) {
    return suffixFrom(whole, whole.callAt(whole.size() - length));
  }

  private Partition suffixFrom(Partition whole, int position) {
    int[] deadlines = new int[whole.size()];
    for (int i = 0; i < deadlines.length; i++) {
      if (whole.returnAt(i) < position) {
        deadlines[i] = -1;
      } else {
        deadlines[i] = whole.callAt(i) < position ? Operation.NEVER : whole.returnAt(i);
      }
    }
    return CallValueFootprint.withoutUnobserved(
        whole.withDeadlines(deadlines, checker.model()), checker.model());
  }

  /// Returns whether `part` is non-linearizable from every initial value.
  boolean isNonLinearizable(Partition part) {
    if (checker.shape() instanceof Shape.Sum sums) {
      return new MonotonicCounterChecker(sums, checker.model()).hasContradictoryReads(part, limits);
    }
    Set<Value> starts = new LinkedHashSet<>();
    starts.add(UNOBSERVED);
    for (int i = 0; i < part.size(); i++) {
      CallValueFootprint footprint = CallValueFootprint.of(checker.shape(), part.call(i));
      if (footprint == null) {
        return false;
      }
      starts.addAll(footprint.observed());
    }
    if (starts.size() > MAX_VALUES || !isNonLinearizable(checker, part)) {
      return false;
    }
    List<PartitionChecker<S>> checkers = new ArrayList<>();
    for (Value start : starts) {
      PartitionChecker<S> from = checker.startingFrom(start);
      if (from == null) {
        return false;
      }
      checkers.add(from);
    }
    return checkers.stream().allMatch(from -> isNonLinearizable(from, part));
  }

  private boolean isNonLinearizable(PartitionChecker<S> from, Partition part) {
    return from.decide(part, limits, maxConfigurations).answer()
        instanceof SearchAnswer.Contradiction;
  }
}
