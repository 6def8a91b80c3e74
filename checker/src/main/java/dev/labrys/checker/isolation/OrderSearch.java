package dev.labrys.checker.isolation;

import dev.labrys.checker.internal.Digraph;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.isolation.DependencyGraph.Precedence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds an order of the events that a [DependencyGraph] allows.
///
/// One topological sort decides this, except for snapshot isolation with several unread appends to
/// a list. Their transactions must not overlap, but any may be first, which makes the problem
/// NP-complete. The search then guesses all these orders at once. If that closes a cycle, it tries
/// both orders of a pair on that cycle.
record OrderSearch(DependencyGraph graph, SearchLimits limits) {
  /// The maximum number of nested cases, which bounds the stack.
  private static final int MAX_DEPTH = 500;

  sealed interface Answer {}

  /// The events, as [DependencyGraph#sort] numbers them.
  // Safe: instances are never compared, and their arrays are never modified.
  @SuppressWarnings("ArrayRecordComponent")
  record Found(int[] events) implements Answer {}

  /// No order exists, because each one meets the assumptions of some cycle.
  record Refuted(List<Cycle> cycles) implements Answer {
    /// Returns the transactions on the cycles, in ascending order.
    int[] transactions() {
      return cycles.stream()
          .flatMap(cycle -> cycle.transactions().stream())
          .mapToInt(Integer::intValue)
          .distinct()
          .sorted()
          .toArray();
    }

    private boolean needs(Precedence assumption) {
      return cycles.stream().anyMatch(cycle -> cycle.assumptions().contains(assumption));
    }
  }

  record Abandoned(String reason) implements Answer {}

  /// Transactions of which each precedes the next, and the last the first.
  ///
  /// @param assumptions the edges that the history does not force
  record Cycle(List<Integer> transactions, List<Precedence> assumptions) {}

  Answer run() {
    return search(List.of());
  }

  private Answer search(List<Precedence> assumed) {
    Digraph.Sorted sorted = graph.sort(assumed);
    if (sorted.isCycle()) {
      return new Refuted(List.of(cycle(sorted.nodes(), assumed)));
    }
    if (graph.conflicts().isEmpty()) {
      return new Found(sorted.nodes());
    }
    List<Precedence> guesses = guess(sorted.nodes());
    sorted = graph.sort(Stream.concat(assumed.stream(), guesses.stream()).toList());
    if (!sorted.isCycle()) {
      return new Found(sorted.nodes());
    }
    if (limits.isReached() || assumed.size() == MAX_DEPTH) {
      return new Abandoned(
          "no order of the unread appends was found before %s; end the history by reading every list"
              .formatted(limits.isReached() ? limits.reason() : "the search got too deep"));
    }
    guesses.removeAll(new HashSet<>(assumed));
    return split(assumed, hops(sorted.nodes(), guesses).getFirst().reversed());
  }

  /// Tries a choice, and then its opposite. A refutation that does not need its choice covers both.
  private Answer split(List<Precedence> assumed, Precedence choice) {
    List<Cycle> cycles = new ArrayList<>();
    for (Precedence each : List.of(choice, choice.reversed())) {
      Answer result = search(Stream.concat(assumed.stream(), Stream.of(each)).toList());
      if (!(result instanceof Refuted refuted) || !refuted.needs(each)) {
        return result;
      }
      cycles.addAll(refuted.cycles());
    }
    return new Refuted(cycles);
  }

  /// Orders each group of conflicting transactions as they commit in `events`.
  private List<Precedence> guess(int[] events) {
    int[] positions = new int[IntStream.of(events).max().orElse(0) / 2 + 1];
    for (int i = 0; i < events.length; i++) {
      positions[events[i] / 2] = i;
    }
    List<Precedence> guesses = new ArrayList<>();
    for (int[] group : graph.conflicts()) {
      List<Integer> order =
          IntStream.of(group).boxed().sorted(Comparator.comparingInt(t -> positions[t])).toList();
      for (int i = 1; i < order.size(); i++) {
        guesses.add(new Precedence(order.get(i - 1), order.get(i)));
      }
    }
    return guesses;
  }

  /// Returns the `candidates` that are edges of a cycle of events.
  private static List<Precedence> hops(int[] events, List<Precedence> candidates) {
    Set<Precedence> hops = new HashSet<>();
    for (int i = 0; i < events.length; i++) {
      int next = events[(i + 1) % events.length];
      if (events[i] % 2 == 1 && next % 2 == 0) {
        hops.add(new Precedence(events[i] / 2, next / 2));
      }
    }
    return candidates.stream().filter(hops::contains).toList();
  }

  /// Turns a cycle of events into one of transactions.
  private static Cycle cycle(int[] events, List<Precedence> assumed) {
    Map<Integer, Integer> begins = new HashMap<>();
    for (int i = 0; i < events.length; i++) {
      if (events[i] % 2 == 0) {
        begins.put(events[i] / 2, i);
      }
    }
    for (int commit = 0; commit < events.length; commit++) {
      Integer begin = events[commit] % 2 == 1 ? begins.get(events[commit] / 2) : null;
      if (begin != null && (begin + 1) % events.length != commit) {
        // Go from its beginning straight to its commit.
        int from = commit;
        int length = Math.floorMod(begin - commit, events.length) + 1;
        return cycle(
            IntStream.range(0, length).map(i -> events[(from + i) % events.length]).toArray(),
            assumed);
      }
    }
    return new Cycle(
        IntStream.of(events).map(event -> event / 2).distinct().boxed().toList(),
        hops(events, assumed));
  }
}
