package dev.labrys.harness.cli.run;

import dev.labrys.harness.cli.output.OutputOptions;
import dev.labrys.harness.cli.output.RunText;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Diagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.experiment.Drivers;
import dev.labrys.harness.experiment.Run;
import dev.labrys.harness.experiment.spec.ClusterPlan;
import dev.labrys.harness.experiment.spec.Experiment;
import dev.labrys.harness.experiment.spec.ExperimentBuilder;
import dev.labrys.harness.experiment.spec.HuntContext;
import dev.labrys.harness.experiment.spec.KnownFindings;
import dev.labrys.harness.experiment.store.RunFolder;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.history.record.Timed;
import dev.labrys.nemesis.liveness.AvailabilityPlan;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `labrys run`: tests a cluster.
@Command(
    name = "run",
    header = "Run one test with the workload and faults that you choose.",
    description = {
      "Starts a cluster, runs clients against it while injecting faults, lets it recover, and"
          + " checks what happened. The history, the node logs, results.json and an HTML report are"
          + " saved in a new run directory. To search for bugs, use 'labrys hunt', which chooses"
          + " the workloads and faults of many runs.",
      "",
      "All random choices are derived from the seed. A simulated run is fully"
          + " deterministic. On a real cluster, the same seed produces the same operations"
          + " and faults, but their timing varies.",
      "",
      "After Ctrl-C, the partial history is checked. If the command is killed, use"
          + " 'labrys check DIR' to get a verdict, and 'labrys clean' to remove the cluster."
    },
    footer = {
      "  # Test the built-in Raft implementation with the default settings",
      "  labrys run",
      "",
      "  # See which settings and faults etcd supports on this machine",
      "  labrys run etcd --list",
      "",
      "  # Choose the workload, the faults and the duration",
      "  labrys run --workload register --faults isolate,kill,pause --time 2m",
      "",
      "  # Run three nodes in containers",
      "  labrys run --deploy containers --nodes 3",
      "",
      "  # Simulate a run, which its seed repeats exactly",
      "  labrys run --deploy simulation --seed 7",
      "",
      "  # See what a violation looks like, by allowing stale reads",
      "  labrys run --set reads=local --fail-fast",
      "",
      "  # Inject the faults listed in a file",
      "  labrys run --faults plan.yaml",
      "",
      "  # Test a cluster that is already running",
      "  labrys run staging.yaml",
      "",
      "  # Inject the faults from an earlier run under a different workload",
      "  labrys run --faults runs/20261121T101500-mixed --workload register"
    })
public final class RunCommand implements Callable<Integer> {

  /// The minimum time for the random faults of a default run.
  private static final Duration FAULT_TIME = Duration.ofSeconds(20);

  private final Terminal terminal;
  private final Drivers drivers;

  @Parameters(
      arity = "0..1",
      paramLabel = "SYSTEM",
      description = ClusterArguments.SYSTEM + " Default: ${DEFAULT-VALUE}.")
  private String system = SystemUnderTest.DEFAULT;

  @ArgGroup(validate = false, heading = "%nCluster:%n")
  private ClusterArguments cluster = new ClusterArguments();

  @ArgGroup(validate = false, heading = "%nWorkload:%n")
  private LoadOptions load = new LoadOptions();

  @ArgGroup(validate = false, heading = "%nFaults:%n")
  private NemesisOptions nemesis = new NemesisOptions();

  @ArgGroup(validate = false, heading = "%nSeed and output:%n")
  private OutputOptions output = new OutputOptions();

  public RunCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() throws IOException {
    if (output.isList()) {
      terminal.say(RunList.text(plan(), drivers));
      return ExitCode.SUCCESS.code();
    }
    Path parent = terminal.folder(output.out());
    Experiment experiment = experiment();

    if (output.keepsData() && !experiment.cluster().hosts().isEmpty()) {
      throw CommandFailure.usage(
          "the data of nodes on other hosts is not collected: omit --keep-data");
    }
    RunFolder folder = RunFolder.create(parent, experiment.name(), Instant.now());
    Run run =
        Run.of(experiment, folder, drivers)
            .keepingData(output.keepsData())
            .endingAtViolation(output.endsAtViolation());

    // An interrupted run still prints a verdict for the partial history.
    try (Closeable _ = terminal.stopOnInterrupt(run::stop)) {
      RunReport report = new RunScreen(terminal, experiment, /* isQuiet= */ false).watch(run);

      terminal.print(
          RunText.of(report, experiment, terminal.displayPath(folder.path()), terminal.style()));
      return ExitCode.of(report.conclusion().status()).code();
    } catch (UnsupportedOperationException e) {
      throw unsupported(e);
    }
  }

  private static CommandFailure unsupported(UnsupportedOperationException reason) {
    return CommandFailure.unavailable(
        Diagnosis.messageOf(reason) + "\n  use --faults auto:KINDS to skip unsupported faults");
  }

  private ClusterPlan plan() throws IOException {
    return cluster.plan(terminal, system, SystemUnderTest::defaultDeployment);
  }

  private Experiment experiment() throws IOException {
    try {
      ClusterPlan plan = plan();
      ExperimentBuilder builder = Experiment.builder(plan).seed(output.seed());
      builder.huntContext(
          new HuntContext(List.of(), cluster.chosenNodes().isPresent(), KnownFindings.NONE));
      load.applyTo(builder);

      Experiment experiment =
          withTimeForPlan(builder.nemesis(nemesis.nemesis(plan, load.tuning(), terminal)).build());
      new CampaignScreen(terminal).showSources(plan, drivers);
      // Validate before starting the cluster.
      List<String> omitted = Run.check(experiment, drivers);
      omitted.forEach(message -> terminal.warn("labrys: %s%n".formatted(message)));
      return experiment;
    } catch (UnsupportedOperationException e) {
      throw unsupported(e);
    }
  }

  /// Extends the default time to fit the plan, and rejects a chosen one that does not.
  private Experiment withTimeForPlan(Experiment experiment) {
    if (!load.hasTime()
        && experiment.nemesis().demands().contains(Experiment.Demand.MINORITY_LOSS)) {
      return experiment.toBuilder().time(defaultTime(experiment)).build();
    }
    if (experiment.planNanos() <= experiment.quietNanos()) {
      return experiment;
    }
    Duration time = experiment.timeForPlan();

    String reason =
        "the plan takes %s, and the cluster then needs time to recover"
            .formatted(Timed.seconds(experiment.planNanos()));
    if (load.hasTime()) {
      throw CommandFailure.usage(
          "%s: increase --time to %ds, or omit it".formatted(reason, time.toSeconds()));
    }
    terminal.warn("labrys: %s: using --time %ds%n".formatted(reason, time.toSeconds()));
    return experiment.toBuilder().time(time).build();
  }

  /// Returns the time for the loss of a minority, random faults, and the recovery from them.
  private static Duration defaultTime(Experiment experiment) {
    AvailabilityPlan times =
        experiment.cluster().availabilityPlan(experiment.nemesis().recovery(), _ -> true);
    long lossNanos = times.startNanos() + times.windowNanos();
    return Duration.ofNanos(
        lossNanos + Math.max(lossNanos, FAULT_TIME.toNanos()) + times.windowNanos());
  }
}
