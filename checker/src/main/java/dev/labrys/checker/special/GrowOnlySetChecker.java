package dev.labrys.checker.special;

import dev.labrys.checker.internal.ImpossibleReads;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.internal.ValueInterner;
import dev.labrys.checker.model.SetModel;
import dev.labrys.checker.model.Shape;
import dev.labrys.checker.model.Shape.Registers.Transaction;
import dev.labrys.history.Value;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks linearizability of a grow-only set history in which each element is added once and every
/// read returns the whole set.
///
/// The sets that were read must form a chain: each includes the smaller ones. That orders the
/// reads, and determines for each element the reads between which it was added. [PrecedenceGraph]
/// then solves these constraints. An optional addition can be omitted if no read saw it; otherwise
/// it has taken effect.
///
/// Other sets and registers are only scanned by [ImpossibleReads].
final class GrowOnlySetChecker implements SpecializedAlgorithm {
  private static final int NONE = -1;

  private final Shape.Registers shape;

  GrowOnlySetChecker(Shape.Registers shape) {
    this.shape = shape;
  }

  @Override
  public String name() {
    return "comparison of reads";
  }

  @Override
  public @Nullable SearchAnswer decide(Partition partition, SearchLimits limits) {
    ValueInterner values = new ValueInterner(partition.size());
    int[] adds = new int[partition.size()];
    long[] reads = new long[partition.size()];
    @Nullable Set<?>[] observed = new Set<?>[partition.size()];
    int readCount = 0;
    Arrays.fill(adds, NONE);
    for (int i = 0; i < partition.size(); i++) {
      if (limits.isReachedAt(i)) {
        return null;
      }
      if (!(shape.interpret().apply(partition.call(i)) instanceof Transaction access)) {
        return ImpossibleReads.find(shape, partition, limits);
      }
      if (access.isFullRead() && access.written().isEmpty()) {
        observed[i] = access.observed().keySet();
        reads[readCount++] = ((long) access.observed().size() << 32) | i;
      } else if (!isAddition(access) || !isAddedOnce(access, i, values, adds)) {
        return ImpossibleReads.find(shape, partition, limits);
      }
    }
    Arrays.sort(reads, 0, readCount);
    return new Solver(partition, values, adds, observed).decide(Arrays.copyOf(reads, readCount));
  }

  /// Returns whether `access` adds one element. Observing the element as absent adds no constraint,
  /// because it is added once and never removed.
  private static boolean isAddition(Transaction access) {
    return access.written().size() == 1
        && access.written().containsValue(SetModel.PRESENT)
        && !access.observed().containsValue(SetModel.PRESENT);
  }

  private static boolean isAddedOnce(
      Transaction access, int add, ValueInterner values, int[] adds) {
    int element = values.number(access.written().keySet().iterator().next());
    if (adds[element] != NONE) {
      return false;
    }
    adds[element] = add;
    return true;
  }

  private static final class Solver {
    private final Partition partition;
    private final ValueInterner values;
    private final int[] adds;
    private final @Nullable Set<?>[] observed;

    Solver(Partition partition, ValueInterner values, int[] adds, @Nullable Set<?>[] observed) {
      this.partition = partition;
      this.values = values;
      this.adds = adds;
      this.observed = observed;
    }

    SearchAnswer decide(long[] reads) {
      PrecedenceGraph precedence =
          new PrecedenceGraph(partition, ChangeReadLayers.extraVertices(reads.length + 1));
      ChangeReadLayers levels = new ChangeReadLayers(precedence, partition.size());
      boolean[] isPlaced = new boolean[values.size()];
      boolean[] isIncluded = new boolean[partition.size()];
      Set<?> previous = Set.of();
      int previousRead = NONE;
      for (long key : reads) {
        int read = (int) key;
        Set<?> current = observedElements(read);
        if (!current.containsAll(previous)) {
          return incomparableReadsViolation(previousRead, read);
        }
        if (current.size() > previous.size()) {
          levels.nextLayer();
          SearchAnswer violation = placeNew(current, levels, isPlaced, isIncluded, read);
          if (violation != null) {
            return violation;
          }
        }
        isIncluded[read] = true;
        levels.addRead(read);
        previous = current;
        previousRead = read;
      }
      for (int element = 0; element < isPlaced.length; element++) {
        if (!isPlaced[element] && partition.isRequired(adds[element])) {
          isIncluded[adds[element]] = true;
          levels.addTrailingChange(adds[element]);
        }
      }
      return precedence.solve(isIncluded);
    }

    private @Nullable SearchAnswer placeNew(
        Set<?> current,
        ChangeReadLayers levels,
        boolean[] isPlaced,
        boolean[] isIncluded,
        int read) {
      for (Object value : current) {
        int element = values.number((Value) value);
        if (element >= isPlaced.length) {
          return new SearchAnswer.Contradiction(
              "%s was seen in the set but never added".formatted(value), new int[] {read});
        }
        if (!isPlaced[element]) {
          isPlaced[element] = true;
          isIncluded[adds[element]] = true;
          levels.addChange(adds[element]);
        }
      }
      return null;
    }

    private Set<?> observedElements(int read) {
      Set<?> set = observed[read];
      if (set == null) {
        throw new IllegalStateException("operation " + read + " is not a read");
      }
      return set;
    }

    private SearchAnswer incomparableReadsViolation(int one, int other) {
      return new SearchAnswer.Contradiction(
          "two reads each saw an element that the other did not", new int[] {one, other});
    }
  }
}
