package dev.labrys.checker.special;

import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.internal.ValueInterner;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Checks linearizability of a register history in which no value is written twice (after Gibbons
/// and Korach, "Testing Shared Memories", 1997, extended to swaps).
///
/// With one writer per value, the writer that each read saw is known, so a linearization is a
/// sequence of *blocks*: a write, the reads of its value, the swap that replaced it, the reads of
/// that value, and so on. Only the order of the blocks remains to be found. Block A must precede
/// block B if an operation of A returned before one of B was called, that is, if `A.firstReturn <
/// B.lastCall`. A cycle in this relation contains a cycle of length two: for any two pairs A→B and
/// C→D, A→D or C→B holds as well, which shortens every longer cycle. Kahn's algorithm on the two
/// bounds is therefore sufficient.
///
/// For example, a client writes 1, then writes 2, and then reads 1. The first write and the read
/// form one block, and the second write forms another. The first block must precede the second,
/// because the write of 1 returned before the write of 2 was called. The second must also precede
/// the first, because the write of 2 returned before the read was called. The history is therefore
/// not linearizable. If the two writes had overlapped, the first constraint would not exist, and
/// the block of 2 could come first.
///
/// An optional operation can be omitted if no operation sees its value, as this changes no result;
/// otherwise it has taken effect.
final class UniqueValueRegisterChecker implements SpecializedAlgorithm {
  private static final int NONE = -1;
  private static final int INITIAL = 0;

  private final Shape.Cell shape;

  UniqueValueRegisterChecker(Shape.Cell shape) {
    this.shape = shape;
  }

  @Override
  public String name() {
    return "unique-value zones";
  }

  @Override
  public @Nullable SearchAnswer decide(Partition partition, SearchLimits limits) {
    return new Solver(partition).decide(limits);
  }

  private final class Solver {
    private final Partition partition;
    private final ValueInterner values;

    /// The value that each operation saw and the value it wrote, or NONE.
    private final int[] observed;

    private final int[] written;

    /// The operations that wrote each value and that swapped it for another.
    private int[] writerOf = {};

    private int[] swapperOf = {};

    /// The reads of each value, as a range of `reads`.
    private int[] readOffsets = {};

    private int[] reads = {};

    /// The value of each block's root, and the bounds of each block.
    private int[] root = {};

    private int[] firstReturn = {};
    private int[] lastCall = {};
    private int blocks;

    Solver(Partition partition) {
      this.partition = partition;
      values = new ValueInterner(partition.size());
      observed = new int[partition.size()];
      written = new int[partition.size()];
    }

    @Nullable SearchAnswer decide(SearchLimits limits) {
      if (!interpret(limits) || !dropUnobserved(limits)) {
        return null;
      }
      SearchAnswer violation = assignRoles();
      if (violation != null) {
        return violation instanceof SearchAnswer.Undecided ? null : violation;
      }
      sortReads();
      violation = computeBlocks();
      return violation != null ? violation : orderBlocks();
    }

    private boolean interpret(SearchLimits limits) {
      values.number(shape.initial());
      for (int i = 0; i < partition.size(); i++) {
        if (limits.isReachedAt(i)) {
          return false;
        }
        observed[i] = NONE;
        written[i] = NONE;
        switch (shape.interpret().apply(partition.call(i))) {
          case Shape.Cell.Read read -> observed[i] = values.number(read.value());
          case Shape.Cell.Write write -> written[i] = values.number(write.value());
          case Shape.Cell.Swap swapped -> {
            observed[i] = values.number(swapped.from());
            written[i] = values.number(swapped.to());
          }
          case Shape.Cell.Nothing nothing -> {
            if (partition.isRequired(i)) {
              return false;
            }
          }
          case Shape.Cell.Other other -> {
            return false;
          }
        }
      }
      return true;
    }

    /// Omits optional operations whose value no remaining operation sees.
    private boolean dropUnobserved(SearchLimits limits) {
      boolean[] isObserved = new boolean[values.size()];
      int optional = 0;
      for (int i = 0; i < observed.length; i++) {
        if (!partition.isRequired(i)) {
          optional++;
        } else if (observed[i] != NONE) {
          isObserved[observed[i]] = true;
        }
      }
      boolean[] isKept = new boolean[optional == 0 ? 0 : observed.length];
      boolean madeProgress = optional > 0;
      int steps = 0;
      while (madeProgress) {
        madeProgress = false;
        for (int i = observed.length - 1; i >= 0; i--) {
          if (limits.isReachedAt(steps++)) {
            return false;
          }
          if (!partition.isRequired(i)
              && !isKept[i]
              && written[i] != NONE
              && isObserved[written[i]]) {
            isKept[i] = true;
            madeProgress = true;
            if (observed[i] != NONE) {
              isObserved[observed[i]] = true;
            }
          }
        }
      }
      for (int i = 0; i < isKept.length; i++) {
        if (!partition.isRequired(i) && !isKept[i]) {
          observed[i] = NONE;
          written[i] = NONE;
        }
      }
      return true;
    }

    /// Determines the role of each operation. Returns [SearchAnswer.Undecided] if a value has two
    /// writers.
    private @Nullable SearchAnswer assignRoles() {
      writerOf = new int[values.size()];
      swapperOf = new int[values.size()];
      Arrays.fill(writerOf, NONE);
      Arrays.fill(swapperOf, NONE);
      for (int i = 0; i < observed.length; i++) {
        if (written[i] == NONE) {
          continue;
        }
        if (written[i] == INITIAL || writerOf[written[i]] != NONE) {
          return SearchAnswer.Undecided.INSTANCE;
        }
        writerOf[written[i]] = i;
      }
      for (int i = 0; i < observed.length; i++) {
        if (observed[i] == NONE) {
          continue;
        }
        if (observed[i] != INITIAL && writerOf[observed[i]] == NONE) {
          return contradiction(
              "%s was seen, but no write of it can have taken effect"
                  .formatted(describe(observed[i])),
              i);
        }
        if (written[i] != NONE) {
          if (swapperOf[observed[i]] != NONE) {
            String reason = "two operations replaced the same %s".formatted(describe(observed[i]));
            return contradiction(reason, swapperOf[observed[i]], i);
          }
          swapperOf[observed[i]] = i;
        }
      }
      return null;
    }

    private void sortReads() {
      readOffsets = new int[values.size() + 1];
      for (int i = 0; i < observed.length; i++) {
        if (observed[i] != NONE && written[i] == NONE) {
          readOffsets[observed[i] + 1]++;
        }
      }
      for (int value = 0; value < values.size(); value++) {
        readOffsets[value + 1] += readOffsets[value];
      }
      reads = new int[readOffsets[values.size()]];
      int[] next = readOffsets.clone();
      for (int i = 0; i < observed.length; i++) {
        if (observed[i] != NONE && written[i] == NONE) {
          reads[next[observed[i]]++] = i;
        }
      }
    }

    /// Finds the blocks and their bounds, and checks that each is consistent on its own.
    private @Nullable SearchAnswer computeBlocks() {
      root = new int[values.size()];
      firstReturn = new int[values.size()];
      lastCall = new int[values.size()];
      for (int value = 0; value < values.size(); value++) {
        boolean isRoot =
            value == INITIAL || (writerOf[value] != NONE && observed[writerOf[value]] == NONE);
        if (isRoot) {
          SearchAnswer violation = computeBounds(value);
          if (violation != null) {
            return violation;
          }
        }
      }
      return findCycle();
    }

    /// Returns a contradiction if some swaps form a cycle, since none of them can be first.
    private @Nullable SearchAnswer findCycle() {
      boolean[] reached = new boolean[values.size()];
      for (int block = 0; block < blocks; block++) {
        for (int value = root[block]; value != NONE; value = successor(value)) {
          reached[value] = true;
        }
      }
      int start = 1;
      while (start < values.size() && (writerOf[start] == NONE || reached[start])) {
        start++;
      }
      if (start >= values.size()) {
        return null;
      }
      int[] members = new int[values.size()];
      int count = 0;
      int value = start;
      do {
        members[count++] = writerOf[value];
        value = observed[writerOf[value]];
      } while (value != start);
      return new SearchAnswer.Contradiction(
          "each of these operations requires the value that the next one writes",
          Arrays.copyOf(members, count));
    }

    private int successor(int value) {
      return swapperOf[value] == NONE ? NONE : written[swapperOf[value]];
    }

    private @Nullable SearchAnswer computeBounds(int rootValue) {
      int first = Operation.NEVER;
      int last = -1;
      int lastCaller = NONE;
      int writeLowerBound = -1;
      int writeLowerBoundOperation = NONE;
      if (rootValue == INITIAL) {
        first = -1;
      }
      for (int value = rootValue; value != NONE; value = successor(value)) {
        int writer = value == INITIAL ? NONE : writerOf[value];
        if (writer != NONE) {
          if (partition.returnAt(writer) < last) {
            return orderViolation(writer, lastCaller);
          }
          if (partition.callAt(writer) > last) {
            last = partition.callAt(writer);
            lastCaller = writer;
          }
          first = Math.min(first, partition.returnAt(writer));
        }
        writeLowerBound = last;
        writeLowerBoundOperation = lastCaller;
        for (int r = readOffsets[value]; r < readOffsets[value + 1]; r++) {
          int read = reads[r];
          if (partition.returnAt(read) < writeLowerBound) {
            return orderViolation(read, writeLowerBoundOperation);
          }
          if (partition.callAt(read) > last) {
            last = partition.callAt(read);
            lastCaller = read;
          }
          first = Math.min(first, partition.returnAt(read));
        }
      }
      root[blocks] = rootValue;
      firstReturn[blocks] = first;
      lastCall[blocks] = last;
      blocks++;
      return null;
    }

    private SearchAnswer orderViolation(int later, int earlier) {
      return contradiction(
          "%s depends on %s, which was called only after it returned"
              .formatted(partition.call(later), partition.call(earlier)),
          later,
          earlier);
    }

    /// Repeatedly takes a block that no remaining block must precede.
    private SearchAnswer orderBlocks() {
      long[] byCall = new long[blocks];
      long[] byReturn = new long[blocks];
      for (int block = 0; block < blocks; block++) {
        byCall[block] = ((long) lastCall[block] << 32) | block;
        byReturn[block] = ((long) firstReturn[block] << 32) | block;
      }
      Arrays.sort(byCall);
      Arrays.sort(byReturn);
      boolean[] isOrdered = new boolean[blocks];
      int[] order = new int[blocks];
      int nextCall = 0;
      int nextReturn = 0;
      int second = 1;
      for (int count = 0; count < blocks; count++) {
        while (isOrdered[(int) byReturn[nextReturn]]) {
          nextReturn++;
        }
        while (isOrdered[(int) byCall[nextCall]]) {
          nextCall++;
        }
        int earliest = (int) byReturn[nextReturn];
        int candidate = (int) byCall[nextCall];
        if (lastCall[candidate] > firstReturn[earliest]) {
          // The block that returned first is a special case: its own return does not constrain it.
          second = Math.max(second, nextReturn + 1);
          while (second < blocks && isOrdered[(int) byReturn[second]]) {
            second++;
          }
          if (second < blocks && lastCall[earliest] > firstReturn[(int) byReturn[second]]) {
            return overlapViolation(earliest, (int) byReturn[second]);
          }
          candidate = earliest;
        }
        isOrdered[candidate] = true;
        order[count] = candidate;
      }
      return new SearchAnswer.Linearizable(flatten(order));
    }

    private SearchAnswer overlapViolation(int one, int other) {
      String reason =
          "%s was present both before and after %s"
              .formatted(describe(root[one]), describe(root[other]));
      int[] bounds = {firstToReturn(one), lastCalled(one), firstToReturn(other), lastCalled(other)};
      return new SearchAnswer.Contradiction(
          reason, Arrays.stream(bounds).filter(i -> i != NONE).distinct().sorted().toArray());
    }

    private int firstToReturn(int block) {
      return findMember(block, i -> partition.returnAt(i) == firstReturn[block]);
    }

    private int lastCalled(int block) {
      return findMember(block, i -> partition.callAt(i) == lastCall[block]);
    }

    private int findMember(int block, java.util.function.IntPredicate predicate) {
      for (int value = root[block]; value != NONE; value = successor(value)) {
        if (value != INITIAL && predicate.test(writerOf[value])) {
          return writerOf[value];
        }
        for (int r = readOffsets[value]; r < readOffsets[value + 1]; r++) {
          if (predicate.test(reads[r])) {
            return reads[r];
          }
        }
      }
      return NONE;
    }

    private int[] flatten(int[] order) {
      int[] flat = new int[observed.length];
      int size = 0;
      for (int block : order) {
        for (int value = root[block]; value != NONE; value = successor(value)) {
          if (value != INITIAL) {
            flat[size++] = writerOf[value];
          }
          for (int r = readOffsets[value]; r < readOffsets[value + 1]; r++) {
            flat[size++] = reads[r];
          }
        }
      }
      return Arrays.copyOf(flat, size);
    }

    private String describe(int value) {
      Value cellValue = values.value(value);
      return value == INITIAL ? "the initial value " + cellValue : "value " + cellValue;
    }

    private SearchAnswer contradiction(String reason, int... operations) {
      return new SearchAnswer.Contradiction(reason, operations);
    }
  }
}
