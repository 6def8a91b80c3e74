package dev.labrys.harness.cli.suite;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.container.ContainersUnavailable;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.DeploymentArgument;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ShardArgument;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Shard;
import dev.labrys.harness.suite.NightRunner;
import dev.labrys.harness.suite.Suite;
import dev.labrys.harness.suite.results.Nights;
import dev.labrys.harness.suite.results.Part;
import dev.labrys.harness.suite.results.Results;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Guarantee;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/// `labrys suite run`: runs a suite.
@Command(
    name = "run",
    header = "Run a suite.",
    description =
        "Runs each combination until it is valid or invalid, at most four times, or repeatedly"
            + " until the time budget is used up. Exits with 0 only if every combination ran and"
            + " had the expected result.",
    footer = {
      "  # Run for six hours",
      "  labrys suite run nightly.yaml --time 6h",
      "",
      "  # Run the second of eight shards",
      "  labrys suite run nightly.yaml --shard 2/8"
    })
public final class SuiteRunCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final Drivers drivers;

  @ParentCommand private SuiteCommand shared = new SuiteCommand();

  @Parameters(paramLabel = "FILE", description = "Suite file.")
  private String file = "";

  @Option(
      names = {"-t", "--time"},
      paramLabel = "TIME",
      description =
          "Total time for all runs, not the file's 'time' for each. Default: its 'budget'; if"
              + " unset, each combination runs until it is valid or invalid.")
  private @Nullable Duration budget;

  @Option(
      names = "--deploy",
      paramLabel = "KIND",
      converter = DeploymentArgument.class,
      description =
          "How to run the nodes: processes, containers or simulation. Default: 'deploy' from the"
              + " suite file.")
  private @Nullable Deployment deployment;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      converter = ShardArgument.class,
      description =
          "Run only shard I of N, to split a suite across N machines. See 'labrys merge'.")
  private @Nullable Shard shard;

  @Option(
      names = {"-s", "--seed"},
      paramLabel = "SEED",
      description =
          "Seed from which the seeds of all runs are derived. Default: a random seed, which is"
              + " printed.")
  private @Nullable Long seed;

  @Option(
      names = {"-p", "--parallel"},
      paramLabel = "N",
      description = "Number of concurrent runs. Default: ${DEFAULT-VALUE}.")
  private int parallel = 1;

  @Option(
      names = "--resume",
      description = "Resume the most recent suite run if it was interrupted.")
  private boolean resume;

  @Option(
      names = "--history",
      paramLabel = "DIR",
      description =
          "Directory with the merged results of earlier suite runs, for a shard. Default: the"
              + " value of --out.")
  private @Nullable String history;

  @Mixin private NotifyOptions notifications = new NotifyOptions();

  public SuiteRunCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() throws IOException {
    Suite suite = SuiteCommand.read(terminal, file, Optional.ofNullable(deployment));
    if (parallel < 1) {
      throw CommandFailure.usage("--parallel must be at least 1");
    }
    Path out = terminal.folder(shared.out());
    NightRunner.Options options =
        new NightRunner.Options(
            out,
            history == null ? out : terminal.path(history),
            Optional.ofNullable(shard),
            Optional.ofNullable(budget).or(suite::budget),
            parallel,
            resume);
    CampaignScreen screen = new CampaignScreen(terminal);
    screen.showExpired(suite.known());
    NightRunner run = prepare(suite, options, screen);
    Deadline deadline = Deadline.none();
    try (Closeable _ = terminal.stopOnInterrupt(deadline::interrupt);
        Closeable _ = run.publisher().list()) {
      Results results = run.perform(deadline);
      if (!results.isFinished()) {
        screen.log("interrupted; to continue, repeat the command with --resume");
      }
      try {
        Nights.prune(out, suite.name(), suite.maxBytes());
      } catch (IOException | UncheckedIOException e) {
        screen.log("old runs could not be deleted: " + e);
      }
      int code = screen.conclude(run.publisher().publish(results, run.earlier(), Map.of()));
      notifications.send(terminal, results, run.earlier(), run.folder());
      return code;
    }
  }

  private NightRunner prepare(Suite suite, NightRunner.Options options, CampaignScreen screen)
      throws IOException {
    Seed root = seed == null ? Seed.random() : new Seed(seed);
    NightRunner run;
    try {
      run = new NightRunner(suite, options, root, drivers, screen);
    } catch (ContainersUnavailable e) {
      throw CommandFailure.unavailable(
          "%s%nTo run the nodes as processes instead: %s suite run %s --deploy processes"
              .formatted(ErrorDiagnosis.messageOf(e), ReplayCommands.launcher(), file));
    } catch (SystemMissingException | UnsupportedOperationException e) {
      throw CommandFailure.unavailable(ErrorDiagnosis.messageOf(e));
    }
    List<Part> parts = run.results().parts();
    long real =
        parts.stream()
            .filter(part -> !part.scope().deployment().has(Guarantee.VIRTUAL_TIME))
            .count();
    Duration min = suite.time().multipliedBy(real).dividedBy(parallel);
    screen.log(
        "%s, seed %d%s"
            .formatted(
                CheckResult.count(parts.size(), "combination"),
                root.number(),
                real == 0
                    ? ""
                    : ", estimated time at least %d min".formatted(min.toMinutes() + 1)));
    if (options.budget().filter(all -> all.compareTo(min) < 0).isPresent()) {
      screen.log(
          "the budget is too short for all combinations; any that do not run will fail the"
              + " suite");
    }
    return run;
  }
}
