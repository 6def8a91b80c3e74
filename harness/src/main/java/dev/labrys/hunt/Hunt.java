package dev.labrys.hunt;

import com.sun.management.OperatingSystemMXBean;
import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.host.Await;
import dev.labrys.experiment.Trial;
import dev.labrys.experiment.spec.Circumstances;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.experiment.spec.HuntContext;
import dev.labrys.experiment.spec.KnownFinding;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.history.Seed;
import dev.labrys.record.FaultEffect;
import dev.labrys.scenario.Scenario;
import dev.labrys.scenario.Swarm;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Executes the random runs of a [Swarm] in parallel, and collects the violations.
///
/// For a given seed, the i-th run is always the same, regardless of the parallelism.
public final class Hunt {
  private static final int MAX_PROBLEMS = 5;
  private static final int MAX_REAL_CLUSTERS = 8;
  private static final long POLL_MILLIS = 20;

  /// The CPU utilization below which a further real cluster is started, and its averaging period.
  private static final double MAX_CPU_LOAD = 0.7;

  private static final Duration CPU_LOAD_PERIOD = Duration.ofSeconds(2);

  private static final Duration MAX_WAIT = Duration.ofMinutes(2);

  private final Swarm swarm;
  private final Trials trials;
  private final Iterator<Swarm.Slot> slots;
  private volatile long deadlineNanos;
  private final boolean failFast;
  private final Map<Scenario, Long> runsByScenario = new LinkedHashMap<>();
  private final Map<Status, Long> counts = new EnumMap<>(Status.class);
  private final Map<Key, Found> found = new LinkedHashMap<>();
  private final List<String> problems = new ArrayList<>();

  /// Is held while a worker waits for idle processors, so that runs are added one at a time.
  private final Lock admission = new ReentrantLock();

  /// The new violations that have not been passed to the listener.
  private final BlockingQueue<Found> unreported = new LinkedBlockingQueue<>();

  private final Map<InconclusiveGroup.Id, InconclusiveGroup> inconclusiveGroups =
      new LinkedHashMap<>();
  private List<KnownFinding> reports = List.of();
  private int consecutiveFailures;
  private long operations;
  private long knownRuns;

  /// Whether there is a new violation. Simulated runs read this at every step.
  private volatile boolean hasFound;

  private Coverage coverage = Coverage.NONE;

  /// Identifies a finding. Violations of one kind are kept apart if only some match a report, so
  /// that an old bug does not hide a new one.
  public record Key(
      Violation.Id id,
      Optional<KnownFinding> known,
      Optional<KnownFinding> report,
      Optional<String> fileSystem) {}

  /// A kind of violation.
  ///
  /// @param known the entry that describes it; empty if it is new
  /// @param report the report that it matches, which is only a label
  /// @param runs the first runs that showed it, by their place in the hunt
  /// @param times the number of runs that showed it
  /// @param scenarios the scenarios of those runs
  /// @param circumstances what all those runs have in common
  /// @param fileSystem that of simulated servers, if the runs have faults that cut the power
  public record Found(
      Violation violation,
      Optional<KnownFinding> known,
      Optional<KnownFinding> report,
      Optional<String> fileSystem,
      SortedMap<Swarm.Slot, Experiment> runs,
      long times,
      Set<Scenario> scenarios,
      Circumstances circumstances) {
    public Key key() {
      return new Key(violation.id(), known, report, fileSystem);
    }

    public Swarm.Slot slot() {
      return runs.firstKey();
    }

    /// Returns the first run.
    public Experiment experiment() {
      return runs.firstEntry().getValue();
    }

    private static Found of(
        Violation violation,
        Swarm.Slot slot,
        Experiment experiment,
        Trial trial,
        List<KnownFinding> reports) {
      SortedMap<Swarm.Slot, Experiment> runs =
          new TreeMap<>(Comparator.comparingLong(Swarm.Slot::number));
      runs.put(slot, experiment);
      HuntContext context = experiment.huntContext();
      Circumstances circumstances = Circumstances.of(violation, trial.record().events());
      Optional<KnownFinding> known = context.match(violation, trial.record().events());
      Optional<KnownFinding> report =
          reports.stream()
              .filter(entry ->
                  known.isEmpty() && entry.matches(context.system(), violation, circumstances))
              .findFirst();
      // A missing sync has many symptoms, and would hide other causes of them.
      boolean cutsPower =
          trial.record().events().faults().stream()
              .anyMatch(fault ->
                  fault.has(FaultEffect.LOSES_UNSYNCED_DATA)
                      && fault.overlaps(0, violation.timeNanos()));
      Optional<String> fileSystem =
          Optional.ofNullable(circumstances.settings().get(SimulatedSystem.FILE_SYSTEM_SETTING))
              .filter(_ -> cutsPower && experiment.cluster().deployment() == Deployment.SIMULATION);
      return new Found(
          violation, known, report, fileSystem, runs, 1, Set.of(slot.scenario()), circumstances);
    }

    private Found merge(Found other) {
      SortedMap<Swarm.Slot, Experiment> first = new TreeMap<>(runs);
      first.putAll(other.runs);
      if (first.size() > 1 + RunFolder.MAX_OTHERS) {
        first.remove(first.lastKey());
      }
      return new Found(
          first.firstKey().equals(slot()) ? violation : other.violation,
          known,
          report,
          fileSystem,
          first,
          times + other.times,
          Stream.concat(scenarios.stream(), other.scenarios.stream())
              .collect(Collectors.toUnmodifiableSet()),
          circumstances.intersect(other.circumstances));
    }
  }

  /// A reason for which runs were neither valid nor invalid.
  ///
  /// @param reason the full reason given by the first such run
  /// @param sample that run, if it was kept; vacuous runs are not kept
  /// @param times the number of such runs
  public record InconclusiveGroup(Id id, String reason, Optional<Experiment> sample, long times) {
    /// The verdict of the runs, and their [cause][CheckResult#cause].
    public record Id(Status status, String cause) {}
  }

  /// The state of a hunt.
  ///
  /// @param counts the number of runs with each verdict
  /// @param knownRuns the number of other runs, whose violations are all known
  /// @param runsByScenario the number of runs of each scenario that applies
  /// @param operations the total number of operations
  /// @param coverage what happened in all runs
  /// @param found the new violations, data loss first
  /// @param known the known violations, in the same order
  /// @param problems internal errors, adapter failures, and the reason why the hunt was aborted
  /// @param inconclusiveGroups the reasons for runs without a verdict, the most frequent first
  public record State(
      Map<Status, Long> counts,
      long knownRuns,
      Map<Scenario, Long> runsByScenario,
      long operations,
      Coverage coverage,
      List<Found> found,
      List<Found> known,
      List<String> problems,
      List<InconclusiveGroup> inconclusiveGroups) {
    /// Returns the verdict of the whole hunt.
    public Status verdict() {
      Status verdict = Verdicts.of(counts);
      return problems.isEmpty() ? verdict : verdict.worse(Status.INCONCLUSIVE);
    }

    /// Returns the number of runs.
    public long runs() {
      return knownRuns + counts.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  /// @param seed the seed from which the seeds of the runs are derived
  /// @param maxRuns the maximum number of runs
  /// @param deadlineNanos the deadline, as a value of [System#nanoTime]
  /// @param failFast whether to stop at the first violation
  public Hunt(
      Swarm swarm, Trials trials, Seed seed, long maxRuns, long deadlineNanos, boolean failFast) {
    this.swarm = swarm;
    this.trials = trials;
    this.slots = swarm.slots(seed).limit(maxRuns).iterator();
    this.deadlineNanos = deadlineNanos;
    this.failFast = failFast;
    swarm.scenarios().forEach(scenario -> runsByScenario.put(scenario, 0L));
  }

  /// Returns the number of concurrent runs for `cluster`.
  ///
  /// @param requested the value of `--parallel`, if it was given
  /// @throws InvalidInputException if the cluster does not allow that many
  public static int parallel(ClusterPlan cluster, @Nullable Integer requested) {
    int count = requested == null ? defaultParallel(cluster) : requested;
    if (count < 1) {
      throw new InvalidInputException("--parallel must be at least 1");
    }
    if (count > 1 && cluster.running().isPresent()) {
      throw new InvalidInputException(
          "a running cluster allows one run at a time: omit --parallel");
    }
    return count;
  }

  /// Returns the default limit on concurrent runs for `cluster` on this machine. Real nodes are
  /// often idle, so there can be more runs than processors.
  public static int defaultParallel(ClusterPlan cluster) {
    int processors = Runtime.getRuntime().availableProcessors();
    return switch (cluster.deployment()) {
      case SIMULATION -> processors;
      case PROCESSES, CONTAINERS -> Math.min(3 * processors, MAX_REAL_CLUSTERS);
      case RUNNING -> 1;
    };
  }

  /// Receives each new kind of violation when it is first found.
  @FunctionalInterface
  public interface Listener {
    void found(Found finding) throws IOException;
  }

  /// Executes the runs on `parallel` threads, and returns when the hunt has finished. More real
  /// runs than processors are started only while the machine has time for them.
  ///
  /// @param listener is called on this thread, while the hunt continues
  public State perform(int parallel, Listener listener) throws IOException, InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (int number = 0; number < parallel; number++) {
      boolean isSpare =
          swarm.cluster().deployment() != Deployment.SIMULATION
              && number >= Runtime.getRuntime().availableProcessors();
      threads.add(Thread.ofPlatform().name("hunt-" + number).start(() -> work(isSpare)));
    }
    try {
      while (threads.stream().anyMatch(Thread::isAlive) || !unreported.isEmpty()) {
        Found finding = unreported.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (finding != null) {
          listener.found(finding);
        }
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      trials.stop();
      throw e;
    }
    return state();
  }

  /// Labels the findings that match one of `reports`. They still fail the hunt.
  public synchronized void labelWith(List<KnownFinding> reports) {
    this.reports = List.copyOf(reports);
  }

  /// Starts no run after a new deadline, given as a value of [System#nanoTime]. Thread-safe.
  public void endAt(long nanos) {
    deadlineNanos = nanos;
  }

  private synchronized boolean isOver() {
    return trials.isStopped() || System.nanoTime() - deadlineNanos >= 0 || shouldStop();
  }

  private synchronized boolean shouldStop() {
    return (failFast && hasFound)
        || problems.size() >= MAX_PROBLEMS
        || consecutiveFailures >= MAX_PROBLEMS;
  }

  /// Executes runs until the hunt is over. None starts while another is confirming an outage, so
  /// that the hunt's own load can't hide a liveness bug.
  ///
  /// @param isSpare whether each run must wait for idle processors
  private void work(boolean isSpare) {
    while (!isOver() && (!isSpare || awaitIdleProcessors())) {
      Await.untilUninterruptibly(MAX_WAIT, () -> isOver() || !trials.isConfirmingOutage());
      Optional<Swarm.Slot> slot = nextSlot();
      if (slot.isEmpty()) {
        return;
      }
      perform(slot.get());
    }
  }

  private synchronized boolean hasRunsLeft() {
    return slots.hasNext();
  }

  private synchronized Optional<Swarm.Slot> nextSlot() {
    return hasRunsLeft() ? Optional.of(slots.next()) : Optional.empty();
  }

  /// Waits until the processors have been partly idle. Returns false if no run is left to start.
  private boolean awaitIdleProcessors() {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    admission.lock();
    try {
      do {
        // Each call measures the time since the previous one.
        double _ = system.getCpuLoad();
        if (Await.untilUninterruptibly(CPU_LOAD_PERIOD, () -> isOver() || !hasRunsLeft())) {
          return false;
        }
      } while (system.getCpuLoad() >= MAX_CPU_LOAD || trials.isConfirmingOutage());
      return true;
    } finally {
      admission.unlock();
    }
  }

  private void perform(Swarm.Slot slot) {

    try {
      if (!isOver()) {
        Experiment experiment = swarm.draw(slot.scenario(), slot.seed());
        Trial _ =
            trials.perform(
                experiment, () -> failFast && hasFound, trial -> add(slot, experiment, trial));
      }
    } catch (IOException e) {
      addFailure(slot, e);
    } catch (RuntimeException | Error e) {
      add(slot, e);
    }
  }

  /// Records a run, and returns whether to keep it as the first example of a reason for having no
  /// verdict.
  private synchronized boolean add(Swarm.Slot slot, Experiment experiment, Trial trial) {
    List<Violation> violations = trial.violations();
    boolean isLate = trials.isStopped() || shouldStop();
    // A hang usually outlasts the deadline, and must be reported even then.
    trial.adapterFailure().ifPresent(failure -> addProblem(slot, failure));
    if (isLate && violations.isEmpty()) {
      return false;
    }
    Status status = trial.conclusion().status();
    if (status == Status.INVALID && trial.newViolations(experiment.huntContext()).isEmpty()) {
      knownRuns++;
    } else {
      counts.merge(status, 1L, Long::sum);
    }
    runsByScenario.merge(slot.scenario(), 1L, Long::sum);
    operations += trial.history().size();
    coverage = coverage.plus(trial.coverage());
    consecutiveFailures = 0;

    for (Violation violation : violations) {
      Found one = Found.of(violation, slot, experiment, trial, reports);
      if (found.merge(one.key(), one, Found::merge).times() == 1 && one.known().isEmpty()) {
        unreported.add(one);
        hasFound = true;
      }
    }
    if (failFast && hasFound) {
      trials.stopActiveRuns();
    }
    if (status == Status.VALID || status == Status.INVALID) {
      return false;
    }
    CheckResult worst =
        trial.checkResults().stream()
            .filter(result -> result.status() == status)
            .findFirst()
            .orElseThrow();
    Optional<Experiment> sample = Optional.of(experiment).filter(_ -> status != Status.VACUOUS);
    return addInconclusive(new InconclusiveGroup.Id(status, worst.cause()), worst.reason(), sample)
                .times()
            == 1
        && sample.isPresent();
  }

  private InconclusiveGroup addInconclusive(
      InconclusiveGroup.Id id, String reason, Optional<Experiment> sample) {
    return inconclusiveGroups.merge(
        id,
        new InconclusiveGroup(id, reason, sample, 1),
        (first, _) -> new InconclusiveGroup(id, first.reason(), first.sample(), first.times() + 1));
  }

  /// Records a run that failed to execute, typically because its cluster did not start.
  private synchronized void addFailure(Swarm.Slot slot, IOException e) {
    if (trials.isStopped() || shouldStop()) {
      return;
    }
    String reason = String.valueOf(e.getMessage());
    counts.merge(Status.INCONCLUSIVE, 1L, Long::sum);
    runsByScenario.merge(slot.scenario(), 1L, Long::sum);
    addInconclusive(
        new InconclusiveGroup.Id(Status.INCONCLUSIVE, "run failed"), reason, Optional.empty());
    if (++consecutiveFailures == MAX_PROBLEMS) {
      problems.add("aborted after %d consecutive failed runs: %s".formatted(MAX_PROBLEMS, reason));
    }
  }

  private synchronized void add(Swarm.Slot slot, Throwable e) {
    if (!trials.isStopped() && !shouldStop()) {
      addProblem(slot, e.toString());
    }
  }

  private void addProblem(Swarm.Slot slot, String problem) {
    problems.add("run %d (%s): %s".formatted(slot.number(), slot.scenario(), problem));
  }

  /// Returns the current state. This method is thread-safe.
  public synchronized State state() {
    return new State(
        new EnumMap<>(counts),
        knownRuns,
        new LinkedHashMap<>(runsByScenario),
        operations,
        coverage,
        findings(false),
        findings(true),
        List.copyOf(problems),
        inconclusiveGroups.values().stream()
            .sorted(Comparator.comparingLong(InconclusiveGroup::times).reversed())
            .toList());
  }

  private List<Found> findings(boolean areKnown) {
    return found.values().stream()
        .filter(each -> each.known().isPresent() == areKnown)
        .sorted(
            Comparator.comparing((Found each) -> each.violation().kind())
                .thenComparingLong(each -> each.slot().number()))
        .toList();
  }
}
