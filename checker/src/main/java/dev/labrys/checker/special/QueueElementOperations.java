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

/// The insertion and removal of each element of a queue whose elements are distinct.
///
/// An optional insertion of an element that was never removed can be omitted, as it is never seen.
/// If the element was removed, its insertion must have taken effect.
final class QueueElementOperations {
  static final int NONE = -1;

  final Partition partition;
  private final ValueInterner values;

  /// The operations that inserted and removed each element, or [#NONE].
  int[] inserter = {};

  int[] remover = {};

  /// Removals that found the container empty, and optional removals that may have taken any
  /// element.
  int[] emptyRemovals = {};

  int[] unknownRemovals = {};

  private QueueElementOperations(Partition partition) {
    this.partition = partition;
    values = new ValueInterner(partition.size());
  }

  /// Returns [QueueElementOperations], or a [SearchAnswer.Contradiction], or null if elements are
  /// not distinct, an operation does not fit, or `limits` are reached.
  static @Nullable Object of(Partition partition, Shape.Sequence shape, SearchLimits limits) {
    QueueElementOperations elements = new QueueElementOperations(partition);
    return elements.parse(shape, limits) ? elements.contradictionOrThis() : null;
  }

  private boolean parse(Shape.Sequence shape, SearchLimits limits) {
    int[] insertions = new int[partition.size()];
    int[] removals = new int[partition.size()];
    int[] empty = new int[partition.size()];
    int[] unknown = new int[partition.size()];
    int emptyCount = 0;
    int unknownCount = 0;
    Arrays.fill(insertions, NONE);
    Arrays.fill(removals, NONE);
    for (int i = 0; i < partition.size(); i++) {
      if (limits.isReachedAt(i)) {
        return false;
      }
      switch (shape.interpret().apply(partition.call(i))) {
        case Shape.Sequence.Insert insert -> insertions[i] = values.number(insert.value());
        case Shape.Sequence.Remove remove -> removals[i] = values.number(remove.value());
        case Shape.Sequence.Empty nothing -> empty[emptyCount++] = i;
        case Shape.Sequence.RemoveUnknown any -> {
          if (partition.isRequired(i)) {
            return false;
          }
          unknown[unknownCount++] = i;
        }
        case Shape.Sequence.Other other -> {
          return false;
        }
      }
    }
    emptyRemovals = Arrays.copyOf(empty, emptyCount);
    unknownRemovals = Arrays.copyOf(unknown, unknownCount);
    return assign(insertions, removals);
  }

  private boolean assign(int[] insertions, int[] removals) {
    inserter = newIndexArray(values.size());
    remover = newIndexArray(values.size());
    for (int i = 0; i < removals.length; i++) {
      if (removals[i] != NONE) {
        if (remover[removals[i]] != NONE) {
          duplicateRemoval = i;
        } else {
          remover[removals[i]] = i;
        }
      }
    }
    for (int i = 0; i < insertions.length; i++) {
      int element = insertions[i];
      if (element == NONE || (!partition.isRequired(i) && remover[element] == NONE)) {
        continue;
      }
      if (inserter[element] != NONE) {
        return false;
      }
      inserter[element] = i;
    }
    removedElements = removals;
    return true;
  }

  private int duplicateRemoval = NONE;
  private int[] removedElements = {};

  private Object contradictionOrThis() {
    if (duplicateRemoval != NONE) {
      int element = removedElements[duplicateRemoval];
      return new SearchAnswer.Contradiction(
          "element %s was inserted once but removed twice".formatted(value(element)),
          new int[] {remover[element], duplicateRemoval});
    }
    for (int element = 0; element < inserter.length; element++) {
      int out = remover[element];
      if (out != NONE && inserter[element] == NONE) {
        return new SearchAnswer.Contradiction(
            "element %s was removed but never inserted".formatted(value(element)), new int[] {out});
      }
      if (out != NONE && partition.returnAt(out) < partition.callAt(inserter[element])) {
        return new SearchAnswer.Contradiction(
            "element %s was removed before it was inserted".formatted(value(element)),
            new int[] {out, inserter[element]});
      }
    }
    return this;
  }

  private static int[] newIndexArray(int size) {
    int[] array = new int[size];
    Arrays.fill(array, NONE);
    return array;
  }

  int size() {
    return inserter.length;
  }

  /// Returns whether the element was definitely inserted.
  boolean isPresent(int element) {
    return inserter[element] != NONE;
  }

  Value value(int element) {
    return values.value(element);
  }

  /// Returns the earliest time at which the element may have been inserted.
  int insertCall(int element) {
    return partition.callAt(inserter[element]);
  }

  /// Returns the latest time at which the element may have been inserted.
  int insertReturn(int element) {
    return Math.min(partition.returnAt(inserter[element]), removeReturn(element));
  }

  /// Returns the earliest time at which the element may have been removed.
  int removeCall(int element) {
    return remover[element] == NONE
        ? Operation.NEVER
        : Math.max(partition.callAt(remover[element]), insertCall(element));
  }

  /// Returns the latest time at which the element may have been removed.
  int removeReturn(int element) {
    return remover[element] == NONE ? Operation.NEVER : partition.returnAt(remover[element]);
  }
}
