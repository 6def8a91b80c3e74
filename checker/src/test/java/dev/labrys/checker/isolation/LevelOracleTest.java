package dev.labrys.checker.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.LevelChecker;
import dev.labrys.checker.LevelVerdict;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.HistoryBuilder;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.synthetic.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Compares the verdicts on levels with brute force. `-Doracle.histories=N` sets the number of
/// random histories.
final class LevelOracleTest {
  private static final int HISTORIES = Integer.getInteger("oracle.histories", Tier.cases(20_000));
  private static final SearchBudget BUDGET = new SearchBudget(Duration.ofMinutes(5), 1 << 28, 1);
  private static final Value READ = Value.keyword("r");
  private static final int KEYS = 3;

  private final RandomGenerator random = new Seed(Long.getLong("oracle.seed", 2)).stream("levels");

  @Test
  void everyLevelOfListsAgreesWithBruteForce() {
    Set<Level> weakestViolated = EnumSet.noneOf(Level.class);
    Set<Anomaly> anomalies = EnumSet.noneOf(Anomaly.class);
    int valid = 0;
    int splits = 0;
    for (int i = 0; i < HISTORIES; i++) {
      History history = lists();
      LevelVerdict verdict =
          new LevelChecker(Level.STRICT_SERIALIZABLE, BUDGET).checkLists(history);
      verdict
          .findings()
          .forEach((level, finding) ->
              assertThat(finding)
                  .as(() -> level + " of " + history)
                  .isInstanceOf(
                      new LevelOracle(history.operations(), level).holds()
                          ? LevelFinding.Holds.class
                          : LevelFinding.Violated.class));
      valid += verdict.witness().isEmpty() ? 1 : 0;
      for (Witness witness : verdict.witnesses()) {
        verifyIrreducible(history, witness);
        weakestViolated.add(witness.level());
        anomalies.add(witness.anomaly());
        splits += witness.cases().size() > 1 ? 1 : 0;
      }
    }
    // Agreement is only meaningful if the histories are diverse.
    assertThat(valid).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
    assertThat(splits).isPositive();
    assertThat(weakestViolated).hasSizeGreaterThanOrEqualTo(7);
    assertThat(anomalies).hasSizeGreaterThanOrEqualTo(10);
  }

  /// The transactions of a cycle must suffice for a violation, and no fewer may.
  private static void verifyIrreducible(History history, Witness witness) {
    Transactions transactions = new Transactions();
    history.operations().stream()
        .sorted(Comparator.comparingInt(Operation::returnPosition))
        .forEach(transactions::add);
    ListVersionOrder versions = new ListVersionOrder(transactions);
    if (versions.badRead().isPresent()) {
      return;
    }
    List<Integer> indexes = witness.operations().stream().map(Operation::index).toList();
    for (int omitted = -1; omitted < indexes.size(); omitted++) {
      int without = omitted;
      int[] members =
          IntStream.range(0, transactions.size())
              .filter(each -> indexes.contains(transactions.index(each)))
              .filter(each -> indexes.indexOf(transactions.index(each)) != without)
              .toArray();
      DependencyGraph graph =
          new DependencyGraph(versions, versions.only(members), witness.level());
      assertThat(new OrderSearch(graph, SearchLimits.within(BUDGET.timeout(), 0)).run())
          .as(() -> witness + " of " + history)
          .isInstanceOf(without < 0 ? OrderSearch.Refuted.class : OrderSearch.Found.class);
    }
  }

  /// Returns transactions that read from any earlier state, and sometimes anything.
  private History lists() {
    List<Map<Value, List<Value>>> states = new ArrayList<>(List.of(Map.of()));
    List<Value> results = new ArrayList<>();
    int elements = 0;
    for (int count = random.nextInt(2, 6); count > 0; count--) {
      Map<Value, List<Value>> view = new HashMap<>(pick(states));
      Map<Value, List<Value>> state = new HashMap<>(states.getLast());
      List<Value> steps = new ArrayList<>();
      for (int length = random.nextInt(1, 5); length > 0; length--) {
        Value key = Value.of(random.nextInt(KEYS));
        List<Value> list = new ArrayList<>(state.getOrDefault(key, List.of()));
        if (random.nextBoolean()) {
          list.add(Value.of(++elements));
          state.put(key, list);
          view.put(key, list);
          steps.add(Value.sequence(Value.keyword("append"), key, list.getLast()));
        } else {
          List<Value> seen =
              random.nextInt(12) == 0 ? spoil(list, elements) : view.getOrDefault(key, List.of());
          steps.add(Value.sequence(READ, key, new Value.Sequence(seen)));
        }
      }
      results.add(new Value.Sequence(steps));
      if (random.nextInt(7) > 0) {
        states.add(state);
      }
    }
    return schedule(results.stream().map(each -> new Call("txn", each, each)).toList());
  }

  private List<Value> spoil(List<Value> list, int elements) {
    if (random.nextBoolean()) {
      list.add(Value.of(random.nextInt(1, elements + 3)));
    } else {
      Collections.shuffle(list, random);
    }
    return list.subList(0, random.nextInt(list.size() + 1));
  }

  private record Call(String function, Value input, Value output) {}

  /// Lets three processes perform the calls, in about their order.
  private History schedule(List<Call> calls) {
    List<Call> waiting = new ArrayList<>(calls);
    Map<Integer, Call> open = new HashMap<>();
    HistoryBuilder history = new HistoryBuilder();
    while (!waiting.isEmpty() || (!open.isEmpty() && random.nextInt(30) > 0)) {
      int process = random.nextInt(3);
      Call call = open.remove(process);
      if (call != null) {
        int sample = random.nextInt(20);
        Outcome outcome =
            sample == 0
                ? Outcome.failed()
                : sample < 3 ? Outcome.unknown() : Outcome.ok(call.output());
        history.add(new Event.Completed(process, outcome, 0));
      } else if (!waiting.isEmpty()) {
        call = waiting.remove(random.nextInt(4) == 0 ? random.nextInt(waiting.size()) : 0);
        open.put(process, call);
        history.add(new Event.Invoked(process, call.function(), Value.nil(), call.input(), 0));
      }
    }
    return history.build();
  }

  private <T> T pick(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  @Test
  void sequentialConsistencyAgreesWithBruteForce() {
    int valid = 0;
    for (int i = 0; i < HISTORIES; i++) {
      List<Value> values = new ArrayList<>(List.of(Value.nil()));
      Supplier<Call> next =
          () -> {
            if (random.nextInt(5) < 3) {
              return new Call("read", Value.nil(), pick(values));
            }
            values.add(Value.of(values.size()));
            return new Call("write", values.getLast(), Value.nil());
          };
      History history =
          schedule(IntStream.range(0, random.nextInt(2, 9)).mapToObj(n -> next.get()).toList());
      boolean expected = isSequential(history.operations(), Value.nil());

      LevelVerdict verdict = new LevelChecker(Level.SEQUENTIAL, BUDGET).checkRegisters(history);

      assertThat(verdict.witness().isEmpty()).as(history::toString).isEqualTo(expected);
      valid += expected ? 1 : 0;
    }
    assertThat(valid).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
  }

  private static boolean isSequential(List<Operation> rest, Value state) {
    return rest.stream().noneMatch(Operation::isOk)
        || rest.stream()
            .filter(next ->
                next.function().equals("write")
                    ? next.mayHaveHappened()
                    : next.isOk() && next.output().equals(state))
            .filter(next ->
                rest.stream()
                    .noneMatch(other ->
                        other.isOk() && other.process() == next.process() && other.precedes(next)))
            .anyMatch(next ->
                isSequential(
                    rest.stream().filter(other -> !other.equals(next)).toList(),
                    next.function().equals("write") ? next.input() : state));
  }
}
