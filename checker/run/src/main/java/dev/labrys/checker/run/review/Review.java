package dev.labrys.checker.run.review;

import dev.labrys.checker.Checkers;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Rule;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.consistency.ConsistencyCheck;
import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.checker.run.liveness.ClusterHealth;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.PublicApi;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The history of a workload, and the violations that its [Check] reports.
///
/// An operation that has failed never takes effect. One with an unknown outcome may take effect at
/// any time after its call, or never. Times are nanoseconds since the start of the run.
@PublicApi
public final class Review {
  private final RunRecord record;
  private final String model;
  private final List<Operation> operations;
  private final SearchBudget budget;
  private final boolean isControl;
  private final HostStalls stalls;
  private final Map<Violation.Id, CheckResult.Violated> earliest = new LinkedHashMap<>();
  private final List<CheckResult> searches = new ArrayList<>();

  /// The writes that were lost. Reports count all of them, but explain only one.
  private final Set<Operation> lostWrites = new LinkedHashSet<>();

  /// What the check has asked for, and this run does not have. No rule about it has been applied.
  private final Set<String> missingInputs = new LinkedHashSet<>();

  private Optional<String> summary = Optional.empty();
  private Optional<String> gap = Optional.empty();
  private boolean isRejected;

  /// @param isControl whether the operations are a copy with wrong results
  Review(
      RunRecord record,
      String model,
      List<Operation> operations,
      SearchBudget budget,
      boolean isControl) {
    this.record = record;
    this.model = model;
    this.operations = operations;
    this.budget = budget;
    this.isControl = isControl;
    this.stalls = new HostStalls(record.events());
  }

  /// Returns all operations of the workload, in the order of their calls.
  public List<Operation> operations() {
    return operations;
  }

  /// Returns the operations of one function, whatever their outcome.
  public List<Operation> calls(String function) {
    return noteIfEmpty(
        operations.stream().filter(each -> each.function().equals(function)).toList(),
        "'%s' operations".formatted(function));
  }

  /// Returns the successful operations of one function.
  public List<Operation> successes(String function) {
    return noteIfEmpty(
        operations.stream()
            .filter(each -> each.isOk() && each.function().equals(function))
            .toList(),
        "successful '%s' operations".formatted(function));
  }

  private <T> List<T> noteIfEmpty(List<T> input, String description) {
    if (input.isEmpty()) {
      missingInputs.add(description);
    }
    return input;
  }

  /// Returns the operations on each key.
  public Collection<List<Operation>> byKey() {
    return operations.stream()
        .collect(Collectors.groupingBy(Operation::key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /// Returns whether an operation is one of the final reads, which follow all faults and writes.
  public boolean isFinal(Operation operation) {
    return operation.callTime()
        >= record.events().start(Entry.Phase.FINAL_READS).orElse(Operation.NEVER_TIME);
  }

  /// Returns the node that received an operation, if that is known.
  public Optional<String> node(Operation operation) {
    return Optional.of(record.history().contactedNode(operation.index()))
        .filter(node -> !node.isEmpty());
  }

  /// Returns a phrase such as `the read through n2 at 3.25 s`.
  public String describe(Operation operation) {
    return "the %s%s at %s"
        .formatted(
            operation.function(),
            node(operation).map(" through "::concat).orElse(""),
            time(new Clue(operation, "").nanos()));
  }

  /// Formats a time as reports do.
  public static String time(long nanos) {
    return Timed.seconds(nanos);
  }

  /// Returns the periods of at least one recovery bound in which all nodes were healthy and had
  /// clients. A check that expects something to happen in time may count only on those.
  public List<Interval> healthyPeriods() {
    RunEvents events = record.events();
    return noteIfEmpty(
        new ClusterHealth(events)
            .windows(0, events.endNanos(), events.setup().recoveryNanos()).stream()
                .filter(window -> window.isWhole() && window.hasClients())
                .map(window -> new Interval(window.fromNanos(), window.toNanos()))
                .toList(),
        "healthy periods of a whole bound");
  }

  /// Returns the periods in which one node was seen to lead one term.
  public List<Interval> leaderships() {
    return noteIfEmpty(
        record.events().leaderships().stream().map(NodePeriod::interval).toList(), "known leaders");
  }

  /// A value that a fault of your own has recorded, and the time at which it did so.
  public record Recorded(long nanos, Value value) {}

  /// Returns the values that faults of your own have recorded under a name, in order.
  public List<Recorded> recorded(String name) {
    return noteIfEmpty(
        record.events().all(Entry.ValueRecorded.class).stream()
            .filter(each -> each.entry().name().equals(name))
            .map(each -> new Recorded(each.nanos(), each.entry().value()))
            .toList(),
        "values recorded as '%s'".formatted(name));
  }

  /// Returns the maximum election timeout of the system.
  public long electionNanos() {
    return record.setup().electionNanos();
  }

  /// Returns whether a period lasts for the recovery bound, not counting stalls of the host.
  public boolean lastsForBound(long fromNanos, long toNanos) {
    return stalls.leaveBound(fromNanos, toNanos);
  }

  /// Reports a clue that is impossible by itself, or given the `premises`. Of several violations of
  /// one rule, the report explains the earliest.
  public void report(Rule rule, Clue culprit, Clue... premises) {
    String evidence =
        describe(culprit)
            + (premises.length == 0 ? "" : ", although ")
            + Stream.of(premises).map(this::describe).collect(Collectors.joining(", and "));
    Map<Operation, String> clauses = new LinkedHashMap<>();
    Stream.concat(Stream.of(premises), Stream.of(culprit))
        .forEach(clue -> clauses.merge(clue.operation(), clue.clause(), "%s, and %s"::formatted));
    add(rule, culprit.operation(), evidence, List.copyOf(clauses.keySet()), clauses);
  }

  /// Reports a violation with a sentence of your own.
  ///
  /// @param culprit the operation whose result is wrong
  /// @param others the other operations that prove it
  public void report(Rule rule, String evidence, Operation culprit, List<Operation> others) {
    add(
        rule,
        culprit,
        evidence,
        Stream.concat(others.stream(), Stream.of(culprit)).toList(),
        Map.of());
  }

  private void add(
      Rule rule,
      Operation culprit,
      String evidence,
      List<Operation> proof,
      Map<Operation, String> clauses) {
    if (rule.equals(Rule.LOST_WRITE)) {
      proof.stream().filter(record.history()::isWrite).forEach(lostWrites::add);
    }
    long nanos = proof.stream().mapToLong(each -> new Clue(each, "").nanos()).max().orElseThrow();
    Violation violation =
        new Violation(
            rule.kind() == Violation.Kind.GUARANTEE ? rule.name() : model,
            rule.kind(),
            node(culprit).stream().toList(),
            nanos,
            nanos,
            culprit.key().isNil() ? evidence : "key %s: %s".formatted(culprit.key(), evidence),
            "",
            rule.headline());
    earliest.merge(
        violation.id(),
        new CheckResult.Violated(model, violation, proof, clauses, Optional.of(rule)),
        (old, added) -> nanos < old.proven().timeNanos() ? added : old);
  }

  /// Returns the rules whose violations have been reported so far.
  public Set<Rule> brokenRules() {
    return earliest.values().stream()
        .flatMap(result -> result.rule().stream())
        .collect(Collectors.toSet());
  }

  /// Says what has been verified, for the report of a valid run.
  public void summarize(String clause) {
    summary = Optional.of(clause);
  }

  /// Says why this run has tested too little. Unless it has a violation, it is inconclusive.
  public void untested(String reason) {
    gap = gap.or(() -> Optional.of(reason));
  }

  void linearize(LinearizableModelCheck check) {
    if (isControl) {
      isRejected |= check.rejects(operations);
    } else {
      searches.addAll(
          ConsistencyCheck.check(
              record,
              model,
              Checkers.named(check.checker(), check.model(), budget),
              check.isKeyed()));
    }
  }

  void requireLevel(Level level) {
    searches.addAll(ConsistencyCheck.check(record, model, level, budget));
  }

  /// Returns whether the check has objected to the history.
  boolean isRejected() {
    return isRejected || !earliest.isEmpty();
  }

  List<CheckResult> results() {
    List<CheckResult> results = new ArrayList<>(searches);
    earliest.values().forEach(result -> results.add(withAllLosses(result)));
    if (earliest.isEmpty() && gap.isPresent()) {
      results.add(new CheckResult.StatusOnly(model, Status.VACUOUS, gap.get()));
    } else if (results.isEmpty()) {
      results.add(
          new CheckResult.StatusOnly(
              model,
              Status.VALID,
              Setup.ModelCheck.GUARANTEES,
              summary.orElse(
                  "no violation in " + CheckResult.count(operations.size(), "operation"))));
    }
    if (!missingInputs.isEmpty()
        && results.stream().allMatch(result -> result.status() == Status.VALID)) {
      results.add(
          CheckResult.StatusOnly.unchecked(
              model,
              "no rule that needs the following was applied, because the run has none: "
                  + String.join(", ", missingInputs)));
    }
    return results;
  }

  private CheckResult withAllLosses(CheckResult.Violated result) {
    return result.proven().kind() == Violation.Kind.LOST_WRITE
        ? new CheckResult.Violated(
            model,
            result.proven(),
            Stream.concat(result.operations().stream(), lostWrites.stream()).distinct().toList(),
            result.clauses(),
            result.rule())
        : result;
  }

  private String describe(Clue clue) {
    return describe(clue.operation()) + " " + clue.clause();
  }
}
