package dev.labrys.suite;

import dev.labrys.checker.Status;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.experiment.judge.RunChecker;
import dev.labrys.experiment.judge.ViolationTimeline;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.store.Replay;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.history.Seed;
import dev.labrys.hunt.Hunt;
import dev.labrys.hunt.Trials;
import dev.labrys.report.RunReport;
import dev.labrys.report.Violation;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Performs the runs of a suite as `labrys run` does.
///
/// @param time the duration of the load
/// @param registry the folder in which running processes are registered
/// @param stops the stop actions of the runs in progress
public record Runs(Duration time, Path registry, Set<Runnable> stops)
    implements SuiteRun.Performer {

  public Runs(Duration time, Path registry) {
    this(time, registry, ConcurrentHashMap.newKeySet());
  }

  @Override
  public Result perform(Cell cell, long seed, Path runs) throws IOException {
    try {
      return cell.faults().equals(Cell.HUNT)
          ? hunt(cell, seed, runs, Long.MAX_VALUE)
          : run(cell, seed, runs);
    } catch (UnsupportedOperationException | SystemMissingException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private Result run(Cell cell, long seed, Path runs) throws IOException {
    Experiment experiment = cell.experiment(seed, time);
    RunFolder folder = RunFolder.create(runs, experiment.name(), Instant.now());
    boolean isViolationExpected = cell.expectation() != Cell.Expectation.VALID;
    Run run = Run.of(experiment, folder, registry).endingAtViolation(isViolationExpected);
    Runnable stop = run::stop;
    stops.add(stop);
    long start = System.nanoTime();
    try {
      RunReport report = run.perform();
      return result(cell, seed, folder, report, System.nanoTime() - start);
    } catch (IOException | RuntimeException e) {
      return Result.failed(cell, seed, "the run failed: " + e.getMessage(), relative(folder));
    } finally {
      stops.remove(stop);
    }
  }

  /// Performs random runs until the time limit or `maxRuns` is reached.
  Result hunt(Cell cell, long seed, Path runs, long maxRuns) throws IOException {
    long start = System.nanoTime();
    Trials trials = new Trials(runs, registry);
    Hunt hunt =
        new Hunt(cell.swarm(), trials, new Seed(seed), maxRuns, start + time.toNanos(), false);
    Runnable stop = trials::stop;
    stops.add(stop);
    try {
      Hunt.State state = hunt.perform(1);
      List<Result.Found> found = new ArrayList<>();
      List<RunFolder> retainedFolders = new ArrayList<>();
      for (Hunt.Found finding : state.found()) {
        RunFolder folder = trials.folder(finding.experiment());
        retainedFolders.add(folder);
        found.add(found(finding.violation(), finding.times(), folder, RunChecker.check(folder)));
      }
      Optional<Experiment> sample =
          state.inconclusiveGroups().stream()
              .flatMap(inconclusiveGroup -> inconclusiveGroup.sample().stream())
              .findFirst();
      if (retainedFolders.isEmpty() && state.verdict() != Status.VALID && sample.isPresent()) {
        retainedFolders.add(trials.folder(sample.get()));
      }
      trials.deleteAllBut(retainedFolders);
      return new Result(
          cell.id(),
          cell.system(),
          seed,
          state.verdict(),
          reason(state),
          !state.problems().isEmpty(),
          found,
          state.runs(),
          state.operations(),
          state.leaderChanges(),
          System.nanoTime() - start,
          0,
          retainedFolders.isEmpty() ? "" : relative(retainedFolders.getFirst()),
          Replay.hunt(cell.cluster(), seed));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      stops.remove(stop);
    }
  }

  private static String reason(Hunt.State state) {
    if (state.verdict() == Status.VALID) {
      return "no violation in %,d random runs".formatted(state.runs());
    }
    return state.found().stream()
        .findFirst()
        .map(found -> found.violation().describe())
        .or(() -> state.problems().stream().findFirst())
        .or(() ->
            state.inconclusiveGroups().stream()
                .findFirst()
                .map(inconclusiveGroup ->
                    "%,d of %,d random runs: %s"
                        .formatted(
                            inconclusiveGroup.times(), state.runs(), inconclusiveGroup.reason())))
        .orElse("no run finished in time");
  }

  private static Result.Found found(
      Violation violation, long runs, RunFolder folder, RunReport report) {
    return new Result.Found(
        violation,
        runs,
        relative(folder),
        report.run().replay(),
        ViolationTimeline.of(report, violation));
  }

  private static String relative(RunFolder folder) {
    Path parent = Objects.requireNonNull(folder.path().getParent());
    return parent.getFileName() + "/" + folder.name();
  }

  private static Result result(
      Cell cell, long seed, RunFolder folder, RunReport report, long nanos) {
    long slowest =
        report.availability() instanceof RunReport.Availability.Measured measured
            ? measured.recoveries().stream()
                .mapToLong(RunReport.Recovery::nanos)
                .filter(recovery -> recovery != RunReport.NEVER)
                .max()
                .orElse(0)
            : 0;
    return new Result(
        cell.id(),
        cell.system(),
        seed,
        report.conclusion().status(),
        report.conclusion().reasons().getFirst(),
        RunEvents.of(report.history()).adapterFailure().isPresent(),
        report.violations().stream().map(violation -> found(violation, 1, folder, report)).toList(),
        1,
        report.history().size(),
        RunReport.LeaderTerm.changes(report.leaderTerms()),
        nanos,
        slowest,
        relative(folder),
        report.run().replay());
  }

  /// Stops all runs in progress.
  public void stop() {
    stops.forEach(Runnable::run);
  }
}
