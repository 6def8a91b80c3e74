package dev.labrys.harness.cli.run;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Symptom;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.DurationArgument;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.LatestRun;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.spec.RegressionTest;
import dev.labrys.harness.engine.spec.SourcePaths;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.hunt.RegressionPlanCalibrator;
import dev.labrys.harness.suite.results.CampaignScope;
import dev.labrys.history.record.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys keep`: turns a finding into a regression test.
@Command(
    name = "keep",
    header = "Turn a finding into a regression test.",
    description = {
      "Writes one small file to testdata/labrys, beside the system file. The test that 'labrys"
          + " systems new' has added to your project runs these files, and so does 'labrys replay"
          + " FILE'.",
      "",
      "A single seed would stop failing after almost any edit of the code. So this command chooses"
          + " the plans that show the finding most often, measures how often, and gives the test"
          + " enough seeds to catch it. Run it before you fix the bug. See"
          + " docs/how-to/regression-tests.md."
    },
    footer = {"  labrys keep runs/20261121T101500-hunt-failover-shrunk"})
public final class KeepCommand implements Callable<Integer> {

  private final Terminal terminal;
  private final Drivers drivers;

  @Parameters(
      arity = "0..1",
      paramLabel = "RUN",
      description = "Directory of a simulated run with a violation. Default: the latest one.")
  private String run = "";

  @Option(
      names = "--trust",
      description = "Trust a run from someone else. Its system file and settings can execute code.")
  private boolean trust;

  @Option(
      names = {"-t", "--time"},
      paramLabel = "TIME",
      defaultValue = "1m",
      converter = DurationArgument.class,
      description =
          "About how long the test may take. For a rare bug, this command takes three times as"
              + " long. Default: ${DEFAULT-VALUE}.")
  private Duration limit = Duration.ZERO;

  public KeepCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() throws IOException {
    run = run.isEmpty() ? LatestRun.invalid(terminal) : run;
    StoredRunOptions options = StoredRunOptions.of(run, trust);
    RunFolder source = options.folder(terminal);
    Experiment saved = source.readExperiment();
    if (!saved.cluster().deployment().has(Guarantee.REPEATABLE)) {
      throw CommandFailure.usage(
          "%s was not simulated; test a fix with 'labrys replay %1$s --seeds 10'".formatted(run));
    }
    RunResult runResult = RunResult.of(source);
    Violation violation =
        runResult
            .mainViolation(source)
            .orElseThrow(() -> CommandFailure.usage(run + " has no violation to test for"));
    runResult.newViolations(saved.huntContext()).stream()
        .filter(other -> !other.equals(violation))
        .forEach(other ->
            terminal.warn(
                "labrys: the run also shows %s, for which this test is not measured%n"
                    .formatted(other.title())));
    HuntContext context = saved.huntContext().with(saved.huntContext().known().without(violation));
    List<Experiment> candidates = new ArrayList<>();
    for (Experiment each : Stream.concat(Stream.of(saved), source.readOthers().stream()).toList()) {
      candidates.add(
          options.authorize(each.toBuilder().huntContext(context).build(), terminal, drivers));
    }

    RegressionPlanCalibrator.Calibrated result =
        calibrate(candidates, runResult, violation, source);
    Path directory =
        Files.createDirectories(home(saved.cluster().system()).resolve("testdata/labrys"));
    Path file =
        directory.resolve(
            "%s-%08x.json".formatted(Symptom.of(violation), source.name().hashCode()));
    JsonFiles.write(
        file,
        RegressionTest.of(
            violation,
            result.cause(),
            runResult.invariantOf(violation),
            result.plans(),
            result.seeds(),
            result.rate(),
            directory));
    print(result, terminal.displayPath(file));
    return ExitCode.SUCCESS.code();
  }

  private RegressionPlanCalibrator.Calibrated calibrate(
      List<Experiment> candidates, RunResult runResult, Violation violation, RunFolder source)
      throws IOException {
    ClusterPlan cluster = candidates.getFirst().cluster();
    CampaignScreen screen = new CampaignScreen(terminal);
    CampaignScope.logSources(cluster, drivers, screen);
    screen.log("measuring how often new seeds show " + violation.title());
    RunExecutor executor = new RunExecutor(source.path().resolveSibling(""), drivers, cluster);
    Optional<String> cause =
        executor.triage().cause(candidates.getFirst(), runResult, violation.id());
    Deadline deadline =
        Deadline.none().within(limit.multipliedBy(RegressionPlanCalibrator.MAX_PHASES));
    RegressionPlanCalibrator.Calibrated result =
        new RegressionPlanCalibrator(executor, violation.id(), cause, deadline, screen)
            .perform(candidates, limit);
    CampaignOutcome.obstacles(result.tally()).reasons().stream()
        .findFirst()
        .ifPresent(reason -> screen.log("this may keep the test from passing: " + reason));
    return result;
  }

  /// Returns the directory of a system, or the working directory for a built-in one.
  private Path home(String system) {
    Path path =
        SourcePaths.isPath(system)
            ? Path.of(system)
            : terminal.path("").toAbsolutePath().normalize();
    return Files.isDirectory(path) ? path : path.resolveSibling("");
  }

  private void print(RegressionPlanCalibrator.Calibrated result, Path file) {
    terminal.say(
        "Wrote %s%n  %s%n  its runs take about %s on this machine, after the build%n"
            .formatted(
                file,
                result.rate().describe(result.seeds()),
                Seconds.format(result.time().toNanos(), 1)));
    if (result.isWeak()) {
      terminal.say("  this is a weak test: allow more time with --time\n");
    }
    for (Finding other : result.others()) {
      terminal.say(
          "  its plans also showed %s, which fails the test too; if that is another bug, %s%n"
              .formatted(other.title(), RegressionTest.howToAccept(other.knownEntry())));
    }
    terminal.print(
        "  run it with: %s replay %s --trust%n"
            .formatted(
                ShellWords.quote(ReplayCommands.launcher()), ShellWords.quote(file.toString())));
  }
}
