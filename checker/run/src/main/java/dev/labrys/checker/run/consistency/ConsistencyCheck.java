package dev.labrys.checker.run.consistency;

import dev.labrys.checker.Checker;
import dev.labrys.checker.LevelChecker;
import dev.labrys.checker.LevelVerdict;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.isolation.Witness;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.RunRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Checks the operations of a model for linearizability or a weaker level, and classifies a
/// counterexample.
public final class ConsistencyCheck {
  private final IntFunction<String> contactedNodes;

  private ConsistencyCheck(IntFunction<String> contactedNodes) {
    this.contactedNodes = contactedNodes;
  }

  /// Checks the operations that belong to the model with the given name.
  ///
  /// @param isKeyed whether `checker` treats each key by itself
  public static List<CheckResult> check(
      RunRecord record, String model, Checker checker, boolean isKeyed) {
    RunHistory history = record.history();
    History part = history.of(model);
    Checker earliest = new EarliestContradiction(checker);
    Verdict verdict =
        isKeyed && part.size() > RunHistory.MAX_ON_HEAP
            ? new BatchChecker(earliest, record.operations(), RunHistory.MAX_ON_HEAP).check(part)
            : earliest.check(part);
    List<CheckResult> results = new ArrayList<>();
    FailedWrites.of(model, part)
        .firstRead(checker.name(), history.errors())
        .ifPresent(results::add);
    CheckedHistory checked = new CheckedHistory(model, checker.name(), part, verdict);
    ConsistencyCheck consistency = new ConsistencyCheck(history::contactedNode);
    if (verdict instanceof Verdict.Valid) {
      results.add(new CheckResult.Checked(checked, Optional.empty()));
      return results;
    }
    LostWriteFinder finder = new LostWriteFinder(record, model);
    List<LostWrite> lost = finder.inHistory();
    UnaryOperator<LostWrite> atFirstRead = loss -> finder.atFirstRead(loss, false);
    if (verdict instanceof Verdict.Invalid invalid) {
      results.addAll(consistency.violations(checked, invalid, lost, atFirstRead));
    } else {
      // A lost write needs no search, so it is proven even if the search gave up.
      lost.stream()
          .limit(1)
          .map(atFirstRead)
          .forEach(write -> results.add(consistency.result(checker.name(), write)));
      results.add(new CheckResult.Checked(checked, Optional.empty()));
    }
    return results;
  }

  /// Checks those operations for a level. A lost write is a violation even if the level allows it,
  /// as serializability does by ordering that write after all reads.
  public static List<CheckResult> check(
      RunRecord record, String model, Level level, SearchBudget budget) {
    LevelChecker checker = new LevelChecker(level, budget, new ClientSessions(record));
    History part = record.history().of(model);
    LevelVerdict verdict =
        model.equals("register") ? checker.checkRegisters(part) : checker.checkLists(part);
    String property = verdict.required() + " " + model;
    ConsistencyCheck consistency = new ConsistencyCheck(record.history()::contactedNode);
    LostWriteFinder finder = new LostWriteFinder(record, model);
    return Stream.concat(
            finder.inHistory().stream()
                .limit(1)
                .map(lost -> finder.atFirstRead(lost, level.permitsStaleReads()))
                .map(lost -> consistency.result(property, lost)),
            Stream.of(
                new CheckResult.Leveled(
                    property,
                    verdict,
                    verdict.witness().map(witness -> consistency.violation(verdict, witness)))))
        .toList();
  }

  private Violation violation(LevelVerdict verdict, Witness witness) {
    Operation last =
        Collections.max(
            witness.operations(),
            Comparator.comparingLong(each -> each.isOk() ? each.returnTime() : each.callTime()));
    String node = contactedNodes.apply(last.index());
    return new Violation(
        witness.name(),
        Violation.Kind.GUARANTEE,
        node.isEmpty() ? List.of() : List.of(node),
        last.isOk() ? last.returnTime() : last.callTime(),
        "%s, which violates %s\n%s"
            .formatted(
                witness.description(), verdict.required(), String.join("\n", witness.sentences())));
  }

  /// Classifies a counterexample. The checker stops at the first contradiction, so a lost write
  /// elsewhere in the history is reported as a second check result.
  private List<CheckResult> violations(
      CheckedHistory checked,
      Verdict.Invalid invalid,
      List<LostWrite> lost,
      UnaryOperator<LostWrite> earliest) {
    String property = checked.checker();
    Verdict.Counterexample counterexample = invalid.counterexample();
    Optional<LostWrite> cause =
        lost.stream()
            .filter(write -> write.explains(counterexample.culprit()))
            .findFirst()
            .map(earliest);
    Violation violation =
        cause
            .map(write -> violation(property, write, counterexample.culprit().returnTime()))
            .or(() ->
                StaleRead.find(counterexample)
                    .map(read ->
                        violation(
                            property,
                            Violation.Kind.STALE_READ,
                            read.read(),
                            read.read().returnTime(),
                            read.describe(contactedNodes))))
            .orElseGet(() ->
                violation(
                    property,
                    Violation.Kind.INCONSISTENT_HISTORY,
                    counterexample.culprit(),
                    counterexample.culprit().returnTime(),
                    counterexample.reason()));
    CheckResult judged =
        new CheckResult.Checked(checked, Optional.of(violation), cause.map(LostWrite::write));
    if (cause.isPresent()) {
      // The transactions of a counterexample are mostly about other keys than the lost write.
      return cause.get().write().function().equals(OperationEffects.TRANSACTION)
          ? List.of(result(property, cause.get()), judged)
          : List.of(judged);
    }
    return lost.isEmpty()
        ? List.of(judged)
        : List.of(result(property, earliest.apply(lost.getFirst())), judged);
  }

  private CheckResult result(String property, LostWrite lost) {
    return new CheckResult.Violated(
        property,
        violation(property, lost, lost.read().operation().returnTime()),
        List.of(lost.write(), lost.read().operation()),
        lost.clauses(),
        Optional.empty());
  }

  private Violation violation(String property, LostWrite lost, long nanos) {
    return violation(
        property,
        Violation.Kind.LOST_WRITE,
        lost.write(),
        nanos,
        lost.describe(contactedNodes.apply(lost.write().index())));
  }

  private Violation violation(
      String property, Violation.Kind kind, Operation culprit, long nanos, String evidence) {
    String node = contactedNodes.apply(culprit.index());
    return new Violation(
        property,
        kind,
        node.isEmpty() ? List.of() : List.of(node),
        nanos == Operation.NEVER_TIME ? culprit.callTime() : nanos,
        // A transaction names its own keys; its field only tells groups of them apart.
        culprit.key().isNil() || culprit.function().equals(OperationEffects.TRANSACTION)
            ? evidence
            : "key %s: %s".formatted(culprit.key(), evidence));
  }
}
