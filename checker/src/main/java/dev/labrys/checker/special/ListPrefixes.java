package dev.labrys.checker.special;

import dev.labrys.checker.internal.Answer;
import dev.labrys.checker.internal.Limits;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.ValueInterner;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks linearizability of transactions on append-only lists with unique elements.
///
/// No search is needed, because a read of a list reveals the order of all appends before it. The
/// longest read of a list gives the order of its elements, and every other read must have seen a
/// prefix of it. This yields three kinds of constraints:
///
/// - Transactions that appended observed elements are ordered like those elements.
/// - A read follows the append of the last element that it saw, and precedes that of the next.
/// - Elements that no read saw were appended after the observed ones, and after the reads.
///
/// The constraints of all lists go into one [PrecedenceGraph], which finds an order that also
/// respects real time, or a contradiction. For example:
///
/// ```
/// T1: append 1 to x, append 1 to y
/// T2: read x = [1], read y = []
/// ```
///
/// List x puts T1 before T2, which saw its element. List y puts T2 before T1, whose element it did
/// not see. This cycle proves a violation, whatever the timing of the transactions was.
///
/// An optional transaction can be omitted if none of its elements was seen; otherwise it has taken
/// effect. If an element is appended to the same list twice, its appender is ambiguous, and the
/// history is left to the general searches.
final class ListPrefixes implements Procedure {
  private final Shape.AppendOnlyLists shape;

  ListPrefixes(Shape.AppendOnlyLists shape) {
    this.shape = shape;
  }

  @Override
  public String name() {
    return "list prefixes";
  }

  @Override
  public @Nullable Answer decide(Partition partition, Limits limits) {
    return new Solver(partition).decide(limits);
  }

  /// One list: its elements by number, their appenders, and its reads.
  private static final class ListHistory {
    private final Value name;
    private final ValueInterner elements = new ValueInterner(4);
    private final List<Integer> appenders = new ArrayList<>();
    private List<Value> longest = List.of();
    private final List<Read> reads = new ArrayList<>();

    ListHistory(Value name) {
      this.name = name;
    }

    /// Returns the name of the list for use in messages.
    @Override
    public String toString() {
      return name.isNil() ? "the list" : "list " + name;
    }
  }

  /// @param values the values seen, without those that the transaction itself had appended before
  private record Read(int operation, List<Value> values) {}

  private final class Solver {
    private final Partition partition;
    private final ValueInterner names;
    private final List<ListHistory> lists = new ArrayList<>();
    private final boolean[] isIncluded;

    Solver(Partition partition) {
      this.partition = partition;
      names = new ValueInterner(16);
      isIncluded = new boolean[partition.size()];
    }

    @Nullable Answer decide(Limits limits) {
      for (int i = 0; i < partition.size(); i++) {
        if (limits.isReachedAt(i)) {
          return null;
        }
        isIncluded[i] = partition.isRequired(i);
        Answer violation = addTransaction(i);
        if (violation != null) {
          return violation instanceof Answer.Undecided ? null : violation;
        }
      }
      PrecedenceGraph precedence = new PrecedenceGraph(partition, 2 * lists.size());
      for (int number = 0; number < lists.size(); number++) {
        Answer violation = checkPrefixes(lists.get(number));
        if (violation != null) {
          return violation;
        }
      }
      for (int number = 0; number < lists.size(); number++) {
        order(lists.get(number), precedence, partition.size() + 2 * number);
      }
      return precedence.solve(isIncluded);
    }

    private ListHistory list(Value name) {
      int number = names.number(name);
      if (number == lists.size()) {
        lists.add(new ListHistory(name));
      }
      return lists.get(number);
    }

    /// Reads the transaction of `operation`. Returns [Answer.Undecided] if it does not fit, or an
    /// element is not unique.
    private @Nullable Answer addTransaction(int operation) {
      List<Shape.AppendOnlyLists.Step> steps = shape.interpret().apply(partition.call(operation));
      for (int i = 0; i < steps.size(); i++) {
        switch (steps.get(i)) {
          case Shape.AppendOnlyLists.Append append -> {
            ListHistory list = list(append.list());
            int element = list.elements.number(append.value());
            if (element < list.appenders.size()) {
              return Answer.Undecided.INSTANCE;
            }
            list.appenders.add(operation);
          }
          case Shape.AppendOnlyLists.ReadAll read -> {
            Answer violation = recordRead(operation, read, steps.subList(0, i));
            if (violation != null) {
              return violation;
            }
          }
          case Shape.AppendOnlyLists.Other other -> {
            return Answer.Undecided.INSTANCE;
          }
        }
      }
      return null;
    }

    private @Nullable Answer recordRead(
        int operation,
        Shape.AppendOnlyLists.ReadAll read,
        List<Shape.AppendOnlyLists.Step> earlierSteps) {
      ListHistory list = list(read.list());
      List<Value> values = read.values();
      int end = values.size();
      for (int i = earlierSteps.size() - 1; i >= 0; i--) {
        if (earlierSteps.get(i) instanceof Shape.AppendOnlyLists.Append own
            && own.list().equals(read.list())) {
          if (end == 0 || !values.get(end - 1).equals(own.value())) {
            return contradiction(
                "a read of %s does not end with its own transaction's appends".formatted(list),
                operation);
          }
          end--;
        }
      }
      list.reads.add(new Read(operation, end == values.size() ? values : values.subList(0, end)));
      if (values.size() > list.longest.size()) {
        list.longest = values;
      }
      return null;
    }

    private @Nullable Answer checkPrefixes(ListHistory list) {
      boolean[] isObserved = new boolean[list.appenders.size()];
      int previous = -1;
      for (Value value : list.longest) {
        int element = list.elements.number(value);
        if (element >= isObserved.length) {
          return invalidElement(list, value, "was seen in %s but never appended");
        }
        if (isObserved[element]) {
          return invalidElement(list, value, "was seen twice in %s but appended once");
        }
        isObserved[element] = true;
        isIncluded[list.appenders.get(element)] = true;
        if (isSplitTransaction(list, element, previous)) {
          return invalidElement(
              list,
              value,
              "was seen in %s without the element that its transaction appended just before it");
        }
        previous = element;
      }
      for (Read read : list.reads) {
        int size = read.values().size();
        if (!read.values().equals(list.longest.subList(0, size))) {
          return contradiction(
              "two reads of %s conflict: neither is a prefix of the other".formatted(list),
              read.operation(),
              longestReader(list));
        }
      }
      return null;
    }

    /// Returns whether the transaction of `element` appended another one right before it, but
    /// `previous` was seen there. Elements are numbered in the order in which transactions append
    /// them.
    private static boolean isSplitTransaction(ListHistory list, int element, int previous) {
      return element > 0
          && list.appenders.get(element).equals(list.appenders.get(element - 1))
          && previous != element - 1;
    }

    private Answer invalidElement(ListHistory list, Value value, String format) {
      return contradiction(
          "element %s ".formatted(value) + format.formatted(list), longestReader(list));
    }

    private int longestReader(ListHistory list) {
      int best = -1;
      int size = -1;
      for (Read read : list.reads) {
        int readLength =
            shape.interpret().apply(partition.call(read.operation())).stream()
                .mapToInt(step ->
                    step instanceof Shape.AppendOnlyLists.ReadAll all
                            && all.list().equals(list.name)
                        ? all.values().size()
                        : -1)
                .max()
                .orElse(-1);
        if (readLength > size) {
          size = readLength;
          best = read.operation();
        }
      }
      return best;
    }

    /// Adds the precedences of the transactions on one list.
    ///
    /// At most one transaction is both before and after the end of the elements seen: it read all
    /// of them, or appended the last of them, and then appended unseen elements.
    ///
    /// @param observedEnd a node after all transactions that only saw or appended seen elements;
    ///   the next node comes before all others that appended unseen elements
    private void order(ListHistory list, PrecedenceGraph precedence, int observedEnd) {
      int[] appender = observedAppenders(list);
      int length = appender.length;
      Set<Integer> lateAppenders = unobservedAppenders(list);
      Set<Integer> onBothSides = new LinkedHashSet<>();
      for (int i = 1; i < length; i++) {
        link(precedence, appender[i - 1], appender[i]);
      }
      if (length > 0 && lateAppenders.contains(appender[length - 1])) {
        onBothSides.add(appender[length - 1]);
      } else if (length > 0) {
        precedence.addEdge(appender[length - 1], observedEnd);
      }
      for (Read read : list.reads) {
        int operation = read.operation();
        int size = read.values().size();
        if (size > 0) {
          // Use an edge even for the same transaction: it cannot read an element that it appends
          // later.
          precedence.addEdge(appender[size - 1], operation);
        }
        if (size < length) {
          link(precedence, operation, appender[size]);
        } else if (lateAppenders.contains(operation)) {
          onBothSides.add(operation);
        } else {
          precedence.addEdge(operation, observedEnd);
        }
      }
      precedence.addEdge(observedEnd, observedEnd + 1);
      linkUnobserved(precedence, observedEnd, lateAppenders, onBothSides);
    }

    private int[] observedAppenders(ListHistory list) {
      int[] appender = new int[list.longest.size()];
      for (int i = 0; i < appender.length; i++) {
        appender[i] = list.appenders.get(list.elements.number(list.longest.get(i)));
      }
      return appender;
    }

    private Set<Integer> unobservedAppenders(ListHistory list) {
      boolean[] isObserved = new boolean[list.appenders.size()];
      for (Value value : list.longest) {
        isObserved[list.elements.number(value)] = true;
      }
      Set<Integer> unobserved = new LinkedHashSet<>();
      for (int element = 0; element < isObserved.length; element++) {
        if (!isObserved[element] && isIncluded[list.appenders.get(element)]) {
          unobserved.add(list.appenders.get(element));
        }
      }
      return unobserved;
    }

    private static void linkUnobserved(
        PrecedenceGraph precedence,
        int observedEnd,
        Set<Integer> unobserved,
        Set<Integer> onBothSides) {
      int previous = -1;
      for (int operation : onBothSides) {
        precedence.addEdge(observedEnd, operation);
        precedence.addEdge(operation, observedEnd + 1);
        if (previous >= 0) {
          // Neither saw what the other appended, so each had to come first.
          precedence.addEdge(operation, previous);
          precedence.addEdge(previous, operation);
        }
        previous = operation;
      }
      for (int operation : unobserved) {
        if (!onBothSides.contains(operation)) {
          precedence.addEdge(observedEnd + 1, operation);
        }
      }
    }

    private static void link(PrecedenceGraph precedence, int earlier, int later) {
      if (earlier != later) {
        precedence.addEdge(earlier, later);
      }
    }

    private Answer contradiction(String reason, int... operations) {
      return new Answer.Contradiction(reason, operations);
    }
  }
}
