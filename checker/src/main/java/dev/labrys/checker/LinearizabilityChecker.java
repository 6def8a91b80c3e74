package dev.labrys.checker;

import dev.labrys.checker.evidence.NarrowedPartition;
import dev.labrys.checker.evidence.OutcomeEvidence;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.model.Model;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides whether a history is linearizable with respect to a model: whether each operation can be
/// assigned a point between its invocation and its return at which it took effect atomically.
///
/// ```java
/// Verdict verdict = LinearizabilityChecker.of(Models.register()).check(history);
/// ```
///
/// Keys are checked independently, in parallel. Instances are immutable and thread-safe.
public final class LinearizabilityChecker implements Checker {
  private final Model<?> model;
  private final SearchBudget budget;
  private final Algorithm algorithm;
  private final List<OutcomeEvidence> evidence;

  private LinearizabilityChecker(
      Model<?> model, SearchBudget budget, Algorithm algorithm, List<OutcomeEvidence> evidence) {
    this.model = model;
    this.budget = budget;
    this.algorithm = algorithm;
    this.evidence = evidence;
  }

  /// Returns a checker that uses [SearchBudget#standard] and selects the algorithm automatically.
  public static LinearizabilityChecker of(Model<?> model) {
    return new LinearizabilityChecker(model, SearchBudget.standard(), Algorithm.AUTO, List.of());
  }

  public LinearizabilityChecker within(SearchBudget newBudget) {
    return new LinearizabilityChecker(model, newBudget, algorithm, evidence);
  }

  public LinearizabilityChecker using(Algorithm newAlgorithm) {
    return new LinearizabilityChecker(model, budget, newAlgorithm, evidence);
  }

  /// Returns a checker that also uses `additional` evidence about operations of unknown outcome.
  /// Evidence in the history itself is always used.
  public LinearizabilityChecker with(OutcomeEvidence additional) {
    List<OutcomeEvidence> all = new ArrayList<>(evidence);
    all.add(additional);
    return new LinearizabilityChecker(model, budget, algorithm, List.copyOf(all));
  }

  @Override
  public String name() {
    return "linearizable " + model.name();
  }

  /// Returns the verdict with its proof: a verified linearization, or a minimized counterexample.
  ///
  /// @throws IllegalArgumentException if the model does not support an operation
  @Override
  public Verdict check(History history) {
    return run(model, history).verdict();
  }

  /// Returns only the status. This is faster than [#check], and is intended for benchmarks and seed
  /// searches.
  ///
  /// @throws IllegalArgumentException if the model does not support an operation
  public Status decide(History history) {
    return run(model, history).status();
  }

  private <S> PartitionedCheck<S> run(Model<S> typedModel, History history) {
    long start = System.nanoTime();
    requireKnownFunctions(history);
    IdentityHashMap<Operation, String> reasons = new IdentityHashMap<>();
    List<Partition> partitions = partitions(history, reasons);
    int threads = Math.max(1, Math.min(budget.threads(), partitions.size()));
    SearchLimits limits =
        SearchLimits.within(budget.timeout(), Math.max(1, budget.memoryBytes() / threads));
    PartitionedCheck<S> check =
        new PartitionedCheck<>(
            new PartitionChecker<>(typedModel, algorithm, reasons), partitions, limits);
    check.run(threads, start, history.size());
    return check;
  }

  private void requireKnownFunctions(History history) {
    Set<String> functions = model.functions();
    for (Operation operation : history.operations()) {
      if (!functions.contains(operation.function())) {
        throw new IllegalArgumentException(
            "operation %d calls %s, which model %s does not support; supported functions: %s"
                .formatted(operation.index(), operation.function(), model.name(), functions));
      }
    }
  }

  private List<Partition> partitions(History history, IdentityHashMap<Operation, String> reasons) {
    List<Operation> operations = history.operations();
    if (!model.isKeyed()) {
      return List.of(partition(Value.nil(), operations, reasons));
    }
    if (hasOneKey(operations)) {
      return List.of(partition(operations.getFirst().key(), operations, reasons));
    }
    Map<Value, List<Operation>> byKey = new LinkedHashMap<>();
    Value lastKey = null;
    List<Operation> last = List.of();
    for (Operation operation : operations) {
      if (lastKey == null || !lastKey.equals(operation.key())) {
        lastKey = operation.key();
        last = byKey.computeIfAbsent(lastKey, key -> new ArrayList<>());
      }
      last.add(operation);
    }
    List<Partition> partitions = new ArrayList<>(byKey.size());
    byKey.forEach((key, group) -> partitions.add(partition(key, group, reasons)));
    return partitions;
  }

  private Partition partition(
      Value key, List<Operation> operations, IdentityHashMap<Operation, String> reasons) {
    List<OutcomeEvidence.Fact> facts = new ArrayList<>();
    for (OutcomeEvidence source : evidence) {
      facts.addAll(source.examine(operations));
    }
    facts.forEach(fact -> reasons.put(fact.operation(), fact.justification()));
    return NarrowedPartition.of(Partition.of(key, operations, model), facts, model);
  }

  private static boolean hasOneKey(List<Operation> operations) {
    if (operations.isEmpty()) {
      return false;
    }
    Value first = operations.getFirst().key();
    for (Operation operation : operations) {
      if (!operation.key().equals(first)) {
        return false;
      }
    }
    return true;
  }
}
