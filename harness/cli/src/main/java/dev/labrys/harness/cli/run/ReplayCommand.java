package dev.labrys.harness.cli.run;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.api.ReportedRun;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Divergence;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.DefaultBudget;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.spec.RegressionTest;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.RunText;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.SuspectFunctionFinder;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.suite.Retest;
import dev.labrys.harness.suite.results.CampaignScope;
import dev.labrys.harness.suite.results.Nights;
import dev.labrys.harness.suite.results.Results;
import dev.labrys.harness.suite.results.ResultsFolder;
import dev.labrys.harness.suite.results.ResultsPublisher;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunRecord;
import dev.labrys.simulator.Trace;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/// `labrys replay`: repeats a stored run.
@Command(
    name = "replay",
    header = "Repeat a saved run, or run a regression test.",
    description = {
      "Starts a new run with the same system, workload, faults and seed. A simulated run"
          + " produces an identical history; on a real cluster, timing varies. The original"
          + " directory is not modified.",
      "",
      "With --set, --system or --seeds, it also repeats the other runs in which the hunt saw"
          + " the finding, tries new seeds of the same plan, and says how many runs still fail.",
      "",
      "RUN may also be a file that 'labrys keep' has written. That test fails at the first"
          + " violation that it does not list as known."
    },
    footer = {
      "  # Repeat the latest run",
      "  labrys replay",
      "",
      "  # Test a fix in a working tree",
      "  labrys replay runs/20261121T101500-hunt --set library=../raft",
      "",
      "  # Stop before the violating step, and wait for a debugger",
      "  labrys replay runs/20261121T101500-hunt --debug",
      "",
      "  # Show what n2 did with votes",
      "  labrys replay runs/20261121T101500-hunt --trace | grep 'n2 .*vote'"
    })
public final class ReplayCommand implements Callable<Integer> {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String LOG_LEVEL = "log-level";

  /// The exit codes with which `git bisect run` skips a commit, and gives up.
  private static final int BISECT_SKIP = 125;

  private static final int BISECT_ABORT = 128;

  private final Terminal terminal;
  private final Drivers drivers;

  @Mixin private StoredRunOptions original = new StoredRunOptions();

  @Mixin private DebugOptions debug = new DebugOptions();

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      description =
          "Log level of the nodes, such as debug. Their logs are in the trace and on the page.")
  private @Nullable String logLevel;

  @Option(
      names = "--hints",
      description =
          "List the functions that ran shortly before the violation, and rarely in passing runs."
              + " Go and Java only.")
  private boolean hints;

  @Option(
      names = "--bisect",
      hidden = true,
      description =
          "Exit as 'git bisect run' expects of a regression test: with 1 for its own finding, and"
              + " with 125 if the code does not build or the test is inconclusive.")
  private boolean bisect;

  @Option(
      names = "--exact-faults",
      hidden = true,
      description =
          "Inject the recorded faults at the same times and on the same nodes, instead of"
              + " resolving targets such as 'leader' again.")
  private boolean exactFaults;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Number of new seeds to try. Default with --set or --system: "
              + DefaultBudget.SIMULATED_SEEDS
              + " in simulation, otherwise"
              + " 3.")
  private @Nullable Integer seeds;

  @Option(
      names = "--trace",
      description =
          "Print every message, timer, write, state change, log line and fault, one per line. The"
              + " verdict goes to standard error. Simulation only.")
  private boolean trace;

  @Option(names = "--json", description = "Like --trace, with one JSON object per line.")
  private boolean json;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description = "Directory in which to save the new run. Default: ${DEFAULT-VALUE}.")
  private String out = "runs";

  public ReplayCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() throws IOException {
    Optional<Path> test = original.file(terminal);
    if (bisect) {
      return bisect(test);
    }
    checkOptions(test.isPresent());
    return test.isPresent() ? perform(readTest(test.get())).exitCode() : replay();
  }

  /// Returns whether the user looks into a single run, and does not test a fix.
  private boolean isInspecting() {
    return trace || json || debug.isEnabled() || logLevel != null || hints;
  }

  private void checkOptions(boolean isTest) {
    if (seeds != null && (isInspecting() || seeds < 0 || seeds > RegressionTest.MAX_SEEDS)) {
      throw CommandFailure.usage(
          "--seeds must be from 0 to %d, and cannot be combined with --trace, --json, --debug, --hints or --log-level"
              .formatted(RegressionTest.MAX_SEEDS));
    }
    if (isTest && (isInspecting() || exactFaults)) {
      throw CommandFailure.usage(
          "--trace, --json, --debug, --hints, --log-level and --exact-faults need the directory of"
              + " a run, which a failing test saves");
    }
  }

  private int bisect(Optional<Path> file) {
    try {
      checkOptions(true);
      Retest test =
          readTest(
              file.orElseThrow(() ->
                  CommandFailure.usage("--bisect needs a file that 'labrys keep' has written")));
      Outcome outcome = perform(test);
      return outcome.exitCode() == 0 || test.hasFoundTarget(outcome.results())
          ? outcome.exitCode()
          : BISECT_SKIP;
    } catch (IOException | RuntimeException e) {
      ErrorDiagnosis diagnosis = ErrorDiagnosis.of(e);
      terminal.warn("labrys: " + diagnosis.message() + "\n");
      return diagnosis.exitCode() == ExitCode.UNAVAILABLE ? BISECT_SKIP : BISECT_ABORT;
    }
  }

  private int replay() throws IOException {
    RunFolder source = original.folder(terminal);
    if (!debug.isEnabled()) {
      return replay(source, drivers, Optional.empty());
    }
    DebugSession session = debug.session(source, terminal);
    try (Drivers debugged = drivers.with(session.mode())) {
      int code = replay(source, debugged, Optional.of(session));
      if (!session.hasStopped()) {
        terminal.warn("labrys: the run ended before the step at which it was to stop\n");
      }
      return code;
    }
  }

  private int replay(RunFolder source, Drivers used, Optional<DebugSession> session)
      throws IOException {
    boolean isTraced = trace || json;
    Experiment stored = source.readExperiment();
    Experiment experiment =
        withLogLevel(
            original.authorize(
                exactFaults ? withRecordedFaults(stored, source) : stored, terminal, used));
    Deployment deployment = experiment.cluster().deployment();
    requireInspectable(experiment.cluster());
    CampaignScope.logSources(experiment.cluster(), used, new CampaignScreen(terminal));
    if (!isInspecting() && (seeds != null || original.hasOverrides(experiment.cluster()))) {
      return perform(fixTest(experiment, source)).exitCode();
    }
    RunFolder folder = RunFolder.create(terminal.folder(out), experiment.name(), Instant.now());
    Run run =
        Run.of(experiment, folder, used)
            .endingAtViolation(ExperimentFile.read(source.experiment()).failFast());
    if (isTraced) {
      run.tracing(this::print);
    }
    session.ifPresent(
        each -> run.preparing(simulation -> each.attachTo(simulation, patchedCopies(used))));
    Deadline deadline = Deadline.none();
    try (Closeable _ =
        terminal.stopOnInterrupt(() -> {
          deadline.interrupt();
          run.stop();
          session.ifPresent(DebugSession::cancel);
        })) {
      ReportedRun watched = new RunScreen(terminal, run, isTraced || session.isPresent()).watch();
      if (deployment == stored.cluster().deployment() && !original.hasOverrides(stored.cluster())) {
        inheritFinding(source, folder);
      }
      printVerdict(watched, run, experiment, source, deadline);
      if (deployment.has(Guarantee.REPEATABLE) && !exactFaults && !deadline.isInterrupted()) {
        compare(source, watched.result().record());
      }
      return ExitCode.of(watched.result().conclusion().status()).code();
    } catch (UnsupportedOperationException e) {
      throw CommandFailure.unavailable(ErrorDiagnosis.messageOf(e));
    }
  }

  /// Lets a replay, which is now the latest run, stand for the saved one in later commands.
  private void inheritFinding(RunFolder source, RunFolder replay) {
    try {
      Optional<Violation.Id> target = source.readTarget();
      if (target.isPresent()) {
        replay.writeTarget(target.get());
      }
      replay.addOthers(original.trustedOthers(terminal));
    } catch (IOException e) {
      terminal.warn(
          "labrys: the finding's other runs were not copied: %s%n".formatted(e.getMessage()));
    }
  }

  private void printVerdict(
      ReportedRun watched, Run run, Experiment experiment, RunFolder source, Deadline deadline)
      throws IOException {
    RunReport report = watched.report();
    TerminalLayout verdict =
        RunText.of(
            report,
            experiment,
            terminal.displayPath(run.folder().path()),
            trace || json ? TerminalLayout.Style.PLAIN : terminal.style());
    if (report.violations().isEmpty() && source.readTarget().isPresent()) {
      verdict.field(
          "note",
          "the saved violation did not recur in this run; add --seeds %d to test a fix"
              .formatted(ReplayCommands.defaultSeeds(experiment)));
    }
    if (hints) {
      hintsFor(experiment, watched.result().mainViolation(source), deadline)
          .forEach(hint -> verdict.field("hint", hint));
    }
    if (trace || json) {
      terminal.warn(verdict.toString());
    } else {
      terminal.print(verdict);
    }
  }

  private void requireInspectable(ClusterPlan cluster) {
    if ((trace || json || debug.isEnabled()) && !cluster.deployment().has(Guarantee.EXACT_RECORD)) {
      throw CommandFailure.usage("--trace, --json and --debug require a simulated run");
    }
    if (debug.isEnabled() && cluster.tested().simulatesBinaries(cluster.deployment())) {
      throw CommandFailure.unavailable(
          "a debugger can't attach to a simulated binary; use --trace, and raise its log level");
    }
    if (hints && !SuspectFunctionFinder.supports(cluster)) {
      throw CommandFailure.usage("--hints requires a simulated library in Go or Java");
    }
  }

  private static List<Path> patchedCopies(Drivers used) {
    return used.builds().values().stream()
        .map(folder -> Path.of(folder, "library"))
        .filter(copy -> Files.exists(copy.resolveSibling("rejected-patches.txt")))
        .toList();
  }

  private List<String> hintsFor(Experiment run, Optional<Violation> violation, Deadline deadline) {
    if (violation.isEmpty()) {
      return List.of();
    }
    Settings pinned =
        run.cluster()
            .settings()
            .filter((name, _) -> !run.huntContext().drawnSettings().contains(name));
    ClusterPlan cluster = run.cluster().with(run.cluster().nodes(), pinned);
    try (SuspectFunctionFinder all =
        new SuspectFunctionFinder(
            drivers,
            PlannedRun.drawnFrom(
                new ScenarioSwarm(cluster, OptionalInt.empty(), drivers.of(cluster).capabilities()),
                new Seed(run.seed())))) {
      return all.of(run, violation.get().id(), List.of(), deadline).hints();
    } catch (IOException e) {
      return List.of("No hints: " + e.getMessage());
    }
  }

  private Experiment withLogLevel(Experiment experiment) {
    if (logLevel == null) {
      return experiment;
    }
    if (!experiment.cluster().tested().settings().defaults().has(LOG_LEVEL)) {
      throw CommandFailure.usage(
          "--log-level needs a setting '%s' in the system file, which the nodes pass to their logger"
              .formatted(LOG_LEVEL));
    }
    return experiment.toBuilder()
        .cluster(experiment.cluster().overriding(Settings.NONE.with(LOG_LEVEL, logLevel)))
        .build();
  }

  /// Says where a simulated replay differs from the saved run.
  private void compare(RunFolder source, RunRecord replay) {
    try {
      RunRecord saved = RunRecord.read(source.files());
      if (saved.setup().has(Guarantee.REPEATABLE)) {
        if (!version(saved).equals(version(replay))) {
          terminal.warn("labrys: the saved run tested %s%n".formatted(version(saved)));
        }
        terminal.warn(
            "labrys: %s%n"
                .formatted(
                    Divergence.between(saved, replay)
                        .map(Divergence::describe)
                        .orElse("the replay has the same events as the saved run")));
      }
    } catch (IOException e) {
      terminal.warn(
          "labrys: the replay can't be compared with the saved run: %s%n"
              .formatted(ErrorDiagnosis.of(e).message()));
    }
  }

  private static String version(RunRecord run) {
    return run.events().entries(Entry.Configured.class).stream()
        .map(Entry.Configured::version)
        .collect(Collectors.joining());
  }

  private Retest fixTest(Experiment saved, RunFolder source) throws IOException {
    Experiment stored = source.readExperiment();
    Optional<RunResult> result =
        Files.exists(source.history()) ? Optional.of(RunResult.of(source)) : Optional.empty();
    Optional<Violation> fixed =
        result.isPresent() ? result.get().mainViolation(source) : Optional.empty();
    HuntContext context =
        saved
            .huntContext()
            .with(fixed.map(saved.huntContext().known()::without).orElse(KnownFindings.NONE));
    List<Experiment> candidates = source.readOthers();
    if (saved.cluster().deployment() != stored.cluster().deployment()) {
      // The other runs are known to fail only where they ran.
      candidates = Retest.original(saved, candidates).stream().toList();
    }
    List<Experiment> others = new ArrayList<>();
    for (Experiment other : candidates) {
      others.add(
          original.authorize(other, terminal, drivers).toBuilder().huntContext(context).build());
    }
    return Retest.ofFix(
        saved.toBuilder().huntContext(context).build(),
        others,
        seeds == null ? DefaultBudget.of(saved.cluster().deployment()).fixSeeds() : seeds,
        result.flatMap(run -> fixed.flatMap(run::invariantOf)));
  }

  private Retest readTest(Path file) throws IOException {
    RegressionTest test = RegressionTest.read(file);
    List<Experiment> plans = new ArrayList<>();
    for (Experiment plan : test.experiments(file)) {
      plans.add(original.authorize(plan, terminal, drivers));
    }
    CampaignScope.logSources(plans.getFirst().cluster(), drivers, new CampaignScreen(terminal));
    return new Retest(
        plans, plans, seeds == null ? test.seeds() : seeds, test.invariant(), Optional.of(test));
  }

  private record Outcome(Results results, int exitCode) {}

  private Outcome perform(Retest retest) throws IOException {
    RunExecutor executor =
        new RunExecutor(terminal.folder(out), drivers, retest.plans().getFirst().cluster());
    CampaignScreen screen = new CampaignScreen(terminal);
    Deadline deadline = Deadline.none();
    ResultsFolder folder = ResultsFolder.create(terminal.folder(out), retest.origin());
    ResultsPublisher publisher = new ResultsPublisher(folder, retest.origin(), screen);
    try (Closeable _ = terminal.stopOnInterrupt(deadline::interrupt);
        Closeable _ = publisher.list()) {
      Results results = retest.perform(executor, deadline, publisher);
      return new Outcome(
          results, screen.conclude(publisher.publish(results, Nights.NONE, Map.of())));
    }
  }

  private void print(Trace.Line line) {
    if (!json) {
      terminal.print(line + "\n");
      return;
    }
    ObjectNode object =
        JSON.createObjectNode()
            .put("nanos", line.nanos())
            .put("node", line.node())
            .put("type", line.type());
    line.fields().forEach((name, value) -> object.set(name, JSON.valueToTree(value)));
    terminal.print(object + "\n");
  }

  private static Experiment withRecordedFaults(Experiment stored, RunFolder source)
      throws IOException {
    Experiment exact = stored.toBuilder().plan(source.injectedFaults()).build();
    // Upgrades may have extended the run.
    boolean overruns =
        exact.nemesis().plan().timedFaults().stream()
            .anyMatch(fault -> fault.startNanos() >= exact.quietNanos());
    return overruns ? exact.toBuilder().time(exact.timeForPlan()).build() : exact;
  }
}
