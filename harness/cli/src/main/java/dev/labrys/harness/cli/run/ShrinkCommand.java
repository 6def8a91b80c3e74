package dev.labrys.harness.cli.run;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.IndexListing;
import dev.labrys.harness.report.StoryText;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Reproduction;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.Shrinker;
import dev.labrys.harness.suite.results.CampaignScope;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import dev.labrys.history.record.Guarantee;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `labrys shrink`: reduces a failing run to a minimal reproduction.
@Command(
    name = "shrink",
    header = "Reduce a failing run to a minimal reproduction.",
    description = {
      "Truncates the run at the violation, then repeatedly removes faults, clients,"
          + " nodes and settings and shortens the run, as long as the same violation still"
          + " occurs. Settings and a number of nodes that you chose are kept. The result is saved"
          + " as a new run; the original is not modified.",
      "",
      "Shrinking a simulated run usually takes less than a minute. On a real cluster,"
          + " each step requires several real-time runs. Press Ctrl-C to stop and keep the"
          + " smallest run found so far."
    },
    footer = {
      "  # Shrink a run for up to 30 minutes",
      "  labrys shrink runs/20261121T101500-mixed --time 30m"
    })
public final class ShrinkCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final Drivers drivers;

  @Mixin private StoredRunOptions stored = new StoredRunOptions();

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description = "Directory in which to save the result. Default: ${DEFAULT-VALUE}.")
  private String out = "runs";

  @Option(
      names = {"-t", "--time"},
      paramLabel = "TIME",
      description =
          "Stop after this time and keep the smallest run found. Default: ${DEFAULT-VALUE}.",
      defaultValue = "10m")
  private Duration time = Duration.ZERO;

  public ShrinkCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() throws IOException {
    Deadline deadline = Deadline.none().within(time);
    RunFolder folder = stored.failedFolder(terminal);
    RunResult original = RunResult.of(folder);
    Violation violation =
        original
            .mainViolation(folder)
            .orElseThrow(() ->
                CommandFailure.usage(
                    folder.name() + " has no violation, so there is nothing to shrink"));
    Experiment failing = stored.authorize(folder.readExperiment(), terminal, drivers);
    CampaignScreen screen = new CampaignScreen(terminal);
    CampaignScope.logSources(failing.cluster(), drivers, screen);
    RunExecutor executor = new RunExecutor(terminal.folder(out), drivers, failing.cluster());
    try (Closeable _ = terminal.stopOnInterrupt(deadline::interrupt)) {
      screen.log("shrinking " + violation.describe());
      Optional<Experiment> smallest =
          new Shrinker(executor, failing, original, violation.id(), deadline).shrink(screen);
      if (smallest.isEmpty()) {
        screen.log(
            "the violation was not reproduced"
                + (deadline.isOver() ? " in time; increase --time" : ", so nothing was shrunk"));
        return ExitCode.INCONCLUSIVE.code();
      }
      Reproduction saved = Reproduction.write(executor, smallest.get(), violation);
      saved.folder().writeTarget(violation.id());
      finish(saved, failing);
      return ExitCode.SUCCESS.code();
    }
  }

  private void finish(Reproduction saved, Experiment failing) throws IOException {
    saved
        .folder()
        .addOthers(
            Stream.concat(Stream.of(failing), stored.trustedOthers(terminal).stream())
                .distinct()
                .toList());
    Path run = terminal.displayPath(saved.folder().path());
    try (IndexRowUpdater index =
        new IndexRowUpdater(
            terminal.folder(out),
            saved.folder().path(),
            IndexListing.Kind.RUN,
            "shrunk run of " + failing.cluster().tested().name())) {
      index.finish(Status.INVALID, List.of(saved.story().violation().describe()), List.of());
    }
    TerminalLayout text = StoryText.of(saved.story(), terminal.style()).blank();
    StoryText.summarize(saved.story(), text);
    text.command("report", run.resolve("report.html").toString());
    String replay = ReplayCommands.command("replay", run, saved.replay().options());
    text.command("replay", replay);
    terminal.print(
        failing.cluster().deployment().has(Guarantee.REPEATABLE)
            ? text.command("keep", ReplayCommands.command("keep", run, List.of()))
            : text.command(
                "test a fix", replay + " --seeds " + ReplayCommands.defaultSeeds(failing)));
  }
}
