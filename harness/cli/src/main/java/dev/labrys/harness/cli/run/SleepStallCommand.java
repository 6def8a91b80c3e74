package dev.labrys.harness.cli.run;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.AtomicFile;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.explain.stall.DeposingTimerDelaySearch;
import dev.labrys.harness.explain.stall.Fix;
import dev.labrys.harness.explain.stall.SleepStallVerdict;
import dev.labrys.harness.explain.stall.StallOutcome;
import dev.labrys.harness.explain.stall.StallRun;
import dev.labrys.harness.explain.stall.StallText;
import dev.labrys.harness.report.IndexListing;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.StallPage;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.Guarantee;
import dev.labrys.nemesis.liveness.SleepStall;
import dev.labrys.nemesis.liveness.SleepStall.Cause;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys repro sleep-stall`: shows how one late timer can stall a correct Raft implementation.
@Command(
    name = "sleep-stall",
    header = "Show how one late timer can stall a correct Raft implementation.",
    description = {
      "Starts three nodes of labrys-raft, configured like a solution to the MIT labs, stalls the"
          + " leader for 1.4 s while it replicates a command, and disconnects the clients."
          + " Afterwards all nodes are healthy, but the new leader does not commit the command."
          + " The stall is then repeated with each possible fix. This takes a few minutes.",
      "",
      "With --set, changes that configuration, and tries no fixes. With a system, stalls its leader"
          + " instead. Both report whether it is affected. The exit code is 0 either way, unless"
          + " its system file lists idle-periods under 'tolerates', or another violation occurs."
          + " See docs/background/sleep-stall.md."
    },
    footer = {
      "  # Reproduce the stall and try each fix",
      "  labrys repro sleep-stall",
      "",
      "  # Do the same in containers",
      "  labrys repro sleep-stall --deploy containers",
      "",
      "  # Test whether your own system is affected",
      "  labrys repro sleep-stall mystore.yaml"
    })
public final class SleepStallCommand implements Callable<Integer> {
  static final int DEFAULT_NODES = 3;

  /// The maximum number of runs of one stall. An election on a busy machine can spoil a run.
  private static final int MAX_ATTEMPTS = 3;

  /// The same in simulation, where runs are cheap. Only some seeds leave a command pending.
  private static final int MAX_SIMULATED_ATTEMPTS = 10;

  private final Terminal terminal;
  private final Drivers drivers;
  private final List<StallRun> runs = new ArrayList<>();
  private final List<StallRun> stalls = new ArrayList<>();
  private final List<StallPage.Case> fixes = new ArrayList<>();

  /// The result of the search for the shortest delay, and the violations of its run.
  private String delay = "";

  private List<String> searchViolations = List.of();
  private volatile boolean isInterrupted;

  @Parameters(arity = "0..1", paramLabel = "SYSTEM", description = ClusterArguments.SYSTEM)
  private @Nullable String system;

  @ArgGroup(validate = false, heading = "%nCluster:%n")
  private ClusterArguments clusterOptions = new ClusterArguments();

  @Option(
      names = "--stall",
      paramLabel = "TIME",
      description =
          "Duration of the stall, with a system. Default: twice its election timeout, but at least"
              + " 1.4s.")
  private @Nullable Duration length;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description = "Directory in which to save the runs. Default: ${DEFAULT-VALUE}.")
  private String out = "runs";

  public SleepStallCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() throws IOException {
    ClusterPlan cluster = clusterOptions.plan(terminal, system, SystemUnderTest::defaultDeployment);
    if (cluster.running().isEmpty()) {
      cluster =
          cluster.with(clusterOptions.chosenNodes().orElse(DEFAULT_NODES), cluster.settings());
    }
    boolean isDemonstration = system == null && cluster.settings().isEmpty();
    if (isDemonstration && length != null) {
      throw CommandFailure.usage("--stall requires a system");
    }
    if (system == null) {
      cluster = cluster.with(cluster.nodes(), Fix.LAB_SETTINGS.with(cluster.settings()));
    }
    requirePrerequisites(cluster);
    Path summary = RunFolder.create(terminal.folder(out), "summary", Instant.now()).path();
    try (Closeable _ = terminal.stopOnInterrupt(() -> isInterrupted = true);
        IndexRowUpdater index =
            new IndexRowUpdater(
                terminal.folder(out),
                summary,
                IndexListing.Kind.REPRO,
                "the sleep stall in " + cluster.tested().name())) {
      drivers.of(cluster).check();
      index.showProgress(List.of("stalling the leader"));
      try {
        if (isDemonstration) {
          compareFixes(cluster);
        } else {
          test(cluster);
        }
      } catch (IOException e) {
        if (!stalls.isEmpty()) {
          // The runs so far still get their page.
          ExitCode _ = conclude(summary, index);
        }
        throw e;
      }
      ExitCode code = conclude(summary, index);
      boolean hasMissed =
          isDemonstration && !(stalls.getFirst().outcome() instanceof StallOutcome.Stalled);
      return (code == ExitCode.SUCCESS && hasMissed ? ExitCode.INCONCLUSIVE : code).code();
    } catch (UnsupportedOperationException e) {
      throw CommandFailure.unavailable(ErrorDiagnosis.messageOf(e));
    } catch (IOException e) {
      if (!isInterrupted) {
        throw e;
      }
      terminal.say("interrupted\n");
      return ExitCode.INCONCLUSIVE.code();
    }
  }

  private static void requirePrerequisites(ClusterPlan cluster) {
    if (!cluster.tested().reportsStatus()) {
      throw lackOfStatus("%s does not declare 'status: true'".formatted(cluster.tested().name()));
    }
    if (cluster.nodes() < DEFAULT_NODES) {
      throw CommandFailure.usage(
          "the sleep stall needs at least 3 nodes, so that another leader can be elected");
    }
  }

  private static CommandFailure lackOfStatus(String cause) {
    return CommandFailure.usage(
        cause
            + ". To show the sleep stall, each node must report its role, its term, and its commit"
            + " or applied index: see 'status' in docs/reference/line-protocol.md");
  }

  private void compareFixes(ClusterPlan cluster) throws IOException {
    terminal.say(StallText.STORY);
    runEachCause(cluster, SleepStall.ORIGINAL_LENGTH);
    StallRun original = stalls.getFirst();
    terminal.say("The first stall again, with each fix\n\n");
    terminal.say(StallText.FIX_HEADER + StallText.rowsWithoutFix(original));
    for (Fix fix : Fix.ALL) {
      ClusterPlan fixed = cluster.with(cluster.nodes(), fix.settings());
      StallRun run = run(fixed, stall(fixed, original.stall().cause(), fix.stall()));
      terminal.say(StallText.row(fix, run));
      fixes.add(
          run.toCase(
              "%s, with a stall of %s"
                  .formatted(fix.title(), Seconds.format(fix.stall().toNanos(), 1)),
              " Drawback: %s.".formatted(fix.drawback())));
    }
    terminal.say("\n");
  }

  private void test(ClusterPlan cluster) throws IOException {
    terminal.say("Testing %s\n\n".formatted(cluster.label(cluster.settings())));
    Duration twoTimeouts = cluster.electionTimeout().multipliedBy(2);
    runEachCause(
        cluster,
        length == null
            ? Collections.max(List.of(twoTimeouts, SleepStall.ORIGINAL_LENGTH))
            : length);
    if (stalls.stream().anyMatch(run -> run.stall().cause() == Cause.LATE_TIMERS)) {
      searchDelay(cluster);
    }
  }

  private void searchDelay(ClusterPlan cluster) throws IOException {
    Experiment experiment = DeposingTimerDelaySearch.experiment(cluster);
    RunReport search;
    Run run =
        Run.of(
                experiment,
                RunFolder.create(terminal.folder(out), experiment.name(), Instant.now()),
                drivers)
            .stoppingWhen(() -> isInterrupted);
    RunResult result;
    try (Closeable _ =
        new CampaignScreen(terminal)
            .show(() -> "searching for the shortest delay that deposes the leader")) {
      result = run.perform();
      search = ReportWriter.write(run.folder(), result);
    }
    OptionalLong worst =
        cluster.deployment().has(Guarantee.VIRTUAL_TIME)
            ? OptionalLong.empty()
            : Stream.concat(Stream.of(search), runs.stream().map(StallRun::report))
                .mapToLong(report -> report.stalls().longestNanos())
                .max();
    delay = DeposingTimerDelaySearch.describe(result.record().events(), worst) + "\n";
    searchViolations =
        search.violations().stream()
            .map(violation ->
                "INVALID  %s\n  report  %s\n"
                    .formatted(violation.describe(), terminal.displayPath(run.folder().report())))
            .toList();
  }

  /// Prints the answer, any other violations, and the path of the page.
  private ExitCode conclude(Path summary, IndexRowUpdater index) throws IOException {
    SleepStallVerdict answer = SleepStallVerdict.of(stalls).with(delay);
    terminal.say(
        "%s\n%s"
            .formatted(answer.verdict().toUpperCase(Locale.ROOT), answer.explanation().indent(2)));
    boolean hasBugs = printBugs();
    searchViolations.forEach(terminal::say);
    List<StallRun> buggy = runs.stream().filter(run -> !run.bugs().isEmpty()).toList();
    SleepStallVerdict shown = hasBugs ? answer.after(buggy.getFirst().bugs().getFirst()) : answer;
    // Other commands default to the first of these runs.
    Stream.concat(buggy.stream(), stalls.stream())
        .distinct()
        .forEach(run -> index.addFinding(StallText.title(run), run.folder().path()));
    try {
      writePage(summary.resolve(IndexListing.Kind.REPRO.page()), shown);
      index.finish(
          shown.status(),
          Stream.concat(Stream.of(shown.verdict()), shown.explanation().lines()).toList());
    } catch (IOException e) {
      terminal.warn("labrys: the report could not be saved: %s%n".formatted(e));
    }
    if (hasBugs || !searchViolations.isEmpty()) {
      return ExitCode.VIOLATION;
    }
    return answer.status() == Status.INVALID ? ExitCode.SUCCESS : ExitCode.of(answer.status());
  }

  private void writePage(Path page, SleepStallVerdict answer) throws IOException {
    AtomicFile.write(
        page,
        new StallPage(
                answer.status(),
                answer.verdict(),
                answer.explanation(),
                stalls.stream()
                    .map(run -> run.toCase(StallText.title(run), StallText.followUp(run)))
                    .toList(),
                fixes)
            ::write);
    terminal.print("\n  report  %s\n".formatted(terminal.displayPath(page)));
  }

  /// Runs and prints the stall for each cause that the cluster supports.
  private void runEachCause(ClusterPlan cluster, Duration duration) throws IOException {
    for (Cause cause : Cause.values()) {
      SleepStall stall = stall(cluster, cause, duration);
      // If no cause is supported, the attempt to run the last one reports why.
      if (stall.isSupportedBy(drivers.of(cluster).capabilities())
          || (cause == Cause.FROZEN_PROCESS && runs.isEmpty())) {
        StallRun run = run(cluster, stall);
        if (run.timeline().lacksIndexes() && run.bugs().isEmpty()) {
          throw lackOfStatus("the statuses of the nodes have no index");
        }
        stalls.add(run);
        terminal.say(StallText.of(run) + "\n");
      } else if (cause == Cause.LATE_TIMERS) {
        terminal.say(StallText.NO_LATE_TIMERS);
      }
    }
  }

  private static SleepStall stall(ClusterPlan cluster, Cause cause, Duration length) {
    return new SleepStall(
        cause, length, cluster.electionTimeout(), cluster.recovery(TestSettings.NONE));
  }

  /// Runs `stall` until a run is conclusive, and returns the last run.
  private StallRun run(ClusterPlan cluster, SleepStall stall) throws IOException {
    int maxAttempts =
        cluster.deployment().has(Guarantee.VIRTUAL_TIME) ? MAX_SIMULATED_ATTEMPTS : MAX_ATTEMPTS;
    for (int attempt = 0; ; attempt++) {
      Experiment experiment = StallRun.experiment(cluster, stall, attempt);
      Run.check(experiment, drivers);
      RunFolder folder = RunFolder.create(terminal.folder(out), experiment.name(), Instant.now());
      StallRun run = perform(experiment, stall, folder);
      runs.add(run);
      if (run.isConclusive() || attempt + 1 == maxAttempts) {
        return run;
      }
      terminal.warn("labrys: %s%n".formatted(StallText.repetition(run)));
    }
  }

  private StallRun perform(Experiment experiment, SleepStall stall, RunFolder folder)
      throws IOException {
    Run run = Run.of(experiment, folder, drivers).stoppingWhen(() -> isInterrupted);
    try (Closeable _ =
        new CampaignScreen(terminal)
            .show(
                () -> "run %d: %s".formatted(runs.size() + 1, run.progress().snapshot().step()))) {
      StallRun completed = StallRun.perform(run, experiment.cluster(), stall);
      if (isInterrupted) {
        throw new InterruptedIOException("the run was interrupted");
      }
      return completed;
    }
  }

  /// Prints the violations other than an expected stall, and returns whether there are any.
  private boolean printBugs() {
    Set<Violation.Id> printed = new HashSet<>();
    for (StallRun run : runs) {
      for (Violation bug : run.bugs()) {
        if (printed.add(bug.id())) {
          terminal.say("INVALID  %s\n%s".formatted(bug.describe(), reportLine(run)));
        }
      }
    }
    return !printed.isEmpty();
  }

  private String reportLine(StallRun run) {
    return "  report  %s\n".formatted(terminal.displayPath(run.folder().report()));
  }
}
