package dev.labrys.checker.special;

import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Operation;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks linearizability of a FIFO or unordered queue history with distinct elements (after
/// Henzinger, Sezgin and Vafeiadis, "Aspect-Oriented Linearizability Proofs", 2013).
///
/// A linearization is one order of the elements, in which they are both inserted and removed.
/// Element a must precede b if a was definitely inserted before b, or definitely removed before b.
/// The two relations are interval orders, and a cycle in their union contains a cycle of length
/// two. Kahn's algorithm on the four time bounds therefore either finds the order or proves that
/// there is none.
///
/// For example, a client enqueues a and then b in a FIFO queue, and afterward dequeues b and then
/// a. The insertions put a before b, and the removals put b before a, so no order exists. If the
/// two insertions had overlapped, only the removals would constrain the order, and the history
/// would be linearizable.
///
/// [QueueElementOperations] pairs each insertion with its removal, and [ElementOrder] sorts the
/// elements. Two cases need more care:
///
/// - *Elements that remain in the queue* are removed after all others. An element that was inserted
///   before one that was removed cannot remain: an optional removal must have taken it. Each such
///   element has a deadline, so optional removals are assigned in invocation order, earliest
///   deadline first.
/// - *Empty results* must be linearized at an instant when the queue may be empty
///   ([NonEmptyIntervals]). These instants divide the history into segments, and each element
///   belongs to one of them. There must be enough optional removals by then for all elements with
///   no known removal.
final class UniqueValueQueueChecker implements SpecializedAlgorithm {
  private final Shape.Sequence shape;

  UniqueValueQueueChecker(Shape.Sequence shape) {
    this.shape = shape;
  }

  @Override
  public String name() {
    return isOrdered() ? "unique-value queue order" : "unique values in any order";
  }

  private boolean isOrdered() {
    return shape.order() == Shape.Sequence.Order.FIRST_IN_FIRST_OUT;
  }

  @Override
  public @Nullable SearchAnswer decide(Partition partition, SearchLimits limits) {
    Object parsed = QueueElementOperations.of(partition, shape, limits);
    if (!(parsed instanceof QueueElementOperations elements)) {
      return (SearchAnswer) parsed;
    }
    return new Solver(elements, isOrdered()).decide();
  }

  private static final class Solver {
    private final QueueElementOperations elements;
    private final Partition partition;

    /// The first and last times at which each element may be inserted and removed.
    private final int[] insertCalls;

    private final int[] insertReturns;
    private final int[] removeCalls;
    private final int[] removeReturns;

    /// The return positions of the insertions of elements with no known removal, the call positions
    /// of the optional removals, and the occupancy of all other elements.
    private final int[] unremoved;

    private final int[] unknownRemovalCalls;
    private final NonEmptyIntervals removed;

    private final boolean isOrdered;

    Solver(QueueElementOperations elements, boolean isOrdered) {
      this.elements = elements;
      this.isOrdered = isOrdered;
      partition = elements.partition;
      insertCalls = new int[elements.size()];
      insertReturns = new int[elements.size()];
      removeCalls = new int[elements.size()];
      removeReturns = new int[elements.size()];
      unremoved =
          IntStream.range(0, elements.size())
              .filter(element ->
                  elements.isPresent(element)
                      && elements.remover[element] == QueueElementOperations.NONE)
              .map(elements::insertReturn)
              .sorted()
              .toArray();
      unknownRemovalCalls =
          Arrays.stream(elements.unknownRemovals).map(partition::callAt).sorted().toArray();
      removed = new NonEmptyIntervals(elements, false);
    }

    SearchAnswer decide() {
      int[] emptyPositions = {};
      if (elements.unknownRemovals.length > 0) {
        emptyPositions = new int[elements.emptyRemovals.length];
        for (int i = 0; i < emptyPositions.length; i++) {
          emptyPositions[i] = firstEmptyPosition(elements.emptyRemovals[i]);
          if (emptyPositions[i] == QueueElementOperations.NONE) {
            return emptyResultViolation(elements.emptyRemovals[i]);
          }
        }
        Arrays.sort(emptyPositions);
      }
      SearchAnswer.Contradiction violation = assignUnknownRemovals(emptyPositions);
      if (violation != null) {
        return violation;
      }
      for (int element = 0; element < elements.size(); element++) {
        if (elements.isPresent(element)) {
          insertCalls[element] = elements.insertCall(element);
          insertReturns[element] = elements.insertReturn(element);
          removeCalls[element] = elements.removeCall(element);
          // Elements that are never removed follow those that are removed at an unknown time.
          boolean isRemoved = elements.remover[element] != QueueElementOperations.NONE;
          removeReturns[element] =
              Math.min(elements.removeReturn(element), Operation.NEVER - (isRemoved ? 1 : 0));
        }
      }
      return orderElements();
    }

    /// Returns the first event during `operation` after which the queue may be empty: enough
    /// optional removals have been called to take all elements with no known removal. Returns
    /// [QueueElementOperations#NONE] if there is none.
    private int firstEmptyPosition(int operation) {
      int event = partition.callAt(operation);
      while (true) {
        long free = removed.firstFreeAfter(Placement.at(event));
        if (free > Placement.at(partition.returnAt(operation))) {
          return QueueElementOperations.NONE;
        }
        int position = (int) (free / 2);
        int presentCount = countUpTo(unremoved, position);
        if (presentCount <= countUpTo(unknownRemovalCalls, position)) {
          return position;
        }
        if (presentCount > unknownRemovalCalls.length) {
          return QueueElementOperations.NONE;
        }
        event = unknownRemovalCalls[presentCount - 1];
      }
    }

    private static int countUpTo(int[] sorted, int max) {
      int at = Arrays.binarySearch(sorted, max + 1);
      // Events are distinct.
      return at >= 0 ? at : -at - 1;
    }

    /// @param emptyPositions events after which the queue has to be empty, in order
    private SearchAnswer.@Nullable Contradiction assignUnknownRemovals(int[] emptyPositions) {
      long[] removed = new long[elements.size()];
      int removedCount = 0;
      for (int b = 0; b < elements.size(); b++) {
        if (elements.remover[b] != QueueElementOperations.NONE) {
          removed[removedCount++] = ((long) elements.insertCall(b) << 32) | b;
        }
      }
      Arrays.sort(removed, 0, removedCount);
      int[] firstRemoved = new int[removedCount + 1];
      firstRemoved[removedCount] = QueueElementOperations.NONE;
      for (int i = removedCount - 1; i >= 0; i--) {
        firstRemoved[i] = removedEarlier((int) removed[i], firstRemoved[i + 1]);
      }
      long[] deadlines = new long[elements.size()];
      int[] witness = new int[elements.size()];
      int deadlineCount = 0;
      for (int a = 0; a < elements.size(); a++) {
        if (elements.isPresent(a) && elements.remover[a] == QueueElementOperations.NONE) {
          int at =
              Arrays.binarySearch(
                  removed, 0, removedCount, (long) (elements.insertReturn(a) + 1) << 32);
          int later =
              isOrdered ? firstRemoved[at >= 0 ? at : -at - 1] : QueueElementOperations.NONE;
          int next = countUpTo(emptyPositions, elements.insertReturn(a) - 1);
          int deadline =
              Math.min(
                  later == QueueElementOperations.NONE
                      ? Operation.NEVER
                      : elements.removeReturn(later),
                  next == emptyPositions.length ? Operation.NEVER : emptyPositions[next]);
          if (deadline != Operation.NEVER) {
            witness[a] = later;
            deadlines[deadlineCount++] = ((long) deadline << 32) | a;
          }
        }
      }
      Arrays.sort(deadlines, 0, deadlineCount);
      for (int i = 0; i < deadlineCount; i++) {
        int a = (int) deadlines[i];
        int deadline = (int) (deadlines[i] >>> 32);
        if (i == elements.unknownRemovals.length
            || partition.callAt(elements.unknownRemovals[i]) > deadline) {
          return orderViolation(a, witness[a]);
        }
        elements.remover[a] = elements.unknownRemovals[i];
      }
      return null;
    }

    private int removedEarlier(int one, int other) {
      return other == QueueElementOperations.NONE
              || elements.removeReturn(one) < elements.removeReturn(other)
          ? one
          : other;
    }

    /// Orders the elements in each segment between instants at which the queue is empty.
    private SearchAnswer orderElements() {
      Placement placement = new Placement(partition.size());
      long[] free = new long[elements.emptyRemovals.length];
      NonEmptyIntervals occupancy = new NonEmptyIntervals(elements);
      for (int i = 0; i < free.length; i++) {
        int operation = elements.emptyRemovals[i];
        free[i] = occupancy.firstFreeAfter(Placement.at(partition.callAt(operation)));
        if (free[i] > Placement.at(partition.returnAt(operation))) {
          return emptyResultViolation(operation);
        }
        placement.place(free[i], operation);
      }
      Arrays.sort(free);
      long[] segments = new long[elements.size()];
      int count = 0;
      for (int element = 0; element < elements.size(); element++) {
        if (elements.isPresent(element)) {
          int at = Arrays.binarySearch(free, Placement.at(removeCalls[element]));
          segments[count++] = ((long) (at >= 0 ? at : -at - 1) << 32) | element;
        }
      }
      Arrays.sort(segments, 0, count);
      int start = 0;
      while (start < count) {
        int segment = (int) (segments[start] >>> 32);
        int end = start;
        while (end < count && (int) (segments[end] >>> 32) == segment) {
          end++;
        }
        long notBefore = segment == 0 ? 0 : free[segment - 1];
        SearchAnswer.Contradiction violation =
            orderElements(segments, start, end, notBefore, placement);
        if (violation != null) {
          return violation;
        }
        start = end;
      }
      return new SearchAnswer.Linearizable(placement.order());
    }

    private SearchAnswer.@Nullable Contradiction orderElements(
        long[] segments, int start, int end, long notBefore, Placement placement) {
      int[] members = new int[end - start];
      for (int i = start; i < end; i++) {
        members[i - start] = (int) segments[i];
      }
      if (!isOrdered) {
        placeUnordered(members, notBefore, placement);
        return null;
      }
      int[] order = new int[members.length];
      ElementOrder sorter =
          new ElementOrder(members, insertCalls, insertReturns, removeCalls, removeReturns);
      if (!sorter.sort(order)) {
        return orderViolation(sorter.firstInserted(), sorter.firstRemoved());
      }
      long in = notBefore;
      for (int element : order) {
        in = Math.max(in, Placement.at(insertCalls[element]));
        placement.place(in, elements.inserter[element]);
      }
      in = notBefore;
      long out = notBefore;
      for (int element : order) {
        in = Math.max(in, Placement.at(insertCalls[element]));
        out = Math.max(Math.max(in, out), Placement.at(removeCalls[element]));
        if (elements.remover[element] != QueueElementOperations.NONE) {
          placement.place(out, elements.remover[element]);
        }
      }
      return null;
    }

    /// Places each element independently.
    private void placeUnordered(int[] members, long notBefore, Placement placement) {
      for (int element : members) {
        long in = Math.max(notBefore, Placement.at(insertCalls[element]));
        placement.place(in, elements.inserter[element]);
        if (elements.remover[element] != QueueElementOperations.NONE) {
          placement.place(
              Math.max(in, Placement.at(removeCalls[element])), elements.remover[element]);
        }
      }
    }

    private SearchAnswer.Contradiction orderViolation(int first, int second) {
      int out = elements.remover[first];
      String when =
          out == QueueElementOperations.NONE ? "while %s was still in the queue" : "before %s was";
      String reason =
          "element %s was enqueued before %s, but %s was dequeued "
              .formatted(elements.value(first), elements.value(second), elements.value(second));
      int[] members = {
        elements.inserter[first], elements.inserter[second], elements.remover[second], out
      };
      return new SearchAnswer.Contradiction(
          reason + when.formatted(elements.value(first)),
          Arrays.stream(members).filter(i -> i != QueueElementOperations.NONE).toArray());
    }

    private SearchAnswer emptyResultViolation(int operation) {
      return new SearchAnswer.Contradiction(
          "%s found no element, but at least one was present throughout the call"
              .formatted(partition.call(operation)),
          new int[] {operation});
    }
  }
}
