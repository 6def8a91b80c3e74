package dev.labrys.harness.search.campaign;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.Experiment.Load;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunEvents;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.TimedFault;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Minimizes a run with a violation, so that little remains besides its cause.
///
/// The search is greedy. It truncates the run at the violation, and then removes faults, time,
/// clients, nodes and settings. The [RunExecutor] runs each candidate, which becomes the best run
/// if it shows the same violation. Where possible, the plan is first replaced by the faults that it
/// injected, with fixed times and targets, so that removing one does not change the others.
///
/// For example, a run of 60 s violates an invariant at 10 s, after eight faults. The first
/// candidate keeps those eight, and heals them by about 11.5 s. Later candidates omit four faults
/// at a time, then two, and then one. The remaining faults are moved earlier and compressed in
/// time, and the load and the cluster are reduced. Such rounds repeat, because one reduction can
/// enable another.
///
/// A smaller run behaves differently, so each candidate is tried several times: on a real cluster
/// twice as often as the violation has needed on average. In simulation, a round that reduces
/// nothing is repeated with more seeds, and each reduction returns to a single seed, so that the
/// cheapest attempts come first. Shrinking has finished when a round with all seeds reduces
/// nothing.
///
/// The result never has more faults than the original run injected, and [ClusterReductions] keeps
/// what the user has pinned. A candidate must also have the same cause according to [Triage], and
/// match the same known finding or none, so that a new bug does not shrink to a known one.
public final class Shrinker {
  /// The simulated time to spend on each candidate.
  private static final Duration MAX_SIMULATED_TIME = Duration.ofMinutes(2);

  private static final int SEED_GROWTH = 4;
  private static final int MIN_ATTEMPTS = 10;
  private static final int MAX_ATTEMPTS = 60;

  /// The number of attempts on a real cluster until the violation has been reproduced once.
  private static final int INITIAL_REAL_ATTEMPTS = 5;

  private static final int MAX_REAL_ATTEMPTS = 10;

  /// The minimum request rate. Below it, a run may be unable to show that a fixed system recovers.
  private static final double MIN_RATE = 10;

  private static final long MILLI = 1_000_000;
  private static final Duration MIN_TIME = Duration.ofMillis(100);

  /// How long a truncated run continues after the violation, which may occur later next time.
  private static final Duration TRUNCATION_MARGIN = Duration.ofMillis(500);

  private final RunExecutor executor;
  private final Deadline deadline;
  private final Violation.Id id;
  private final Optional<KnownFinding> known;

  /// The known bug that caused the violation, if any. Candidates must have the same cause, so that
  /// a new bug does not shrink to a known one with the same symptom.
  private final Optional<String> cause;

  private final String name;
  private final int maxFaults;
  private final boolean endsRun;
  private final AtomicLong runs = new AtomicLong();
  private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();

  /// The runs that showed the violation. Real ones have a folder.
  private final Set<Experiment> reproductions = ConcurrentHashMap.newKeySet();

  private volatile Experiment best;
  private volatile Sample sample;
  private int accepted;

  /// The number of seeds with which no single reduction of the best run has shown the violation.
  private int exhaustedSeeds;

  private boolean isNormalized;

  /// The simulated runs without the violation, which need not be repeated.
  private final Set<Experiment> rejected = ConcurrentHashMap.newKeySet();

  private final AtomicLong attemptsLeft = new AtomicLong(Long.MAX_VALUE);
  private int attemptsOfAccepted;

  /// The state of the search.
  ///
  /// @param smallest the smallest run so far
  /// @param faults the number of faults that it injected
  /// @param runs the number of runs executed
  /// @param failures the distinct reasons why runs failed to execute
  public record State(Experiment smallest, int faults, long runs, List<String> failures) {
    @Override
    public String toString() {
      return "after %s: faults %d, nodes %d, clients %d, time %s"
          .formatted(
              CheckResult.count(runs, "run"),
              faults,
              smallest.cluster().nodes(),
              smallest.load().clients(),
              Seconds.format(smallest.load().time().toNanos(), 1));
    }
  }

  /// A run that showed the violation.
  ///
  /// @param injected its faults, with their actual times and targets
  /// @param nanos the time of the violation, like those on the clock of the plan
  private record Sample(Experiment experiment, List<TimedFault> injected, long nanos) {
    static Optional<Sample> of(Experiment experiment, RunResult runResult, Violation.Id id) {
      RunEvents events = runResult.record().events();
      return runResult
          .violation(id)
          .map(violation ->
              new Sample(
                  experiment,
                  Plan.replay(events.faults(), events.preloadEndNanos()).timedFaults(),
                  violation.timeNanos() - events.preloadEndNanos()));
    }
  }

  /// @param original the result of `failing`, which has the violation `id`
  public Shrinker(
      RunExecutor executor,
      Experiment failing,
      RunResult original,
      Violation.Id id,
      Deadline deadline) {
    this.executor = executor;
    this.deadline = deadline;
    this.id = id;
    this.name = failing.name().replaceFirst("(-shrunk)?$", "-shrunk");
    this.best = failing;
    this.sample =
        Sample.of(failing, original, id)
            .orElseThrow(() -> new IllegalArgumentException("the run has no violation " + id));
    this.known = match(original);
    Violation.Kind kind = original.violation(id).orElseThrow().kind();
    this.endsRun = kind == Violation.Kind.INVARIANT || kind == Violation.Kind.CRASH;
    this.cause = executor.triage().cause(failing, original, id);
    this.maxFaults = sample.injected().size();
  }

  private Optional<KnownFinding> match(RunResult runResult) {
    return best.huntContext()
        .known()
        .match(runResult.violation(id).orElseThrow(), runResult.record().events());
  }

  /// Tries no further candidate after this many runs. Unlike a time limit, this gives the same
  /// result on every machine.
  public Shrinker withinRuns(long limit) {
    attemptsLeft.set(limit);
    return this;
  }

  private boolean isStopped() {
    return deadline.isOver() || attemptsLeft.get() <= 0;
  }

  /// Returns the smallest run found, or empty if the violation was not reproduced. If it is
  /// stopped, returns the best result so far.
  ///
  /// @throws IOException if the violation was not reproduced and some runs failed to execute
  public Optional<Experiment> shrink(ProgressMonitor monitor) throws IOException {
    Optional<Experiment> smallest;
    try (Closeable _ = monitor.show(() -> "shrinking, " + state())) {
      smallest = minimize();
    }
    for (Experiment other : reproductions) {
      if (!smallest.equals(Optional.of(other))) {
        executor.discard(other);
      }
    }
    state().failures().forEach(reason -> monitor.log("a candidate run failed: " + reason));
    String minimality =
        !isRepeatable() || exhaustedSeeds == 0
            ? ""
            : "; no single reduction fails with " + CheckResult.count(exhaustedSeeds, "seed");
    monitor.log(
        "shrinking %s %s%s"
            .formatted(isStopped() ? "stopped early" : "finished", state(), minimality));
    return smallest;
  }

  private Optional<Experiment> minimize() throws IOException {
    if (!truncate() && !attempt(with(sample.injected())) && !perform(best)) {
      Exception failure = failures.peek();
      if (failure != null) {
        throw new IOException("the run could not be repeated: " + reason(failure), failure);
      }
      return Optional.empty();
    }
    while (!isStopped() && !isFinished()) {
      int seeds = nextSeeds();
      boolean hasChanged = reduce() || (isRepeatable() && normalize());
      if (!hasChanged && !isStopped()) {
        exhaustedSeeds = seeds;
      }
    }
    return Optional.of(best);
  }

  /// Replaces the plan by what it has injected, because a shorter run heals its faults sooner than
  /// the plan says.
  private boolean normalize() throws IOException {
    boolean hasChanged = !isNormalized && attempt(with(sample.injected()));
    isNormalized = true;
    return hasChanged;
  }

  private boolean isFinished() {
    return exhaustedSeeds >= (isRepeatable() ? maxSeeds() : 1);
  }

  private int nextSeeds() {
    return Math.clamp((long) exhaustedSeeds * SEED_GROWTH, 1, maxSeeds());
  }

  private int maxSeeds() {
    return Math.clamp(MAX_SIMULATED_TIME.dividedBy(best.load().time()), MIN_ATTEMPTS, MAX_ATTEMPTS);
  }

  /// Tries each kind of reduction, and returns whether any has succeeded.
  private boolean reduce() throws IOException {
    boolean isSmaller = !isTimed() && attempt(truncate(sample.injected()));
    // The violation may now occur earlier.
    isSmaller |= hasLongTail() && truncate();
    if (isTimed()) {
      isSmaller |= removeFaults();
      isSmaller |= shorten();
    } else {
      isSmaller |= removeSteps();
    }
    isSmaller |= simplify();
    return isSmaller;
  }

  /// Returns the current state. This method is thread-safe.
  public State state() {
    Sample last = sample;
    return new State(
        last.experiment(),
        last.injected().size(),
        runs.get(),
        failures.stream().map(Shrinker::reason).distinct().toList());
  }

  private static String reason(Exception failure) {
    return failure instanceof IOException
        ? String.valueOf(failure.getMessage())
        : failure.toString();
  }

  // Attempts

  private boolean isRepeatable() {
    return executor.has(Guarantee.REPEATABLE);
  }

  /// Makes `candidate` the best run if it shows the violation, and returns whether it does.
  private boolean attempt(Experiment candidate) throws IOException {
    return !isStopped() && !candidate.equals(best) && isPossible(candidate) && perform(candidate);
  }

  private boolean isPossible(Experiment candidate) throws IOException {
    try {
      Run.check(candidate, executor.drivers());
      candidate.nemesis().plan().ending().requireMajority(candidate.cluster().nodes());
      return true;
    } catch (InvalidInputException | UnsupportedOperationException _) {
      return false;
    }
  }

  /// Runs `candidate` until it shows the violation. Results are considered in submission order, so
  /// the parallelism does not affect the outcome in simulation.
  private boolean perform(Experiment candidate) throws IOException {
    int attempts = attempts();
    int skipped = exhaustedSeeds;
    for (int from = skipped; from < attempts && !isStopped(); from += executor.parallel()) {
      int failed = failures.size();
      List<Optional<Sample>> results =
          executor.inParallel(
              IntStream.range(from, Math.min(attempts, from + executor.parallel()))
                  .mapToObj(number -> variant(candidate, number))
                  .toList(),
              this::runUnlessRejected);
      int first = from;
      for (Optional<Sample> result : results) {
        first++;
        if (result.isPresent()) {
          accept(result.get(), first);
          attemptsLeft.addAndGet(skipped - first);
          return true;
        }
      }
      if (!isRepeatable() && failures.size() - failed == results.size()) {
        // The system does not start in this configuration.
        return false;
      }
    }
    attemptsLeft.addAndGet(skipped - attempts);
    return false;
  }

  private int attempts() {
    if (!isRepeatable()) {
      return accepted == 0
          ? INITIAL_REAL_ATTEMPTS
          : Math.min(Math.ceilDiv(2 * attemptsOfAccepted, accepted), MAX_REAL_ATTEMPTS);
    }
    return nextSeeds();
  }

  /// Returns the experiment for an attempt. Real runs vary by timing alone, and only need a unique
  /// name to identify their folder.
  private Experiment variant(Experiment candidate, int number) {
    return candidate.toBuilder()
        .name(!isRepeatable() && number > 0 ? name + "." + number : name)
        .shrunk(true)
        .seed(!isRepeatable() || number == 0 ? candidate.seed() : number)
        .build();
  }

  /// Returns the time at which a simulated candidate is given up. If the violation would have ended
  /// it by then, its recovery and audit are a waste of time.
  private long horizonNanos() {
    return endsRun ? sample.nanos() * 3 / 2 + TRUNCATION_MARGIN.toNanos() : Long.MAX_VALUE;
  }

  private Optional<Sample> runUnlessRejected(Experiment experiment) {
    Optional<Sample> result = rejected.contains(experiment) ? Optional.empty() : run(experiment);
    if (result.isEmpty() && isRepeatable()) {
      rejected.add(experiment);
    }
    return result;
  }

  private Optional<Sample> run(Experiment experiment) {
    try {
      runs.incrementAndGet();
      RunResult runResult =
          isRepeatable()
              ? SimulatedRun.until(horizonNanos(), experiment, executor.drivers(), deadline::isOver)
              : executor.perform(experiment, deadline, result -> result.violation(id).isPresent());
      runResult.violation(id).ifPresent(_ -> reproductions.add(experiment));
      return Sample.of(experiment, runResult, id)
          .filter(result ->
              result.injected().size() <= maxFaults
                  && match(runResult).equals(known)
                  && executor.triage().cause(experiment, runResult, id).equals(cause));
    } catch (CancellationException _) {
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      if (!isStopped()) {
        failures.add(e);
      }
      return Optional.empty();
    }
  }

  private void accept(Sample smaller, int attempts) {
    sample = smaller;
    best = smaller.experiment();
    exhaustedSeeds = 0;
    isNormalized = false;
    accepted++;
    attemptsOfAccepted += attempts;
  }

  // Smaller runs

  /// Truncates the run shortly after its violation. A timed plan is first tried with its original
  /// targets, because a different node may be the leader next time.
  private boolean truncate() throws IOException {
    return (isTimed() && attempt(truncate(faults())))
        || attempt(truncate(sample.injected()))
        || (!isTimed() && attempt(endingAtViolation()));
  }

  private boolean hasLongTail() {
    return endingAtViolation().load().time().multipliedBy(2).compareTo(best.load().time()) < 0;
  }

  /// Returns the truncated run, with the `faults` that start before the violation.
  private Experiment truncate(List<TimedFault> faults) {
    Experiment shorter = endingAtViolation();
    List<TimedFault> before =
        faults.stream()
            .filter(fault -> fault.startNanos() <= sample.nanos())
            .filter(fault -> fault.startNanos() < shorter.quietNanos())
            .limit(maxFaults)
            .toList();
    return shorter.toBuilder().plan(Plan.of(before)).build();
  }

  /// Returns the same run, with its faults healed soon after the violation.
  private Experiment endingAtViolation() {
    long quietNanos = sample.nanos() + sample.nanos() / 10 + TRUNCATION_MARGIN.toNanos();
    Duration time = Duration.ofNanos(millis(quietNanos));
    while (time.compareTo(best.load().time()) < 0 && withLength(time).quietNanos() < quietNanos) {
      time = time.plusMillis(time.toMillis() / 20);
    }
    return time.compareTo(best.load().time()) < 0 ? withLength(time) : best;
  }

  private Experiment withLength(Duration time) {
    return with(best.load().with(TestSetting.TIME, time));
  }

  private boolean isTimed() {
    return best.nemesis().plan().isTimed();
  }

  private List<TimedFault> faults() {
    return best.nemesis().plan().timedFaults();
  }

  /// Removes faults in chunks of decreasing size, from half of them down to one.
  private boolean removeFaults() throws IOException {
    boolean isSmaller = false;
    for (int size = Math.ceilDiv(faults().size(), 2); size > 0; size /= 2) {
      int from = 0;
      while (from < faults().size()) {
        List<TimedFault> rest = new ArrayList<>(faults());
        rest.subList(from, Math.min(rest.size(), from + size)).clear();
        if (attempt(with(rest))) {
          isSmaller = true;
        } else {
          from += size;
        }
      }
    }
    return isSmaller;
  }

  /// Prunes a plan that can't be replaced by fixed times, because it reacts to the nodes or has
  /// permanent faults.
  private boolean removeSteps() throws IOException {
    boolean isSmaller = false;
    int position = 0;
    while (true) {
      Optional<Plan> pruned = best.nemesis().plan().withoutStep(position);
      if (pruned.isEmpty()) {
        return isSmaller;
      }
      if (pruned.get().hasValidText() && attempt(best.toBuilder().plan(pruned.get()).build())) {
        isSmaller = true;
      } else {
        position++;
      }
    }
  }

  /// Shortens the run. The recovery bound is unchanged, so that a fixed system passes the shrunk
  /// run.
  private boolean shorten() throws IOException {
    boolean isSmaller = false;
    for (double factor : new double[] {0.5, 0.7, 0.9}) {
      while (attempt(earlier(factor)) || attempt(withLength(factor)) || attempt(faster(factor))) {
        isSmaller = true;
      }
    }
    return isSmaller;
  }

  /// Shifts all faults so that the first starts at `factor` of its current time.
  private Experiment earlier(double factor) {
    List<TimedFault> faults = faults();
    long first = faults.isEmpty() ? 0 : faults.getFirst().startNanos();
    if (first < MIN_TIME.toNanos()) {
      return best;
    }
    long shift = first - Math.round(first * factor);
    return with(retimed(nanos -> nanos - shift));
  }

  /// Scales all times by `factor`.
  private Experiment faster(double factor) {
    Experiment shorter = withLength(factor);
    return shorter.equals(best)
        ? best
        : shorter.toBuilder().plan(Plan.of(retimed(nanos -> Math.round(nanos * factor)))).build();
  }

  /// Returns the faults with each time changed, and rounded to milliseconds.
  private List<TimedFault> retimed(LongUnaryOperator change) {
    return faults().stream()
        .map(timed ->
            new TimedFault(
                millis(change.applyAsLong(timed.startNanos())),
                timed.endNanos() == Plan.NEVER
                    ? Plan.NEVER
                    : millis(change.applyAsLong(timed.endNanos())) + MILLI,
                timed.fault()))
        .toList();
  }

  private static long millis(long nanos) {
    return nanos / MILLI * MILLI;
  }

  /// Scales the length of the run by `factor`, and drops the faults that no longer fit.
  private Experiment withLength(double factor) {
    Load load = best.load();
    Duration time = Duration.ofMillis(Math.round(load.time().toMillis() * factor));
    if (time.compareTo(MIN_TIME) < 0) {
      return best;
    }
    Experiment shorter = withLength(time);
    List<TimedFault> faults =
        faults().stream().filter(fault -> fault.startNanos() < shorter.quietNanos()).toList();
    return faults.size() == faults().size()
        ? shorter
        : shorter.toBuilder().plan(Plan.of(faults)).build();
  }

  /// Reduces the clients, the request rate, the nodes and the settings.
  private boolean simplify() throws IOException {
    boolean isSmaller = false;
    List<UnaryOperator<Load>> loads =
        List.of(
            load -> load.with(TestSetting.CLIENTS, Math.max(1, load.clients() / 2)),
            load -> load.with(TestSetting.CLIENTS, Math.max(1, load.clients() - 1)),
            load ->
                load.with(
                    TestSetting.RATE,
                    Math.max(Math.ceil(load.rate() / 2), Math.min(load.rate(), MIN_RATE))),
            load ->
                best.cluster().operations().supports("register")
                    ? load.with(TestSetting.WORKLOAD, "register:keys=1")
                    : load);
    for (UnaryOperator<Load> reduction : loads) {
      while (attempt(with(reduction.apply(best.load())))) {
        isSmaller = true;
      }
    }
    for (int size : new ClusterReductions(best).smallerSizes()) {
      if (!attempt(with(size, best.cluster().settings()))) {
        break;
      }
      isSmaller = true;
    }
    for (String option : best.cluster().settings().names()) {
      Settings rest = best.cluster().settings().without(option);
      if (new ClusterReductions(best).isRemovable(option, rest)) {
        isSmaller |= attempt(with(best.cluster().nodes(), rest));
      }
    }
    return isSmaller;
  }

  private Experiment with(Load load) {
    return best.toBuilder().load(load).build();
  }

  private Experiment with(int nodes, Settings options) {
    return best.toBuilder().cluster(best.cluster().with(nodes, options)).build();
  }

  private Experiment with(List<TimedFault> faults) {
    return best.toBuilder().plan(Plan.of(faults)).build();
  }
}
