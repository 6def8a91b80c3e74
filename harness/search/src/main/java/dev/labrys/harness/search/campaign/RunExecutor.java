package dev.labrys.harness.search.campaign;

import dev.labrys.checker.result.FailureBarrier;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.raft.Waivers;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.engine.Driver;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.report.Story;
import dev.labrys.history.record.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Executes and judges single runs on one cluster, and owns their folders. A simulated run stays in
/// memory, and is repeated if its folder is needed. This class is thread-safe.
public final class RunExecutor {
  private final Path parent;
  private final Drivers drivers;
  private final Driver driver;
  private final Waivers waivers;
  private final Deployment deployment;
  private final int parallel;
  private final Set<Run> activeRuns = ConcurrentHashMap.newKeySet();
  private final Map<Experiment, RunFolder> kept = new ConcurrentHashMap<>();
  private final Map<RunFolder, List<Story>> stories = new ConcurrentHashMap<>();

  /// A lock for each experiment whose folder has been requested.
  private final Map<Experiment, Object> locks = new ConcurrentHashMap<>();

  /// The folders to which results refer, which are never deleted.
  private final Set<RunFolder> published = ConcurrentHashMap.newKeySet();

  private final Set<String> warnings = new ConcurrentSkipListSet<>();
  private final AtomicBoolean hasFailed = new AtomicBoolean();
  private final PatchedReplayer replayer;
  private final Triage triage;
  private volatile boolean endsAtViolation = true;
  private volatile boolean adaptsToLoad = true;

  /// Creates an executor with at most one run per processor.
  public RunExecutor(Path parent, Drivers drivers, ClusterPlan cluster) {
    this(
        parent,
        drivers,
        cluster,
        Math.min(defaultParallel(drivers, cluster), Runtime.getRuntime().availableProcessors()));
  }

  /// @param parent the directory in which run folders are created
  /// @param cluster the cluster under test; individual runs may change its size and settings
  /// @param parallel the number of concurrent runs
  /// @throws InvalidInputException if the cluster does not allow that many
  public RunExecutor(Path parent, Drivers drivers, ClusterPlan cluster, int parallel) {
    if (parallel < 1) {
      throw new InvalidInputException("--parallel must be at least 1");
    }
    if (parallel > 1 && cluster.running().isPresent()) {
      throw new InvalidInputException(
          "a running cluster allows one run at a time: omit --parallel");
    }
    if (parallel > 1 && cluster.needsExclusiveHosts()) {
      throw new InvalidInputException(
          "kernel links allow one run at a time on the same hosts: omit --parallel");
    }
    this.parent = parent;
    this.waivers = cluster.waivers();
    this.drivers = drivers;
    this.driver = drivers.of(cluster);
    this.deployment = cluster.deployment();
    this.parallel = parallel;
    this.replayer = new PatchedReplayer(drivers);
    this.triage = new Triage(cluster.tested().bugs(), replayer);
  }

  /// Sets whether a real run may end at its first violation, as it does by default. It then cuts
  /// the final reads short, and does not audit the replicas.
  public RunExecutor endingAtViolation(boolean enabled) {
    endsAtViolation = enabled;
    return this;
  }

  /// Sets whether the load of the machine limits the concurrent real runs, as it does by default.
  public RunExecutor adaptingToLoad(boolean enabled) {
    adaptsToLoad = enabled;
    return this;
  }

  boolean adaptsToLoad() {
    return adaptsToLoad && !has(Guarantee.VIRTUAL_TIME);
  }

  /// Returns how many runs on `cluster` this machine can perform at once.
  public static int defaultParallel(Drivers drivers, ClusterPlan cluster) {
    return drivers.of(cluster).parallelRuns(Runtime.getRuntime().availableProcessors());
  }

  /// Executes a run and judges it.
  ///
  /// @param isKept returns whether to keep the folder of a real run
  /// @throws IOException if the cluster can't be started
  /// @throws java.util.concurrent.CancellationException if the deadline ends a simulated run
  RunResult perform(Experiment experiment, Deadline deadline, Predicate<RunResult> isKept)
      throws IOException {
    Optional<RunResult> inMemory =
        drivers.of(experiment.cluster()).inMemory(experiment, deadline::isOver);
    if (inMemory.isPresent()) {
      return inMemory.get();
    }
    RunFolder folder = RunFolder.create(parent, experiment.name(), Instant.now());
    // Without the whole audit, a lost write could be taken for a known stale read.
    Run run =
        Run.of(experiment, folder, drivers)
            .endingAtViolation(
                endsAtViolation && experiment.huntContext().known().entries().isEmpty())
            .stoppingWhen(deadline::isOver);
    activeRuns.add(run);
    try {
      RunResult result = run.perform();
      if (isKept.test(result)) {
        discard(experiment);
        kept.put(experiment, folder);
        report(folder, result);
      }
      return result;
    } catch (IOException e) {
      if (!keepsFailure(folder, deadline)) {
        throw e;
      }
      throw new IOException("%s\nits files are in %s".formatted(e.getMessage(), folder.path()), e);
    } catch (RuntimeException | Error e) {
      if (!keepsFailure(folder, deadline)) {
        throw e;
      }
      throw new IllegalStateException(
          "%s; the files of the run are in %s".formatted(FailureBarrier.describe(e), folder.path()),
          e);
    } finally {
      activeRuns.remove(run);
      if (!kept.containsValue(folder)) {
        delete(folder);
      }
    }
  }

  /// Keeps the folder of a failed run if it is the first, or has a history that may prove a bug.
  private boolean keepsFailure(RunFolder folder, Deadline deadline) {
    boolean isKept =
        !deadline.isOver() && (!hasFailed.getAndSet(true) || Files.exists(folder.history()));
    if (isKept) {
      published.add(folder);
    }
    return isKept;
  }

  /// Writes the report of a run. Its result stands even if that fails.
  private void report(RunFolder folder, RunResult result) {
    try {
      stories.put(
          folder,
          ReportWriter.write(folder, result).stories().stream()
              .map(Story::withoutContext)
              .toList());
    } catch (IOException | RuntimeException e) {
      warnings.add("the report of a run could not be written: " + e);
    }
  }

  /// Returns the folder of the last kept run of `experiment`, repeating the run if there is none.
  public RunFolder folder(Experiment experiment) throws IOException {
    // Two threads may ask at once, one for a finding and one for the sample of a suite.
    synchronized (locks.computeIfAbsent(experiment, _ -> new Object())) {
      RunFolder folder = kept.get(experiment);
      if (folder == null) {
        folder = RunFolder.create(parent, experiment.name(), Instant.now());
        report(folder, Run.of(experiment, folder, drivers).perform());
        kept.put(experiment, folder);
      }
      published.add(folder);
      return folder;
    }
  }

  /// Returns the stories of a kept run.
  List<Story> stories(RunFolder folder) throws IOException {
    List<Story> known = stories.get(folder);
    return known == null ? ReportWriter.write(folder, RunResult.of(folder)).stories() : known;
  }

  /// Repeats a run, and returns whether it showed the violation. The first such run is kept.
  boolean repeat(Experiment experiment, Violation.Id id) throws IOException {
    RunFolder folder = RunFolder.create(parent, experiment.name(), Instant.now());
    RunResult result = Run.of(experiment, folder, drivers).perform();
    boolean isRepeated = result.violation(id).isPresent();
    if (isRepeated && kept.putIfAbsent(experiment, folder) == null) {
      report(folder, result);
    } else {
      delete(folder);
    }
    return isRepeated;
  }

  /// Deletes the folder of a run, if it has one.
  void discard(Experiment experiment) throws IOException {
    RunFolder folder = kept.remove(experiment);
    if (folder != null) {
      delete(folder);
    }
  }

  /// Deletes a folder, unless it is published, or has the thread dump of a run that hung.
  private void delete(RunFolder folder) throws IOException {
    if (!published.contains(folder) && !Files.exists(folder.threadDump())) {
      stories.remove(folder);
      FileTrees.delete(folder.path());
    }
  }

  public Drivers drivers() {
    return drivers;
  }

  public Deployment deployment() {
    return deployment;
  }

  public boolean has(Guarantee guarantee) {
    return deployment.has(guarantee);
  }

  public boolean isDeterministic() throws IOException {
    return driver.isDeterministic();
  }

  public Waivers waivers() {
    return waivers;
  }

  public Triage triage() {
    return triage;
  }

  /// Returns a worker, which the caller must close.
  public Worker worker() {
    return new Worker(drivers, warnings::add);
  }

  /// Returns warnings about what has slowed the runs, or kept violations from being attributed to
  /// known bugs.
  List<String> warnings() {
    return Stream.of(warnings, replayer.warnings(), triage.warnings())
        .flatMap(Collection::stream)
        .toList();
  }

  int parallel() {
    return parallel;
  }

  /// Returns the results of `run` for all `items`, in order.
  <T, R> List<R> inParallel(List<T> items, Function<T, R> run) {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(parallel, Thread.ofPlatform().name("run-", 0).factory())) {
      List<CompletableFuture<R>> results =
          items.stream()
              .map(item -> CompletableFuture.supplyAsync(() -> run.apply(item), threads))
              .toList();
      return results.stream().map(CompletableFuture::join).toList();
    }
  }

  /// Returns whether a run needs a quiet machine; see [Run#isConfirmingOutage].
  boolean isConfirmingOutage() {
    return activeRuns.stream().anyMatch(Run::isConfirmingOutage);
  }
}
