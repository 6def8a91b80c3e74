package dev.labrys.experiment;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.RunCheck;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.checker.run.coverage.Evidence;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.cluster.Settings;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.HuntContext;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.history.History;
import dev.labrys.record.RunRecord;
import dev.labrys.record.RunRecorder;
import dev.labrys.sim.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The record of a run and its check results, for callers that perform many runs.
///
/// A simulated trial stays in memory. It has the same phases as any run of the same experiment, and
/// the same checks.
///
/// @param conclusion the worst of all check results
/// @param invariants those that were checked
public record Trial(
    Conclusion conclusion,
    List<CheckResult> checkResults,
    Set<Invariant> invariants,
    RunRecord record) {
  /// The search budget. A single thread makes counterexamples deterministic and leaves CPUs for
  /// other runs.
  private static final SearchBudget BUDGET = new SearchBudget(Duration.ofMinutes(1), 256L << 20, 1);

  public Trial {
    checkResults = List.copyOf(checkResults);
  }

  /// Returns all violations, data loss first.
  public List<Violation> violations() {
    return CheckResult.violations(checkResults);
  }

  /// Returns the violations that `huntContext` does not know, data loss first.
  public List<Violation> newViolations(HuntContext huntContext) {
    return violations().stream()
        .filter(violation -> huntContext.known().match(violation, record.events()).isEmpty())
        .toList();
  }

  /// Returns the violation that this run was saved for in `folder`. If that names none, this is the
  /// first new one, or else the first.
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
    Status status = conclusion.status();
    return status == Status.VALID || status == Status.INVALID
        ? Optional.empty()
        : checkResults.stream().filter(result -> result.status() == status).findFirst();
  }

  /// Returns the invariant of a violation, if this run had all the events that it needs.
  public Optional<Invariant> invariantOf(Violation violation) {
    return Invariant.titled(violation.property()).filter(invariants::contains);
  }

  public History history() {
    return record.history().whole();
  }

  public Coverage coverage() {
    return Coverage.of(record.events());
  }

  public Evidence evidence(Experiment experiment) {
    List<String> drawn = experiment.huntContext().drawnSettings();
    Settings settings = experiment.cluster().settings().filter((key, _) -> drawn.contains(key));
    return Evidence.of(record, settings.assignments(), invariants);
  }

  /// Returns how the adapter of a simulated system failed, if it did.
  public Optional<String> adapterFailure() {
    return record.events().adapterFailure();
  }

  /// Performs a simulated run with its own build and child process, and judges it.
  ///
  /// @throws IOException if the adapter could not be started
  public static Trial of(Experiment experiment) throws IOException {
    try (Drivers drivers = new Drivers()) {
      return of(experiment, drivers);
    }
  }

  public static Trial of(Experiment experiment, Drivers drivers) throws IOException {
    return observed(experiment, drivers, _ -> {});
  }

  /// Performs a simulated run and judges it. A new violation takes precedence over an exception
  /// that ends the run.
  ///
  /// @param setup receives the simulation before its nodes start
  /// @throws IOException if the adapter can't be started
  public static Trial observed(Experiment experiment, Drivers drivers, Consumer<Simulation> setup)
      throws IOException {
    return observed(experiment, drivers.of(experiment.cluster()), setup);
  }

  static Trial observed(Experiment experiment, Driver driver, Consumer<Simulation> setup)
      throws IOException {
    SimulatedRun run = new SimulatedRun(new RunContext(experiment), driver);
    try {
      return of(run.perform(RunRecorder::inMemory, setup));
    } catch (IOException | RuntimeException e) {
      Optional<Trial> partial = run.partialResult().map(Trial::of);
      if (partial.isEmpty() || partial.get().newViolations(experiment.huntContext()).isEmpty()) {
        throw e;
      }
      return partial.get();
    }
  }

  /// Performs a simulated run up to a virtual time.
  ///
  /// @throws java.util.concurrent.CancellationException if it gets there without a new violation,
  ///   or `isCanceled` holds
  public static Trial until(
      long nanos, Experiment experiment, Drivers drivers, BooleanSupplier isCanceled)
      throws IOException {
    return observed(
        experiment,
        drivers,
        simulation ->
            simulation.observe(
                new Canceler(() -> simulation.nowNanos() > nanos || isCanceled.getAsBoolean())));
  }

  /// Performs a simulated run to its end, to show what its violations lead to.
  public static Trial pastViolations(
      Experiment experiment, Drivers drivers, BooleanSupplier isCanceled) throws IOException {
    return of(
        new SimulatedRun(new RunContext(experiment), drivers.of(experiment.cluster()))
            .ignoringViolations()
            .perform(
                RunRecorder::inMemory, simulation -> simulation.observe(new Canceler(isCanceled))));
  }

  private static Trial of(SimulatedRun.Result run) {
    RunRecord record = run.recorder().toRecord();
    return of(record, RunCheck.of(record, Optional.of(run.raft()), BUDGET));
  }

  /// Checks the run in `folder` without modifying it.
  ///
  /// @throws IOException if it can't be read
  public static Trial of(RunFolder folder) throws IOException {
    RunRecord record = RunRecord.read(folder.files());
    return of(record, RunCheck.of(record, BUDGET));
  }

  static Trial of(RunRecord record, RunCheck check) {
    return new Trial(check.conclusion(), check.checkResults(), check.invariants(), record);
  }
}
