package dev.labrys.harness.engine;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Judgment;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.checker.run.coverage.CoverageEvidence;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.checker.run.review.Check;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.MalformedRunException;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.History;
import dev.labrys.history.record.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The record of a run, and what its checks have found. The engine ends here: stories, pages and
/// statistics are made from a result, and can't change it.
public record RunResult(RunRecord record, Judgment check) {
  /// The search budget. A single thread makes counterexamples deterministic and leaves CPUs for
  /// other runs.
  static final SearchBudget BUDGET = new SearchBudget(Duration.ofMinutes(1), 256L << 20, 1);

  /// Returns the worst of all check results.
  public Conclusion conclusion() {
    return check.conclusion();
  }

  public List<CheckResult> checkResults() {
    return check.checkResults();
  }

  /// Returns all violations, data loss first.
  public List<Violation> violations() {
    return CheckResult.violations(checkResults());
  }

  /// Returns the violations that `huntContext` does not know, data loss first.
  public List<Violation> newViolations(HuntContext huntContext) {
    return violations().stream()
        .filter(violation -> huntContext.known().match(violation, record.events()).isEmpty())
        .toList();
  }

  /// Returns the violation for which this run was saved in `folder`. If the folder names none,
  /// returns the first new violation, or else the first known one.
  public Optional<Violation> mainViolation(RunFolder folder) throws IOException {
    List<Violation> unknown = newViolations(folder.readExperiment().huntContext());
    return folder
        .readTarget()
        .flatMap(this::violation)
        .or(() -> Stream.concat(unknown.stream(), violations().stream()).findFirst());
  }

  /// Returns this run's violation with the given identity, if it has one.
  public Optional<Violation> violation(Violation.Id id) {
    return violations().stream().filter(violation -> violation.id().equals(id)).findFirst();
  }

  /// Returns the check result that leaves this run without a verdict, if there is one.
  public Optional<CheckResult> obstacle() {
    Status status = conclusion().status();
    return status == Status.VALID || status == Status.INVALID
        ? Optional.empty()
        : checkResults().stream().filter(result -> result.status() == status).findFirst();
  }

  /// Returns the invariant of a violation, if this run had all the events that it needs.
  public Optional<Invariant> invariantOf(Violation violation) {
    return Invariant.titled(violation.property()).filter(check.invariants()::contains);
  }

  public History history() {
    return record.history().whole();
  }

  public Coverage coverage() {
    return Coverage.of(record.events());
  }

  public CoverageEvidence evidence(Experiment experiment) {
    List<String> drawn = experiment.huntContext().drawnSettings();
    Settings settings = experiment.cluster().settings().filter((key, _) -> drawn.contains(key));
    return CoverageEvidence.of(record, settings.assignments(), check.invariants())
        .plus(
            conclusion().status() == Status.INVALID
                ? CoverageEvidence.NONE
                : CoverageEvidence.ofAvailability(record.events()));
  }

  /// Returns how the adapter of a simulated system failed, if it did.
  public Optional<String> adapterFailure() {
    return record.events().adapterFailure();
  }

  /// Checks the run in `folder` without modifying it.
  ///
  /// @throws IOException if it can't be read
  public static RunResult of(RunFolder folder) throws IOException {
    return of(folder, BUDGET);
  }

  /// Checks a run of any origin, even one that was killed, without modifying its folder.
  ///
  /// @param budget the search budget for each part of the history
  /// @throws IOException if `folder` is not a run folder, or can't be read
  public static RunResult of(RunFolder folder, SearchBudget budget) throws IOException {
    Map<String, Check> checks = folder.checks();
    if (!Files.isRegularFile(folder.history())) {
      throw new MalformedRunException(
          folder.history() + " is missing: the runner was killed before the clients started");
    }
    try {
      return of(folder, checks, budget);
    } catch (IllegalArgumentException e) {
      throw new MalformedRunException(
          "%s can't be checked: %s".formatted(folder.history(), e.getMessage()), e);
    }
  }

  static RunResult of(RunFolder folder, Map<String, Check> checks, SearchBudget budget)
      throws IOException {
    RunRecord record = RunRecord.read(folder.files());
    return new RunResult(record, Judgment.of(record, checks, budget));
  }
}
