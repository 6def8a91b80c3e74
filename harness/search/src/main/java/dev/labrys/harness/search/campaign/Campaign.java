package dev.labrys.harness.search.campaign;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.FailureBarrier;
import dev.labrys.checker.run.coverage.CoverageEvidence;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.Seconds;
import dev.labrys.history.record.Guarantee;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Performs runs on one cluster, and adds up their results. A hunt has one campaign, and a suite
/// has one for each combination.
///
/// The caller chooses the runs, and a [Budget] says when to stop. A [Batch] executes them in
/// parallel, and each result is added to one [Tally]. Most runs show nothing new, so they leave
/// nothing else behind: the campaign remembers only the first runs of each finding, and of each
/// reason for having no verdict.
///
/// Simulated runs may take a faster path through a [Worker]. Its result is trusted only if the
/// campaign has seen the same before. For example, if runs 40 and 55 both show a stale read, run 40
/// is repeated in the way in which a user would replay it, and becomes the example of the finding.
/// Run 55 raises the finding's count without being repeated.
///
/// This class is thread-safe.
public final class Campaign {
  private static final int MAX_PROBLEMS = 5;

  /// The number of real runs whose folders are kept for each finding.
  private static final int MAX_FOLDERS = 5;

  /// A simulated run that the deadline cuts short may be stuck if it has taken this long, and this
  /// many times as long as any that finished.
  private static final long MIN_STUCK_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int STUCK_FACTOR = 10;

  private final RunExecutor executor;
  private final AtomicLong slowestRunNanos = new AtomicLong();

  /// The first runs of each finding.
  private final Map<Finding.Key, List<Experiment>> examples = new HashMap<>();

  /// The first run of each reason for having no verdict.
  private final Map<UndecidedRuns.Key, Experiment> undecidedExamples = new HashMap<>();

  private Tally tally;
  private int consecutiveFailures;
  private boolean wantsSample;
  private Optional<Experiment> sample = Optional.empty();

  /// Receives each new finding when it is first found.
  @FunctionalInterface
  public interface Listener {
    void found(Finding finding) throws IOException;
  }

  /// The result of one run.
  ///
  /// @param experiment the experiment of the run; empty if the run failed to execute
  record Attempt(Tally tally, Optional<Experiment> experiment, boolean hasAnomaly) {
    Attempt(Tally tally, Optional<Experiment> experiment) {
      this(tally, experiment, false);
    }

    /// Returns whether only the conduct of the run keeps the campaign from passing. An anomaly is
    /// an observation of the system, which no later run can take back.
    boolean isUnlucky() {
      return !hasAnomaly
          && tally.findings().isEmpty()
          && tally.undecided().stream()
              .anyMatch(each -> each.outcome() == RunCategory.INCONCLUSIVE && each.preventsPass());
    }

    /// The result of a run that was cut short.
    static final Attempt NONE = new Attempt(Tally.EMPTY, Optional.empty());
  }

  public Campaign(RunExecutor executor) {
    this(executor, Tally.EMPTY);
  }

  /// Resumes a campaign with its results so far.
  public Campaign(RunExecutor executor, Tally earlier) {
    this.executor = executor;
    this.tally = earlier;
  }

  /// Performs `runs` until they or the budget are exhausted, and returns all results so far.
  public Tally perform(Iterator<PlannedRun> runs, Budget budget) throws IOException {
    return perform(runs, budget, _ -> {});
  }

  /// Performs `runs`, which concurrent calls may share, and reports new findings meanwhile.
  ///
  /// @param listener receives each new finding on the calling thread
  public Tally perform(Iterator<PlannedRun> runs, Budget budget, Listener listener)
      throws IOException {
    new Batch(this, runs, budget).perform(listener);
    return tally();
  }

  /// Makes this campaign keep its first valid run, which is otherwise deleted like all others.
  public synchronized void keepSample() {
    wantsSample = true;
  }

  synchronized Optional<Experiment> sample() {
    return sample;
  }

  public synchronized Tally tally() {
    return tally;
  }

  /// Returns the results so far, for a [ProgressMonitor].
  public synchronized String status() {
    return "%s finished, %s"
        .formatted(
            CheckResult.count(tally.runs(), "run"),
            CheckResult.count(
                tally.found().size(),
                tally.findings().size() > tally.found().size() ? "new finding" : "finding"));
  }

  /// Returns whether so many runs have failed to execute that further ones are pointless.
  public synchronized boolean isAborted() {
    return tally.problems().size() >= MAX_PROBLEMS || consecutiveFailures >= MAX_PROBLEMS;
  }

  /// Returns the first runs that showed a finding.
  public synchronized List<Experiment> examples(Finding finding) {
    return List.copyOf(examples.getOrDefault(finding.key(), List.of()));
  }

  /// Adds a run in which an earlier campaign saw a finding of this one.
  public synchronized void addExample(Finding finding, Experiment experiment) {
    examples.computeIfAbsent(finding.key(), _ -> new ArrayList<>()).add(experiment);
  }

  synchronized Optional<Experiment> example(UndecidedRuns runs) {
    return Optional.ofNullable(undecidedExamples.get(runs.key()));
  }

  RunExecutor executor() {
    return executor;
  }

  synchronized Optional<PlannedRun> next(Iterator<PlannedRun> runs) {
    return runs.hasNext() ? Optional.of(runs.next()) : Optional.empty();
  }

  /// Performs one run. A real run that was merely unlucky is repeated, and is excused if that is
  /// valid.
  Attempt execute(PlannedRun run, Worker worker, Deadline deadline) {
    Attempt first = attempt(run, worker, deadline);
    if (executor.has(Guarantee.VIRTUAL_TIME) || !first.isUnlucky() || deadline.isOver()) {
      return first;
    }
    Attempt second = attempt(run.repeated(), worker, deadline);
    boolean isExcused = second.tally().runs(RunCategory.VALID) > 0;
    List<Finding> _ =
        add(
            isExcused
                ? new Attempt(
                    first.tally().map(each -> each, UndecidedRuns::excused), first.experiment())
                : first);
    return second;
  }

  /// If the deadline cuts a run short, only what it has proven counts.
  private Attempt attempt(PlannedRun run, Worker worker, Deadline deadline) {
    long start = System.nanoTime();
    try {
      Experiment experiment = run.experiment().get();
      Optional<Worker.Reply> reply = worker.perform(run.id(), experiment).filter(this::isFamiliar);
      if (reply.isPresent()) {
        slowestRunNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
        return new Attempt(reply.get().tally(), Optional.of(experiment));
      }
      long childStart = System.nanoTime();
      RunResult runResult = executor.perform(experiment, deadline, _ -> true);
      slowestRunNanos.accumulateAndGet(System.nanoTime() - childStart, Math::max);
      Tally result = Tally.of(run.id(), experiment, runResult, executor.triage());
      if (!deadline.isOver()) {
        worker.calibrate(run.id(), experiment, result);
      }
      // A simulated run that is cut short throws instead.
      if (!executor.has(Guarantee.VIRTUAL_TIME)
          && deadline.isOver()
          && result.findings().isEmpty()
          && runResult.checkResults().stream()
              .noneMatch(check -> check.isAnomaly() || check.status() == Status.UNKNOWN)) {
        executor.discard(experiment);
        // The run that takes a minority away is the longest, and shorter ones can't replace it.
        return new Attempt(
            Tally.EMPTY.expecting(CoverageEvidence.ofAvailability(runResult.record().events())),
            Optional.empty());
      }
      return new Attempt(
          result,
          Optional.of(experiment),
          runResult.checkResults().stream().anyMatch(CheckResult::isAnomaly));
    } catch (CancellationException _) {
      return cutShort(run.id(), System.nanoTime() - start);
    } catch (IOException e) {
      return failure(Tally.ofFailure(run.id(), String.valueOf(e.getMessage())), deadline);
    } catch (RuntimeException | Error e) {
      return failure(
          Tally.EMPTY.withProblem(run.id() + ": " + FailureBarrier.describe(e)), deadline);
    }
  }

  /// Returns whether a worker's run shows nothing for the first time. Otherwise it is repeated in
  /// the way in which users will replay it.
  private synchronized boolean isFamiliar(Worker.Reply reply) {
    return reply.tally().findings().stream().map(Finding::key).allMatch(examples::containsKey)
        && reply.tally().undecided().stream()
            .map(UndecidedRuns::key)
            .allMatch(undecidedExamples::containsKey)
        && executor.warnings().containsAll(reply.warnings());
  }

  /// Returns the result of a run that failed to execute, or no result if it was being stopped.
  /// Stopping a real run can make it fail, and so can an interrupt, which reaches child processes
  /// too.
  private Attempt failure(Tally result, Deadline deadline) {
    boolean isStopped =
        executor.has(Guarantee.VIRTUAL_TIME) ? deadline.isInterrupted() : deadline.isOver();
    return isStopped ? Attempt.NONE : new Attempt(result, Optional.empty());
  }

  /// Keeps a run that would never end from disappearing at the deadline.
  Attempt cutShort(RunId run, long nanos) {
    long slowest = slowestRunNanos.get();
    if (slowest == 0 || nanos < Math.max(MIN_STUCK_NANOS, STUCK_FACTOR * slowest)) {
      return Attempt.NONE;
    }
    String reason =
        "it may be stuck: it was stopped after %s, and no finished run took more than %s"
            .formatted(Seconds.format(nanos, 1), Seconds.format(slowest, 1));
    return new Attempt(Tally.ofFailure(run, reason), Optional.empty());
  }

  /// Adds a result, and returns the new findings that no earlier run has shown.
  synchronized List<Finding> add(Attempt result) {
    List<Finding.Key> seen = tally.findings().stream().map(Finding::key).toList();
    tally = tally.plus(result.tally());
    if (result.experiment().isPresent()) {
      consecutiveFailures = 0;
      remember(result.experiment().get(), result.tally());
    } else if (result.tally().runs() > 0 && ++consecutiveFailures == MAX_PROBLEMS) {
      tally =
          tally.withProblem(
              "aborted after %d consecutive failed runs: %s"
                  .formatted(MAX_PROBLEMS, result.tally().undecided().getFirst().reason()));
    }
    return result.tally().found().stream().filter(each -> !seen.contains(each.key())).toList();
  }

  /// Keeps a run if it is one of the first with its result.
  private void remember(Experiment experiment, Tally result) {
    boolean needsFolder = wantsSample && sample.isEmpty() && result.runs(RunCategory.VALID) > 0;
    if (needsFolder) {
      sample = Optional.of(experiment);
    }
    for (Finding finding : result.findings()) {
      List<Experiment> first = examples.computeIfAbsent(finding.key(), _ -> new ArrayList<>());
      needsFolder |= first.size() < MAX_FOLDERS;
      if (first.size() <= RunFolder.MAX_OTHERS) {
        first.add(experiment);
      }
    }
    for (UndecidedRuns reason : result.undecided()) {
      needsFolder |= undecidedExamples.putIfAbsent(reason.key(), experiment) == null;
    }
    try {
      if (!needsFolder) {
        executor.discard(experiment);
      }
    } catch (IOException e) {
      tally = tally.withProblem("cannot delete a run: " + e.getMessage());
    }
  }

  synchronized void attach(Finding finding, Finding.Saved saved) {
    tally =
        tally.map(each -> each.key().equals(finding.key()) ? each.with(saved) : each, each -> each);
  }

  synchronized void attach(UndecidedRuns runs, RunFolder saved) {
    tally =
        tally.map(
            each -> each,
            each -> each.key().equals(runs.key()) ? each.savedAs(Optional.of(saved.name())) : each);
  }
}
