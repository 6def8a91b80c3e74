package dev.labrys.checker;

import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks that reads of a grow-only counter are monotonic: a read that starts after another has
/// returned must not see a smaller value, even on a different client.
///
/// This is weaker than linearizability but needs no search. Each operation is examined once,
/// regardless of how many have an unknown outcome.
public final class MonotonicChecker implements Checker {
  private static final String NAME = "monotonic";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict check(History history) {
    long start = System.nanoTime();
    Map<Value, List<Operation>> byKey = readsByKey(history);
    // Without a regression, the reads are valid in the order of their values.
    Comparator<Operation> order =
        Comparator.comparingLong(MonotonicChecker::valueRead)
            .thenComparingInt(Operation::returnPosition);
    List<Verdict.Certificate> certificates = new ArrayList<>();
    byKey.forEach((key, reads) ->
        certificates.add(
            new Verdict.Certificate(key, reads.stream().sorted(order).toList(), NAME)));
    Optional<Regression> regression =
        byKey.values().stream()
            .flatMap(reads ->
                Regression.find(reads, MonotonicChecker::valueRead, /* isStrict= */ false).stream())
            .findFirst();
    Verdict.Effort effort =
        new Verdict.Effort(history.size(), byKey.size(), 0, System.nanoTime() - start);
    return regression.isPresent()
        ? new Verdict.Invalid(counterexample(regression.get()), effort)
        : new Verdict.Valid(certificates, effort);
  }

  /// Returns the successful reads of each key, after validating all operations.
  private static Map<Value, List<Operation>> readsByKey(History history) {
    Map<Value, List<Operation>> reads = new LinkedHashMap<>();
    for (Operation operation : history.operations()) {
      switch (operation.function()) {
        case "read" -> {
          if (operation.isOk()) {
            reads.computeIfAbsent(operation.key(), key -> new ArrayList<>()).add(operation);
          }
        }
        case "add", "increment" -> requireNonNegative(operation);
        default ->
            throw new IllegalArgumentException(
                "operation %d calls %s, but the monotonic checker supports only read, add and increment"
                    .formatted(operation.index(), operation.function()));
      }
    }
    return reads;
  }

  private static Verdict.Counterexample counterexample(Regression regression) {
    Operation earlier = regression.earlier();
    Operation later = regression.later();
    return new Verdict.Counterexample(
        later.key(),
        "a read returned %d after an earlier read had returned %d"
            .formatted(valueRead(later), valueRead(earlier)),
        later,
        List.of(new Verdict.Contribution(earlier, true), new Verdict.Contribution(later, true)),
        List.of(),
        NAME);
  }

  private static void requireNonNegative(Operation operation) {
    if (operation.input() instanceof Value.Int(long delta) && delta < 0) {
      throw new IllegalArgumentException(
          "operation %d adds %d, but the monotonic checker requires non-negative deltas"
              .formatted(operation.index(), delta));
    }
  }

  private static long valueRead(Operation read) {
    if (read.output() instanceof Value.Int(long total)) {
      return total;
    }
    throw new IllegalArgumentException(
        "operation %d read %s, which is not an integer".formatted(read.index(), read.output()));
  }
}
