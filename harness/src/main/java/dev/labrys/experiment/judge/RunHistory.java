package dev.labrys.experiment.judge;

import dev.labrys.checker.Checker;
import dev.labrys.checker.Checkers;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.finding.CheckResult;
import dev.labrys.checker.finding.Finding;
import dev.labrys.checker.finding.Violation;
import dev.labrys.checker.model.Models;
import dev.labrys.experiment.spec.MalformedRunException;
import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.HistoryBuilder;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.io.HistoryReader;
import dev.labrys.history.io.ReadOptions;
import dev.labrys.history.io.Tail;
import dev.labrys.record.OperationEffects;
import dev.labrys.workload.OperationRecorder;
import dev.labrys.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The history of a run, both complete and partitioned by model.
///
/// @param parts the history of each model, by model name; operations keep their indices
/// @param contactedNodes the node that received each operation, by operation index; empty if
///   unknown
/// @param errors the error messages of unsuccessful operations, by operation index
/// @param malformed a description of the first protocol violation, or an empty string
public record RunHistory(
    History whole,
    Map<String, History> parts,
    List<String> contactedNodes,
    Map<Integer, String> errors,
    String malformed,
    Workload workload) {
  /// The minimum number of successful operations for a meaningful verdict.
  private static final int MIN_SUCCESSES = 10;

  /// Reads a history, tolerating a truncated last line from a writer that was killed.
  public static RunHistory read(Path file, Workload workload) throws IOException {
    require(file);
    Reading reading = new Reading(workload, file.toString());
    try (HistoryReader reader =
        HistoryReader.open(file, ReadOptions.standard().withTail(Tail.RECOVER))) {
      while (reader.advance()) {
        reading.add(reader.event(), reader.line());
      }
    }
    return reading.done();
  }

  /// Builds a [RunHistory] from events.
  public static final class Reading {
    private final Workload workload;
    private final String defaultModel;
    private final HistoryBuilder builder;
    private final List<String> models = new ArrayList<>();
    private final List<String> contactedNodes = new ArrayList<>();

    /// The last operation of each process.
    private final Map<Integer, Integer> lastOperationByProcess = new HashMap<>();

    private final Map<Integer, String> errors = new HashMap<>();
    private String malformed = "";

    /// @param source the name of the file that the events come from, for messages
    public Reading(Workload workload, String source) {
      this.workload = workload;
      this.defaultModel = workload.checkers().getFirst().model();
      this.builder = new HistoryBuilder(source);
    }

    public void add(Event event, long line) {
      builder.add(event, line);
      if (event instanceof Event.Invoked invoked) {
        lastOperationByProcess.put(invoked.process(), models.size());
        models.add(text(invoked, OperationRecorder.MODEL).orElse(defaultModel));
        contactedNodes.add(text(invoked, OperationRecorder.NODE).orElse("").intern());
      } else if (event instanceof Event.Completed completed) {
        Map<Value, Value> extras = completed.extras().entries();
        int index = lastOperationByProcess.getOrDefault(completed.process(), -1);
        if (index >= 0 && extras.get(OperationRecorder.NODE) instanceof Value.Text(String node)) {
          contactedNodes.set(index, node.intern());
        }
        if (extras.get(OperationRecorder.ERROR) instanceof Value.Text(String reason)) {
          errors.put(index, reason);
          if (malformed.isEmpty() && extras.containsKey(OperationRecorder.MALFORMED)) {
            malformed = reason;
          }
        }
      }
    }

    public RunHistory done() {
      History whole = builder.build();
      Map<String, List<Operation>> byModel = new TreeMap<>();
      for (Operation operation : whole.operations()) {
        String model = models.get(operation.index());
        byModel.computeIfAbsent(model, _ -> new ArrayList<>()).add(operation);
      }
      Map<String, History> parts = new TreeMap<>();
      byModel.forEach(
          (model, operations) -> parts.put(model, new History(operations, whole.annotations())));
      return new RunHistory(whole, parts, contactedNodes, errors, malformed, workload);
    }
  }

  /// Checks that there is a history.
  ///
  /// @throws MalformedRunException if there is none
  public static void require(Path file) throws MalformedRunException {
    if (!Files.isRegularFile(file)) {
      throw new MalformedRunException(
          file + " is missing: the runner was killed before the clients started");
    }
  }

  private static Optional<String> text(Event.Invoked invoked, Value extra) {
    return invoked.extras().entries().get(extra) instanceof Value.Text(String text)
        ? Optional.of(text)
        : Optional.empty();
  }

  /// Checks each part of the history.
  ///
  /// @param budget the search budget for each part
  /// @param closingNanos the time at which the final reads began
  List<Finding> check(SearchBudget budget, long closingNanos) {
    List<Finding> findings = new ArrayList<>();
    for (Workload.CheckerSpec judge : workload.checkers()) {
      History part = parts.getOrDefault(judge.model(), new History(List.of()));
      Checker checker = Checkers.named(judge.checker(), Models.named(judge.model()), budget);
      FailedWrites.of(judge.model(), part)
          .firstRead(checker.name(), errors)
          .ifPresent(findings::add);
      CheckResult judgement =
          new CheckResult(judge.model(), checker.name(), part, checker.check(part));
      switch (judgement.verdict()) {
        case Verdict.Invalid invalid ->
            findings.addAll(
                violations(
                    judgement, invalid, LostWrite.findAll(judge.model(), part, closingNanos)));
        case Verdict.Valid _ ->
            findings.add(
                checkVacuous(judgement)
                    .orElseGet(() -> new Finding.Checked(judgement, Optional.empty())));
        case Verdict.Undecided _ -> findings.add(new Finding.Checked(judgement, Optional.empty()));
      }
    }
    return findings;
  }

  /// Returns why a linearizable partition is too trivial to be meaningful, or empty if it is not.
  private Optional<Finding> checkVacuous(CheckResult judgement) {
    List<Operation> operations = judgement.history().operations();
    long successes = operations.stream().filter(Operation::isOk).count();
    String cause;
    String reason;
    if (successes < MIN_SUCCESSES) {
      cause = "too few operations succeeded";
      reason =
          "only %d of %d operations succeeded, too few for a verdict"
              .formatted(successes, operations.size());
    } else if (operations.stream().noneMatch(OperationEffects::changedState)) {
      cause = "no write succeeded";
      reason =
          cause
              + operations.reversed().stream()
                  .filter(operation ->
                      OperationEffects.isWrite(operation) && errors.containsKey(operation.index()))
                  .findFirst()
                  .map(write -> "; the last error: " + errors.get(write.index()))
                  .orElse("");
    } else if (!OperationEffects.hasObservedWrite(judgement.history())) {
      cause = "no write was read back";
      reason = "writes succeeded, but no later operation observed any of them";
    } else {
      return Optional.empty();
    }
    return Optional.of(Findings.stated(judgement.checker(), Status.VACUOUS, cause, reason));
  }

  /// Classifies a counterexample. The checker stops at the first contradiction, so a lost write
  /// elsewhere in the history is reported as a second finding.
  private List<Finding> violations(
      CheckResult judgement, Verdict.Invalid invalid, List<LostWrite> lost) {
    String property = judgement.checker();
    Verdict.Counterexample counterexample = invalid.counterexample();
    Violation violation =
        lost.stream()
            .filter(write -> write.explains(counterexample.culprit()))
            .findFirst()
            .map(write -> violation(property, write, counterexample.culprit().returnTime()))
            .or(() ->
                StaleRead.find(counterexample)
                    .map(read ->
                        violation(
                            property,
                            Violation.Kind.STALE_READ,
                            read.read(),
                            read.read().returnTime(),
                            read.describe(contactedNodes::get))))
            .orElseGet(() ->
                violation(
                    property,
                    Violation.Kind.INCONSISTENT_HISTORY,
                    counterexample.culprit(),
                    counterexample.culprit().returnTime(),
                    counterexample.reason()));
    Finding judged = new Finding.Checked(judgement, Optional.of(violation));
    if (lost.isEmpty() || violation.kind() == Violation.Kind.LOST_WRITE) {
      return List.of(judged);
    }
    LostWrite first = lost.getFirst();
    return List.of(
        new Finding.Violated(
            property,
            violation(property, first, first.read().returnTime()),
            List.of(first.write(), first.read())),
        judged);
  }

  private Violation violation(String property, LostWrite lost, long nanos) {
    return violation(
        property,
        Violation.Kind.LOST_WRITE,
        lost.write(),
        nanos,
        lost.describe(contactedNodes.get(lost.write().index())));
  }

  private Violation violation(
      String property, Violation.Kind kind, Operation culprit, long nanos, String evidence) {
    String node = contactedNodes.get(culprit.index());
    return new Violation(
        property,
        kind,
        node.isEmpty() ? List.of() : List.of(node),
        nanos == Operation.NEVER_TIME ? culprit.callTime() : nanos,
        culprit.key().isNil() ? evidence : "key %s: %s".formatted(culprit.key(), evidence));
  }
}
