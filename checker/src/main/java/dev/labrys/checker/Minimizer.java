package dev.labrys.checker;

import dev.labrys.checker.evidence.CallValueFootprint;
import dev.labrys.checker.internal.Decision;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Operation;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Shrinks a non-linearizable partition to a small subset that is still non-linearizable.
///
/// Operations cannot be dropped arbitrarily: any read becomes invalid once its write is removed.
/// Each step therefore only relaxes the history, so that any remaining contradiction explains the
/// original one. There are two such steps: making a required operation optional, which removes it
/// if it is a read, and dropping an optional operation whose effect was never observed
/// ([CallValueFootprint]). For example, they reduce this sequential history of a register:
///
/// ```
/// write 1, read 1, write 2, write 3, read 1   The last read is stale.
/// write 1,         write 2, write 3, read 1   The first read became optional, and was removed.
/// write 1,                  write 3, read 1   The write of 2 became optional, and is unobserved.
/// ```
///
/// Making any of the remaining operations optional would resolve the contradiction.
///
/// As in delta debugging, operations are relaxed in chunks, whose size is halved when no chunk can
/// be relaxed. The [PartitionChecker] checks each candidate with a small budget, and the candidate
/// is kept only if it is proven non-linearizable. A check that runs out of budget can therefore
/// make the result larger, but never wrong.
///
/// For register-like models, the history is first reduced to a suffix ([SuffixMinimizer]), and then
/// all operations on irrelevant values are dropped ([ValueMinimizer]).
///
/// @param <S> the state of the model
final class Minimizer<S> {
  /// The maximum number of configurations per check of a candidate. Checks get harder as more
  /// operations become optional. A candidate that exceeds the limit is rejected.
  private static final long MAX_CONFIGURATIONS = 1 << 12;

  private static final long MAX_TRANSACTION_CONFIGURATIONS = 1 << 14;

  private static final int WINDOW = 64;

  private final PartitionChecker<S> checker;
  private final SearchLimits limits;

  Minimizer(PartitionChecker<S> checker, SearchLimits limits) {
    this.checker = checker;
    this.limits = limits;
  }

  /// The minimized partition.
  ///
  /// @param failsFromAnyState whether it is non-linearizable from every initial state
  record Minimal(Partition partition, boolean failsFromAnyState) {}

  /// @param hint operations that are likely to form a complete counterexample; may be empty
  Minimal minimize(Partition nonLinearizable, int[] hint) {
    Minimal hinted = minimizeFromHint(nonLinearizable, hint);
    if (hinted != null) {
      return hinted;
    }
    Minimal suffix = minimizeSuffix(nonLinearizable);
    if (suffix != null) {
      return suffix;
    }
    Partition whole = CallValueFootprint.withoutUnobserved(nonLinearizable, checker.model());
    return new Minimal(relax(whole, this::isNonLinearizable), false);
  }

  /// Returns a minimized suffix that is non-linearizable for every initial state, or null if there
  /// is none.
  private @Nullable Minimal minimizeSuffix(Partition nonLinearizable) {
    SuffixMinimizer<S> suffixes = new SuffixMinimizer<>(checker, limits, MAX_CONFIGURATIONS);
    Partition suffix = suffixes.of(nonLinearizable);
    return suffix == nonLinearizable
        ? null
        : new Minimal(relax(suffix, suffixes::isNonLinearizable), true);
  }

  /// Returns the partition reduced to the given operations, or null if they cannot be shown to
  /// conflict.
  @Nullable Minimal minimizeFromHint(Partition nonLinearizable, int[] hint) {
    if (hint.length == 0) {
      return null;
    }
    if (checker.shape() instanceof Shape.Sum) {
      int last = Arrays.stream(hint).map(nonLinearizable::returnAt).max().orElseThrow();
      return minimizeSuffix(nonLinearizable.upTo(last, checker.model()));
    }
    Partition guess = requireOnly(nonLinearizable, hint);
    boolean isGuessInvalid = isNonLinearizable(guess);
    if (!isGuessInvalid || guess.size() > WINDOW) {
      // There are too many optional operations, so drop all operations on other values.
      Partition reduced = ValueMinimizer.restrictTo(nonLinearizable, checker, hint);
      if (isNonLinearizable(reduced)) {
        return new Minimal(relax(reduced, this::isNonLinearizable), false);
      }
    }
    return isGuessInvalid ? new Minimal(relax(guess, this::isNonLinearizable), false) : null;
  }

  /// Returns operations near position `rank` in return order that conflict regardless of all other
  /// operations, or an empty array if none are found.
  int[] findNear(Partition partition, int rank) {
    int[] byReturn = partition.byReturn();
    for (int radius = WINDOW / 4;
        radius <= 2 * WINDOW && !limits.isReached();
        radius += radius / 2) {
      int[] near =
          Arrays.copyOfRange(
              byReturn, Math.max(0, rank - radius), Math.min(byReturn.length, rank + radius));
      Partition relaxed = requireOnly(partition, near);
      // If values repeat, many optional operations remain, and the relaxed check is harder than the
      // original.
      if (relaxed.size() > 2 * near.length) {
        break;
      }
      if (isNonLinearizable(relaxed)) {
        return near;
      }
    }
    return new int[0];
  }

  private Partition relax(Partition nonLinearizable, Predicate<Partition> isNonLinearizable) {
    Partition smallest = ValueMinimizer.shrink(nonLinearizable, checker, isNonLinearizable);
    int chunk = Integer.highestOneBit(Math.max(1, smallest.size()));
    while (chunk >= 1 && !limits.isReached()) {
      Partition smaller = relaxChunks(smallest, chunk, isNonLinearizable);
      boolean madeProgress = smaller != smallest;
      smallest = smaller;
      if (!madeProgress || chunk > smallest.size()) {
        chunk /= 2;
      }
    }
    // Removals that became optional may no longer be needed.
    return ValueMinimizer.shrink(smallest, checker, isNonLinearizable);
  }

  /// Makes each chunk of operations optional if the contradiction remains without it.
  private Partition relaxChunks(
      Partition start, int chunk, Predicate<Partition> isNonLinearizable) {
    Partition smallest = start;
    int from = 0;
    while (from < smallest.size() && !limits.isReached()) {
      int to = Math.min(smallest.size(), from + chunk);
      Partition candidate = relaxRange(smallest, from, to);
      if (candidate.required() < smallest.required() && isNonLinearizable.test(candidate)) {
        // Later operations shifted by at most the number removed. Revisiting some is harmless.
        from = Math.max(0, to - (smallest.size() - candidate.size()));
        smallest = candidate;
      } else {
        from = to;
      }
    }
    return smallest;
  }

  private Partition relaxRange(Partition partition, int from, int to) {
    int[] deadlines = new int[partition.size()];
    for (int i = 0; i < deadlines.length; i++) {
      deadlines[i] = i >= from && i < to ? Operation.NEVER : partition.returnAt(i);
    }
    return CallValueFootprint.withoutUnobserved(
        partition.withDeadlines(deadlines, checker.model()), checker.model());
  }

  private Partition requireOnly(Partition partition, int[] operations) {
    int[] deadlines = new int[partition.size()];
    Arrays.fill(deadlines, Operation.NEVER);
    for (int operation : operations) {
      deadlines[operation] = partition.returnAt(operation);
    }
    return CallValueFootprint.withoutUnobserved(
        partition.withDeadlines(deadlines, checker.model()), checker.model());
  }

  private boolean isNonLinearizable(Partition partition) {
    long effort =
        checker.shape() instanceof Shape.Registers
            ? MAX_TRANSACTION_CONFIGURATIONS
            : MAX_CONFIGURATIONS;
    Decision decision = checker.decide(partition, limits, effort);
    return decision.answer() instanceof SearchAnswer.Contradiction;
  }
}
