package dev.labrys.experiment;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Conclusion;
import dev.labrys.checker.finding.Finding;
import dev.labrys.checker.finding.Violation;
import dev.labrys.experiment.events.Coverage;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.experiment.judge.Findings;
import dev.labrys.experiment.judge.RunChecker;
import dev.labrys.experiment.judge.RunHistory;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.history.History;
import dev.labrys.history.io.Recorder;
import dev.labrys.record.node.Observer;
import dev.labrys.sim.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The result of an in-memory simulated run, for callers that perform many runs.
///
/// It has the same phases as any run of the same experiment, and is judged by the same checkers.
///
/// @param conclusion the worst of all findings
/// @param findings the findings of each checker
/// @param history the operations, faults and notes

public record Trial(
    Conclusion conclusion, List<Finding> findings, History history, Coverage coverage) {
  /// The search budget. A single thread makes counterexamples deterministic and leaves CPUs for
  /// other runs.
  private static final SearchBudget BUDGET = new SearchBudget(Duration.ofMinutes(1), 256L << 20, 1);

  public Trial {
    findings = List.copyOf(findings);
  }

  /// Returns all violations, data loss first.
  public List<Violation> violations() {
    return Finding.violations(findings);
  }

  /// Returns this run's violation with the given identity, if it has one.
  public Optional<Violation> violation(Violation.Id id) {
    return violations().stream().filter(violation -> violation.id().equals(id)).findFirst();
  }

  /// Returns how the adapter of a simulated system failed, if it did.
  public Optional<String> adapterFailure() {
    return conclusion.status() == Status.VALID
        ? Optional.empty()
        : RunEvents.of(history).adapterFailure();
  }

  /// Performs a run of `experiment` and judges it.
  ///
  /// @throws IOException if the adapter could not be started
  public static Trial of(Experiment experiment) throws IOException {
    return observed(experiment, _ -> {});
  }

  /// Performs a simulated run that can be ended early. A storm of messages can take hours.
  ///
  /// @throws CancellationException as soon as `isCanceled` holds
  public static Trial cancelable(Experiment experiment, BooleanSupplier isCanceled)
      throws IOException {
    Observer canceler =
        new Observer() {
          @Override
          public void stepped(long nanos, int node) {
            if (isCanceled.getAsBoolean()) {
              throw new CancellationException("the run was stopped");
            }
          }
        };
    return observed(experiment, simulation -> simulation.observe(canceler));
  }

  /// Performs a simulated run and judges it.
  ///
  /// @param setup receives the simulation before its nodes start
  /// @throws IOException if the adapter can't be started
  public static Trial observed(Experiment experiment, Consumer<Simulation> setup)
      throws IOException {
    RunContext context = new RunContext(experiment);

    RunHistory.Reading reading = new RunHistory.Reading(context.workload(), "");
    new SimulatedRun(context)
        .perform(clock -> Recorder.to(event -> reading.add(event, 0), clock), setup);
    return of(context.experiment(), reading.done());
  }

  /// Checks the run in `folder` without modifying it.
  ///
  /// @throws IOException if it can't be read
  public static Trial of(RunFolder folder) throws IOException {
    Experiment experiment = folder.readExperiment();

    return of(experiment, RunHistory.read(folder.history(), new RunContext(experiment).workload()));
  }

  private static Trial of(Experiment experiment, RunHistory read) {
    RunEvents events = RunEvents.of(read.whole());
    List<Finding> findings =
        RunChecker.findings(read, BUDGET, new Findings(experiment, read.whole(), events));
    return new Trial(
        RunChecker.conclusion(findings), findings, read.whole(), Coverage.of(read.whole(), events));
  }
}
