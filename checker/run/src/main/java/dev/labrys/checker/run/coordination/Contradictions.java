package dev.labrys.checker.run.coordination;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.Operation;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects the violations of one model, and keeps the earliest of each kind and property.
final class Contradictions {
  private final String model;
  private final IntFunction<String> contactedNodes;
  private final Map<Violation.Id, CheckResult.Violated> earliest = new LinkedHashMap<>();

  /// The writes that were lost. Reports count all of them, but explain only one.
  private final Set<Operation> lostWrites = new LinkedHashSet<>();

  Contradictions(String model, RunRecord record) {
    this.model = model;
    this.contactedNodes = record.history()::contactedNode;
  }

  /// Adds a fact that is impossible by itself, or given the `premises`.
  void add(Violation.Kind kind, Fact culprit, Fact... premises) {
    add(kind, model, culprit, premises);
  }

  /// Like [#add(Violation.Kind, Fact, Fact...)], for a guarantee that has its own name.
  void add(Violation.Kind kind, String property, Fact culprit, Fact... premises) {
    List<Fact> facts = Stream.concat(Stream.of(premises), Stream.of(culprit)).toList();
    long nanos = facts.stream().mapToLong(Fact::nanos).max().orElseThrow();
    String evidence =
        describe(culprit)
            + (premises.length == 0 ? "" : ", although ")
            + Stream.of(premises).map(this::describe).collect(Collectors.joining(", and "));
    Map<Operation, String> clauses = new LinkedHashMap<>();
    facts.forEach(fact -> clauses.merge(fact.operation(), fact.clause(), "%s, and %s"::formatted));
    Violation violation =
        new Violation(property, kind, node(culprit).stream().toList(), nanos, evidence);
    earliest.merge(
        violation.id(),
        new CheckResult.Violated(model, violation, List.copyOf(clauses.keySet()), clauses),
        (old, added) -> nanos < old.proven().timeNanos() ? added : old);
  }

  /// Adds an acknowledged write that a final read lacks.
  void addLoss(Fact read, Fact write) {
    lostWrites.add(write.operation());
    add(Violation.Kind.LOST_WRITE, read, write);
  }

  boolean isEmptyExceptFor(Violation.Kind kind) {
    return earliest.values().stream().allMatch(result -> result.proven().kind() == kind);
  }

  boolean isEmpty() {
    return earliest.isEmpty();
  }

  /// Returns the violations or, if there are none, a result with the given status.
  List<CheckResult> orElse(Status status, String reason) {
    return isEmpty()
        ? List.of(new CheckResult.StatusOnly(model, status, reason))
        : earliest.values().stream().map(this::withAllLosses).toList();
  }

  private CheckResult withAllLosses(CheckResult.Violated result) {
    return result.proven().kind() == Violation.Kind.LOST_WRITE
        ? new CheckResult.Violated(
            model,
            result.proven(),
            Stream.concat(result.operations().stream(), lostWrites.stream()).distinct().toList(),
            result.clauses())
        : result;
  }

  private String describe(Fact fact) {
    return "the %s%s at %s %s"
        .formatted(
            fact.operation().function(),
            node(fact).map(" through "::concat).orElse(""),
            Timed.seconds(fact.nanos()),
            fact.clause());
  }

  private Optional<String> node(Fact fact) {
    return Optional.of(contactedNodes.apply(fact.operation().index()))
        .filter(node -> !node.isEmpty());
  }
}
