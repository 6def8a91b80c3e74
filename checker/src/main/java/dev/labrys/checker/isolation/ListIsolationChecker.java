package dev.labrys.checker.isolation;

import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Shape.AppendOnlyLists;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.AbstractList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides the levels of transactions on lists with unique elements. Linearizability is the
/// strongest of them, strict serializability.
public final class ListIsolationChecker {
  private ListIsolationChecker() {}

  /// Decides each of `levels`, which are in their natural order.
  ///
  /// It begins with the strongest, because a certificate also covers the weaker levels. A witness
  /// likewise covers all that imply the weakest one that it violates.
  ///
  /// @throws AmbiguousWriteException if an element was appended to the same list twice
  public static Map<Level, LevelFinding> decide(
      Transactions history, List<Level> levels, SearchLimits limits) {
    ListVersionOrder versions = new ListVersionOrder(history);
    WitnessBuilder witnesses = new WitnessBuilder(versions, history::operation, Witness::label);
    Map<Level, LevelFinding> findings = new EnumMap<>(Level.class);
    for (Level level : levels.reversed()) {
      if (!findings.containsKey(level)) {
        LevelFinding finding = decide(versions, level, witnesses, limits);
        levels.stream()
            .filter(other -> other == level || covers(finding, level, other))
            .forEach(other -> findings.put(other, finding));
      }
    }
    return findings;
  }

  private static boolean covers(LevelFinding finding, Level decided, Level other) {
    return finding instanceof LevelFinding.Violated(Witness witness)
        ? other.implies(witness.level())
        : finding instanceof LevelFinding.Holds && decided.implies(other);
  }

  private static LevelFinding decide(
      ListVersionOrder versions, Level level, WitnessBuilder witnesses, SearchLimits limits) {
    Optional<Witness> badRead = versions.badRead().map(witnesses::of);
    if (badRead.isPresent()) {
      return new LevelFinding.Violated(badRead.get());
    }
    return switch (search(versions, level, limits)) {
      case OrderSearch.Found(int[] events) -> {
        OrderVerifier.verify(versions.history(), level, events);
        yield new LevelFinding.Holds(indexes(versions.history(), events));
      }
      case OrderSearch.Refuted refuted ->
          new LevelFinding.Violated(witnesses.of(refuted, level, limits.forExplanation()));
      case OrderSearch.Abandoned(String reason) -> new LevelFinding.Unknown(reason);
    };
  }

  private static OrderSearch.Answer search(
      ListVersionOrder versions, Level level, SearchLimits limits) {
    return new OrderSearch(new DependencyGraph(versions, versions.all(), level), limits).run();
  }

  private static List<Integer> indexes(Transactions history, int[] events) {
    return new AbstractList<>() {
      @Override
      public Integer get(int position) {
        return history.index(events[position] / 2);
      }

      @Override
      public int size() {
        return events.length;
      }
    };
  }

  /// Decides whether a partition is linearizable. Returns null if its elements are not unique, or
  /// if one of its calls does not fit the shape.
  public static @Nullable SearchAnswer linearize(
      Partition partition, AppendOnlyLists shape, SearchLimits limits) {
    Transactions history = new Transactions();
    IntStream optional = IntStream.range(0, partition.size()).filter(i -> !partition.isRequired(i));
    for (int i : IntStream.concat(IntStream.of(partition.byReturn()), optional).toArray()) {
      List<AppendOnlyLists.Step> steps = shape.interpret().apply(partition.call(i));
      if (limits.isReachedAt(history.size()) || steps.contains(new AppendOnlyLists.Other())) {
        return null;
      }
      Outcome outcome = partition.isRequired(i) ? Outcome.ok(Value.nil()) : Outcome.unknown();
      history.add(i, 0, outcome, partition.callAt(i), partition.returnAt(i), steps);
    }
    try {
      return linearize(partition, new ListVersionOrder(history), limits);
    } catch (AmbiguousWriteException e) {
      return null;
    }
  }

  private static SearchAnswer linearize(
      Partition partition, ListVersionOrder versions, SearchLimits limits) {
    Transactions history = versions.history();
    WitnessBuilder witnesses =
        new WitnessBuilder(
            versions,
            transaction -> partition.operation(history.index(transaction)),
            index -> "operation " + partition.operation(index).index());
    if (versions.badRead().isPresent()) {
      return contradiction(witnesses.of(versions.badRead().orElseThrow()));
    }
    return switch (search(versions, Level.STRICT_SERIALIZABLE, limits)) {
      case OrderSearch.Found(int[] events) ->
          new SearchAnswer.Linearizable(
              IntStream.range(0, events.length / 2)
                  .map(i -> history.index(events[2 * i] / 2))
                  .toArray());
      case OrderSearch.Refuted refuted ->
          contradiction(witnesses.of(refuted, Level.STRICT_SERIALIZABLE, limits));
      case OrderSearch.Abandoned(String reason) -> new SearchAnswer.Aborted(reason);
    };
  }

  private static SearchAnswer contradiction(Witness witness) {
    List<Witness.Edge> edges = witness.cases().getFirst().edges();
    return new SearchAnswer.Contradiction(
        edges.stream().map(Witness.Edge::reason).collect(Collectors.joining("; ")),
        edges.stream()
            .flatMapToInt(edge -> IntStream.of(edge.from(), edge.to()))
            .distinct()
            .toArray());
  }
}
