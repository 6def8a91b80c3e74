package dev.labrys.checker.isolation;

import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.isolation.DependencyGraph.Precedence;
import dev.labrys.checker.isolation.Level.Isolation;
import dev.labrys.checker.isolation.OrderSearch.Cycle;
import dev.labrys.checker.isolation.OrderSearch.Refuted;
import dev.labrys.checker.isolation.Witness.Case;
import dev.labrys.checker.isolation.Witness.Dependency;
import dev.labrys.checker.isolation.Witness.Edge;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Turns the violations of a history of lists into witnesses.
///
/// @param operations returns the operation of a transaction
/// @param labels returns what sentences call the operation with an index
record WitnessBuilder(
    ListVersionOrder versions, IntFunction<Operation> operations, IntFunction<String> labels) {

  Witness of(ListVersionOrder.BadRead bad) {
    int reader = history().owner(bad.read());
    int other = bad.other() == ListVersionOrder.NONE ? reader : history().owner(bad.other());
    Edge edge = edge(other, reader, Dependency.CONFLICT, describe(bad, label(other)));
    return new Witness(
        bad.anomaly(),
        Level.READ_COMMITTED,
        operationsOf(IntStream.of(reader, other)),
        List.of(),
        List.of(new Case(List.of(), List.of(edge))));
  }

  private String describe(ListVersionOrder.BadRead bad, String other) {
    String element = history().element(bad.element()).brief();
    String problem =
        switch (bad.anomaly()) {
          case GARBAGE_READ -> "nobody appended " + element;
          case G1A -> "%s, which appended %s, failed".formatted(other, element);
          case G1B -> "%s appended another element after %s".formatted(other, element);
          case DUPLICATE_ELEMENTS -> "%s appended %s only once".formatted(other, element);
          case INTERNAL -> "that does not end with its own appends, which include " + element;
          case INCOMPATIBLE_ORDER ->
              history().isRead(bad.other())
                  ? "%s read %s, and neither is a prefix of the other"
                      .formatted(other, history().result(bad.other()).brief())
                  : "%s appended %s before %s".formatted(other, element(bad.other()), element);
          default -> throw new IllegalArgumentException(bad.toString());
        };
    return "%s read %s from %s, but %s"
        .formatted(
            label(history().owner(bad.read())),
            history().result(bad.read()).brief(),
            list(bad.read()),
            problem);
  }

  /// Returns a witness from which no transaction can be removed, unless `limits` end the attempts.
  Witness of(Refuted refutation, Level level, SearchLimits limits) {
    Refuted smallest = refutation;
    for (int candidate : refutation.transactions()) {
      if (limits.isReached()) {
        break;
      }
      int[] all = smallest.transactions();
      int[] rest = IntStream.of(all).filter(each -> each != candidate).toArray();
      if (rest.length < all.length
          && new OrderSearch(new DependencyGraph(versions, versions.only(rest), level), limits)
                  .run()
              instanceof Refuted smaller) {
        smallest = smaller;
      }
    }
    Set<Integer> readers = new TreeSet<>();
    List<Case> cases = new ArrayList<>();
    for (Cycle cycle : smallest.cycles()) {
      cases.add(caseOf(cycle, level, readers));
    }
    IntStream.of(smallest.transactions()).forEach(readers::remove);
    Anomaly anomaly = Collections.max(cases.stream().map(WitnessBuilder::classify).toList());
    return new Witness(
        anomaly,
        weakestLevel(anomaly, cases),
        operationsOf(IntStream.of(smallest.transactions())),
        operationsOf(readers.stream().mapToInt(Integer::intValue)),
        List.copyOf(cases));
  }

  private List<Operation> operationsOf(IntStream transactions) {
    return transactions
        .distinct()
        .mapToObj(operations)
        .sorted(Comparator.comparingInt(Operation::index))
        .toList();
  }

  private static Anomaly classify(Case cycle) {
    List<Dependency> kinds = cycle.edges().stream().map(Edge::dependency).toList();
    int misses = Collections.frequency(kinds, Dependency.READ_WRITE);
    if (misses == 0) {
      return !kinds.contains(Dependency.WRITE_READ)
          ? Anomaly.G0
          : kinds.size() == 1 ? Anomaly.FUTURE_READ : Anomaly.G1C;
    }
    boolean hasAdjacentMisses =
        IntStream.range(0, kinds.size())
            .anyMatch(i ->
                kinds.get(i) == Dependency.READ_WRITE
                    && kinds.get((i + 1) % kinds.size()) == Dependency.READ_WRITE);
    return hasAdjacentMisses
        ? Anomaly.G2_ITEM
        : misses == 1 ? Anomaly.G_SINGLE : Anomaly.G_NONADJACENT;
  }

  private static Level weakestLevel(Anomaly anomaly, List<Case> cases) {
    List<Dependency> kinds =
        cases.stream().flatMap(each -> each.edges().stream()).map(Edge::dependency).toList();
    return Level.of(
        anomaly == Anomaly.G2_ITEM
            ? Isolation.SERIAL
            : kinds.contains(Dependency.READ_WRITE) ? Isolation.SNAPSHOT : Isolation.READ_COMMITTED,
        kinds.contains(Dependency.REAL_TIME)
            ? Level.Order.REAL_TIME
            : kinds.contains(Dependency.PROCESS) ? Level.Order.SESSION : Level.Order.ANY);
  }

  /// @param readers receives the transactions whose reads prove the order of two appends
  private Case caseOf(Cycle cycle, Level level, Set<Integer> readers) {
    List<Integer> members = new ArrayList<>(cycle.transactions());
    int first = Collections.min(members, Comparator.comparingInt(history()::index));
    Collections.rotate(members, -members.indexOf(first));
    List<Edge> edges = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      Precedence hop = new Precedence(members.get(i), members.get((i + 1) % members.size()));
      if (cycle.assumptions().contains(hop)) {
        edges.add(assumedEdge(hop));
      } else {
        edges.add(forcedEdge(hop.first(), hop.second(), level));
        orderedSteps(hop.first(), hop.second(), Dependency.WRITE_WRITE)
            .ifPresent(appends -> readers.add(readerOf(appends)));
      }
    }
    return new Case(
        cycle.assumptions().stream()
            .map(each -> "%s precedes %s".formatted(label(each.first()), label(each.second())))
            .toList(),
        edges);
  }

  private Edge assumedEdge(Precedence hop) {
    Steps appends =
        steps(hop.first(), hop.second())
            .filter(pair -> isUnread(pair.first()) && isUnread(pair.second()))
            .findFirst()
            .orElseThrow();
    return edge(
        hop.first(),
        hop.second(),
        Dependency.WRITE_WRITE,
        appendedBefore(appends) + ", by assumption, since no read saw either");
  }

  /// Returns the edge that holds at the weakest isolation.
  private Edge forcedEdge(int from, int to, Level level) {
    return dataEdge(from, to, Dependency.WRITE_WRITE)
        .or(() -> dataEdge(from, to, Dependency.WRITE_READ))
        .or(() -> orderEdge(from, to, level.order()))
        .or(() -> dataEdge(from, to, Dependency.READ_WRITE))
        .orElseThrow();
  }

  private Optional<Edge> dataEdge(int from, int to, Dependency kind) {
    return orderedSteps(from, to, kind).map(pair -> edge(from, to, kind, describe(pair)));
  }

  /// Returns the closest steps that make one transaction depend on another in the given way.
  private Optional<Steps> orderedSteps(int from, int to, Dependency kind) {
    return steps(from, to)
        .filter(pair -> history().isRead(pair.first()) == (kind == Dependency.READ_WRITE))
        .filter(pair -> history().isRead(pair.second()) == (kind == Dependency.WRITE_READ))
        .filter(pair -> from != to || kind == Dependency.WRITE_READ)
        .filter(pair -> versions.rank(pair.first()) < versions.rank(pair.second()))
        .min(
            Comparator.comparingInt(
                pair -> versions.rank(pair.second()) - versions.rank(pair.first())));
  }

  private int readerOf(Steps appends) {
    return history().longestReader(history().list(appends.first()));
  }

  private String describe(Steps pair) {
    if (history().isRead(pair.first())) {
      return describeRead(pair.first(), "did not see", pair.second());
    }
    if (history().isRead(pair.second())) {
      return describeRead(pair.second(), "saw", pair.first());
    }
    String reader = label(readerOf(pair));
    return appendedBefore(pair)
        + (isUnread(pair.second())
            ? ", since %s saw only the former".formatted(reader)
            : ", since %s saw them in that order".formatted(reader));
  }

  private String describeRead(int read, String verb, int append) {
    int reader = history().owner(read);
    int appender = history().owner(append);
    return "%s read %s and %s element %s, which %s"
        .formatted(
            label(reader),
            list(read),
            verb,
            element(append),
            reader == appender ? "it appended only later" : label(appender) + " appended");
  }

  private String appendedBefore(Steps appends) {
    return "%s appended %s to %s before %s appended %s"
        .formatted(
            label(history().owner(appends.first())),
            element(appends.first()),
            list(appends.first()),
            label(history().owner(appends.second())),
            element(appends.second()));
  }

  private Optional<Edge> orderEdge(int from, int to, Level.Order order) {
    if (!history().isAcknowledged(from) || history().end(from) >= history().call(to)) {
      return Optional.empty();
    }
    return switch (order) {
      case ANY -> Optional.empty();
      case SESSION ->
          Optional.of(
                  "process %d ran %s before %s"
                      .formatted(history().process(from), label(from), label(to)))
              .filter(reason -> history().session(from) == history().session(to))
              .map(reason -> edge(from, to, Dependency.PROCESS, reason));
      case REAL_TIME ->
          Optional.of("%s returned before %s was called".formatted(label(from), label(to)))
              .map(reason -> edge(from, to, Dependency.REAL_TIME, reason));
    };
  }

  /// Two steps on the same list.
  private record Steps(int first, int second) {}

  private Stream<Steps> steps(int from, int to) {
    Map<Integer, List<Integer>> byList =
        history().stepsOf(to).boxed().collect(Collectors.groupingBy(history()::list));
    return history()
        .stepsOf(from)
        .boxed()
        .flatMap(first ->
            byList.getOrDefault(history().list(first), List.of()).stream()
                .map(second -> new Steps(first, second)));
  }

  private Edge edge(int from, int to, Dependency kind, String reason) {
    return new Edge(history().index(from), history().index(to), kind, reason);
  }

  private boolean isUnread(int step) {
    return versions.rank(step) == ListVersionOrder.UNREAD;
  }

  private String element(int append) {
    return history().element(history().value(append)).brief();
  }

  private String list(int step) {
    Value name = history().name(history().list(step));
    return name.isNil() ? "the list" : "list " + name.brief();
  }

  private String label(int transaction) {
    return labels.apply(history().index(transaction));
  }

  private Transactions history() {
    return versions.history();
  }
}
