package dev.labrys.cli.run;

import dev.labrys.cli.terminal.Choice;
import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.CountArgument;
import dev.labrys.cli.terminal.Diagnosis;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.container.ContainersUnavailable;
import dev.labrys.cluster.process.Registry;
import dev.labrys.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.experiment.spec.JsonFiles;
import dev.labrys.experiment.store.Replay;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.experiment.store.RunStore;
import dev.labrys.repro.StallOutcome;
import dev.labrys.repro.StallPage;
import dev.labrys.repro.StallPlan;
import dev.labrys.repro.StallReport;
import dev.labrys.repro.StallScriptException;
import dev.labrys.repro.StallSeries;
import dev.labrys.repro.StallText;
import dev.labrys.repro.StalledCommand;
import dev.labrys.repro.SystemStall;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys repro sleep-stall`: shows how one late timer can stall a correct Raft implementation.
@Command(
    name = "sleep-stall",
    header = "Show how one late timer can stall a correct Raft implementation.",
    description = {
      "Starts three-node clusters configured like a solution to the MIT labs"
          + " (no-op=false, pre-vote=false, check-quorum=false), sends the leader a command,"
          + " and stalls the leader for 1.4 s by suspending its timers or freezing its"
          + " process. Afterwards all nodes are healthy, but the new leader never commits"
          + " the command. The output explains why, step by step.",
      "",
      "The stall is then repeated with each possible fix: a no-op entry, a longer"
          + " election timeout, PreVote with CheckQuorum, and a follow-up command.",
      "",
      "Takes less than two minutes and does not require root. The report and the node"
          + " logs are saved under runs/. Exits with 0 if the stall was reproduced in every"
          + " round, and with 4 otherwise. See docs/guide/sleep-stall.md."
    },
    footer = {
      "  # Reproduce the stall and try each fix",
      "  labrys repro sleep-stall",
      "",
      "  # Do the same in containers",
      "  labrys repro sleep-stall --deploy containers",
      "",
      "  # Test whether your own system is affected",
      "  labrys repro sleep-stall --system mystore.yaml"
    })
public final class SleepStallCommand implements Callable<Integer> {
  private static final long MAX_RUNS = 1_000;
  private static final int DEFAULT_RUNS = 20;

  private final Terminal terminal;

  @Parameters(arity = "0..1", paramLabel = "DIR", description = "Stall your MIT lab instead.")
  private @Nullable String lab;

  @Option(
      names = "--runs",
      paramLabel = "N",
      converter = CountArgument.class,
      description =
          "Number of times to reproduce the stall. Default: 20; with --system, once per" + " node.")
  private @Nullable Long runs;

  @Option(
      names = "--deploy",
      paramLabel = "KIND",
      converter = KindArgument.class,
      description = "How to run the nodes: processes or containers. Default: processes.")
  private Deployment deployment = Deployment.PROCESSES;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description = "Directory in which to save the results. Default: runs.")
  private String out = "runs";

  @Option(names = "--json", description = "Print JSON instead of text.")
  private boolean json;

  @ArgGroup(exclusive = false, heading = "%nTesting another system:%n")
  private @Nullable SystemStallOptions systemOptions;

  public SleepStallCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  private static final class KindArgument implements ITypeConverter<Deployment> {
    @Override
    public Deployment convert(String text) {
      return Choice.parse(new Deployment[] {Deployment.PROCESSES, Deployment.CONTAINERS}, text);
    }
  }

  @Override
  public Integer call() throws IOException {
    if (lab != null) {
      if (json || systemOptions != null) {
        throw CommandFailure.usage("DIR can't be combined with --json or --system");
      }
      return LabStall.run(terminal, terminal.path(lab).toAbsolutePath(), runs(DEFAULT_RUNS)).code();
    }
    Task task =
        systemOptions == null
            ? builtInTask(new StallPlan(runs(DEFAULT_RUNS)))
            : systemTask(systemOptions);
    try (Closeable _ = terminal.stopOnInterrupt(Thread.currentThread()::interrupt)) {
      return runTask(task).code();
    }
  }

  /// One mode of this command, which writes its results to `folder`.
  private interface Task {
    ExitCode run(RunFolder folder) throws IOException, InterruptedException;
  }

  private Task builtInTask(StallPlan plan) {
    return folder -> {
      StallReport report = execute(plan, folder);
      save(folder, report);
      return report.isReproduced() ? ExitCode.SUCCESS : ExitCode.INCONCLUSIVE;
    };
  }

  private Task systemTask(SystemStallOptions options) {
    ClusterPlan plan = options.plan(terminal, deployment);
    int rounds = runs(plan.nodes());
    Duration stall = options.stall(plan);
    String replayCommand = options.replayCommand(plan, rounds);
    return folder -> {
      print(
          "Freezing a node of %s for %s while a command is awaiting acknowledgments\n"
              .formatted(plan.tested().name(), Durations.format(stall.toNanos())));
      List<StalledCommand> commands =
          SystemStall.play(
              plan,
              folder,
              Registry.ofUser(),
              stall,
              rounds,
              result -> print("  %s  %s".formatted(result.node(), result.text())));
      ExitCode verdict = SystemStallOptions.verdict(commands);
      print("\n" + verdict.word().toUpperCase(Locale.ROOT));
      commands.stream()
          .map(result -> result.fate().reason().indent(2))
          .distinct()
          .forEach(this::print);
      save(folder, SystemStallOptions.json(commands, replayCommand), replayCommand);
      print(
          "  logs    %s%n  again   %s"
              .formatted(terminal.displayPath(folder.nodes()), replayCommand));
      return verdict;
    };
  }

  private int runs(int defaultRuns) {
    long chosen = runs == null ? defaultRuns : runs;
    if (chosen > MAX_RUNS) {
      throw CommandFailure.usage("--runs must be at most %,d".formatted(MAX_RUNS));
    }
    if (chosen < 1) {
      throw CommandFailure.usage("--runs must be at least 1, not " + chosen);
    }
    return Math.toIntExact(chosen);
  }

  /// Runs `task`. If it is interrupted, the partial results are deleted.
  private ExitCode runTask(Task task) throws IOException {
    RunFolder folder = RunFolder.create(terminal.path(out), "sleep-stall", Instant.now());
    try {
      return task.run(folder);
    } catch (StallScriptException e) {
      terminal.warn(
          "labrys: %s%n  the node logs are in %s%n"
              .formatted(Diagnosis.messageOf(e), terminal.displayPath(folder.nodes())));
      return ExitCode.INCONCLUSIVE;
    } catch (UnsupportedOperationException | ContainersUnavailable e) {
      RunStore.delete(folder);
      throw CommandFailure.unavailable(Diagnosis.messageOf(e));
    } catch (InterruptedException | InterruptedIOException e) {
      RunStore.delete(folder);
      return ExitCode.INCONCLUSIVE;
    }
  }

  private StallReport execute(StallPlan plan, RunFolder folder)
      throws IOException, InterruptedException {
    List<StallOutcome> completed = new ArrayList<>();
    StallSeries series =
        new StallSeries(deployment, folder.nodes(), Registry.ofUser(), completed::add);
    print(StallText.TITLE + "\n");
    print(StallText.story());
    print("Reproducing the stall on %s\n".formatted(deployment));
    List<StallOutcome> rounds;
    try {
      rounds = series.play(plan.batches());
    } catch (InterruptedException e) {
      print("interrupted after %d of %d rounds".formatted(completed.size(), plan.rounds()));
      print(StallText.rounds(completed));
      throw e;
    }
    StallReport.examples(rounds).forEach(outcome -> print(StallText.timeline(outcome)));
    print(StallText.rounds(rounds));
    print("The same stall with each fix, on %s\n".formatted(deployment));
    List<StallOutcome> cures = series.play(plan.cures());
    print(StallText.cures(cures));
    return new StallReport(rounds, cures);
  }

  private void save(RunFolder folder, StallReport report) throws IOException {
    save(folder, JsonFiles.line(SleepStallResults.of(report, replayCommand())), replayCommand());
    Files.writeString(folder.report(), StallPage.of(report, replayCommand()));
    print(
        "  report  %s%n  again   %s"
            .formatted(terminal.displayPath(folder.report()), replayCommand()));
  }

  private void save(RunFolder folder, String document, String replayCommand) throws IOException {
    Files.writeString(folder.results(), document);
    Files.writeString(folder.reproduce(), replayCommand + "\n");
    if (json) {
      terminal.print(document);
    }
  }

  /// Returns the command that repeats this test.
  private String replayCommand() {
    return "%s repro sleep-stall --deploy %s --runs %d"
        .formatted(Replay.launcher(), deployment, runs(DEFAULT_RUNS));
  }

  private void print(String part) {
    if (!json) {
      terminal.print(part + "\n");
      terminal.flush();
    }
  }
}
