package dev.labrys.harness.suite;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.Shard;
import dev.labrys.harness.suite.results.CampaignOrigin;
import dev.labrys.harness.suite.results.Night;
import dev.labrys.harness.suite.results.Nights;
import dev.labrys.harness.suite.results.Part;
import dev.labrys.harness.suite.results.Results;
import dev.labrys.harness.suite.results.ResultsFolder;
import dev.labrys.harness.suite.results.ResultsPublisher;
import dev.labrys.history.Seed;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// One night of a suite: a campaign for each combination. It reruns the findings of earlier nights,
/// and then lets the campaigns take [CellScheduler]. The results are saved as they arrive, so a
/// night that is killed leaves a report, and can be resumed.
public final class NightRunner {
  /// Results that change no verdict and add no finding are saved at most this often.
  private static final long SAVE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /// Reruns take at most one of this many parts of the budget.
  private static final int RERUN_SHARE = 4;

  private final CampaignOrigin origin;
  private final Options options;
  private final ResultsPublisher monitor;
  private final ResultsFolder folder;
  private final Night night;
  private final Nights earlier;
  private final List<CellCampaign> runs = new ArrayList<>();

  /// A finding is saved only once, however many combinations show it.
  private final Set<Finding.Key> savedFindings = ConcurrentHashMap.newKeySet();

  private final long startNanos;
  private volatile long lastSaveNanos;
  private volatile boolean hasFailed;

  /// How to run a suite.
  ///
  /// @param out the directory of all suites' results
  /// @param history the directory from which earlier nights are read
  /// @param budget the time for all runs; empty to run each combination until it has a verdict
  /// @param resumes whether to continue the last night if it was interrupted
  public record Options(
      Path out,
      Path history,
      Optional<Shard> shard,
      Optional<Duration> budget,
      int parallel,
      boolean resumes) {}

  /// Begins or resumes a night, and checks that this machine supports all its combinations.
  ///
  /// @param seed the seed from which those of all runs are derived
  /// @throws InvalidInputException if the configuration of a system is invalid
  /// @throws UnsupportedOperationException if a fault is not supported
  /// @throws dev.labrys.cluster.SystemMissingException if a system is not installed
  public NightRunner(
      Suite suite, Options options, Seed seed, Drivers drivers, ProgressMonitor monitor)
      throws IOException {
    this.origin = suite.origin();
    this.options = options;

    List<MatrixCell> cells = new ArrayList<>();
    for (MatrixCell cell : suite.cells(options.shard().orElse(Shard.WHOLE))) {
      cell.obstacle(drivers)
          .ifPresentOrElse(
              reason -> monitor.log("left out: %s: %s".formatted(cell.label(), reason)),
              () -> cells.add(cell));
    }
    Optional<Nights.Stored> resumed =
        options.resumes() ? interrupted(origin, options) : Optional.empty();
    Optional<Results> before = resumed.map(Nights.Stored::results);
    this.earlier =
        Nights.read(options.history(), suite.name(), monitor)
            .filter(other -> !resumed.equals(Optional.of(other)));
    this.night =
        before
            .flatMap(Results::night)
            .orElseGet(() -> new Night(suite.file().toString(), Instant.now().toEpochMilli(), 0));
    this.folder =
        resumed.isPresent() ? resumed.get().folder() : ResultsFolder.create(options.out(), origin);
    this.monitor = new ResultsPublisher(folder, origin, monitor);
    try {
      for (MatrixCell cell : cells) {

        RunExecutor executor =
            new RunExecutor(folder.runs(), drivers, cell.cluster().withFirstAlternatives(), 1)
                .endingAtViolation(cell.goal().expectsViolation());
        runs.add(
            new CellCampaign(
                suite,
                cell,
                seed,
                before.flatMap(results -> results.part(cell.label())),
                executor,
                this.monitor));
      }
    } finally {
      if (runs.size() < cells.size() && resumed.isEmpty()) {
        Files.delete(folder.path());
      }
    }
    resumed.ifPresent(last ->
        monitor.log(
            "resuming %s; its results count, so the systems must not have changed"
                .formatted(last.folder().path())));
    this.startNanos = System.nanoTime();
  }

  private static Optional<Nights.Stored> interrupted(CampaignOrigin origin, Options options)
      throws IOException {
    return Nights.read(options.out(), origin.name(), ProgressMonitor.NONE).all().reversed().stream()
        .findFirst()
        .filter(last -> {
          Results results = last.results();
          return !results.isFinished()
              && results.origin().equals(origin)
              && results.shard().equals(options.shard())
              && results.night().orElseThrow().includes(Instant.now());
        });
  }

  public ResultsFolder folder() {
    return folder;
  }

  public Nights earlier() {
    return earlier;
  }

  /// Returns the results so far.
  public Results results() {
    return results(false);
  }

  private Results results(boolean isFinished) {
    return Results.of(
        origin,
        night.plus(System.nanoTime() - startNanos),
        options.shard(),
        isFinished,
        runs.stream().map(CellCampaign::part).toList());
  }

  /// Performs the night, and returns its results.
  ///
  /// @throws IOException if they can't be saved, or another process is performing this night
  public Results perform(Deadline command) throws IOException {
    Deadline deadline =
        options
            .budget()
            .map(all -> command.within(all.minusNanos(night.elapsedNanos())))
            .orElse(command)
            .or(() -> hasFailed);
    try (FileChannel lock =
            FileChannel.open(
                folder.path().resolve("lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        Closeable _ = monitor.show(this::status)) {
      if (lock.tryLock() == null) {
        throw new IOException("another process is running the suite in " + folder.path());
      }
      // This fails at once if the folder can't be written.
      folder.write(results(), earlier, Map.of(), true);
      lastSaveNanos = System.nanoTime();
      Deadline reruns = deadline.within(deadline.remaining().dividedBy(RERUN_SHARE));
      for (CellCampaign run : runs) {
        for (OpenFinding finding : OpenFinding.in(run.cell(), earlier, monitor)) {
          run.rerun(finding, reruns, found -> save(run, found, deadline));
        }
      }
      takeTurns(new CellScheduler(runs, earlier, options.budget().isPresent()), deadline);
      runs.forEach(CellCampaign::finish);
      return results(!deadline.isInterrupted());
    }
  }

  public ResultsPublisher publisher() {
    return monitor;
  }

  private String status() {
    List<Part> parts = results().parts();
    return "%d of %s have run at least once"
        .formatted(
            parts.stream().filter(part -> part.tally().runs() > 0).count(),
            CheckResult.count(parts.size(), "combination"));
  }

  private void takeTurns(CellScheduler turns, Deadline deadline) throws IOException {
    List<Future<?>> workers = new ArrayList<>();
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("suite-", 0).factory())) {
      for (int number = 0; number < options.parallel(); number++) {
        workers.add(threads.submit(() -> work(turns, deadline)));
      }
    }
    for (Future<?> worker : workers) {
      if (worker.state() == Future.State.FAILED) {
        throw new IOException(
            "the suite was aborted: " + worker.exceptionNow().getMessage(), worker.exceptionNow());
      }
    }
  }

  private void work(CellScheduler turns, Deadline deadline) {
    try {
      for (Optional<CellScheduler.Turn> turn = turns.start(deadline);
          turn.isPresent();
          turn = turns.start(deadline)) {
        take(turn.get(), deadline);
        turns.end(turn.get());
      }
    } catch (IOException e) {
      hasFailed = true;
      throw new UncheckedIOException(e.getMessage(), e);
    } catch (RuntimeException | Error e) {
      hasFailed = true;
      throw e;
    }
  }

  private void take(CellScheduler.Turn turn, Deadline deadline) throws IOException {
    CellCampaign run = turn.run();
    String before = run.part().outcome();
    List<Finding> found = new ArrayList<>();
    run.perform(
        turn.number(),
        deadline,
        finding -> {
          found.add(finding);
          save(run, finding, deadline);
        });
    Part part = run.part();
    if (!part.goal().expectsViolation()) {
      found.forEach(finding -> run.shrink(finding, deadline));
    }
    if (!part.outcome().equals(before)
        || System.nanoTime() - lastSaveNanos >= SAVE_INTERVAL_NANOS) {
      monitor.log("%s: %s (%s)".formatted(part.label(), part.outcome(), part.describe()));
      save();
    }
  }

  private void save(CellCampaign run, Finding finding, Deadline deadline) {
    save();
    boolean isWanted =
        switch (run.cell().goal().kind()) {
          case CORRECT -> savedFindings.add(finding.key());
          case VIOLATION -> true;
          case CANARY -> false;
        };
    if (isWanted) {
      run.save(finding, deadline);
      save();
    }
  }

  /// Saves the results so far. A full disk or a broken page must not cost the night its verdict.
  private synchronized void save() {
    try {
      folder.write(results(), earlier, Map.of(), true);
    } catch (IOException | RuntimeException e) {
      monitor.log("the results so far could not be saved: " + e);
    }
    lastSaveNanos = System.nanoTime();
  }
}
