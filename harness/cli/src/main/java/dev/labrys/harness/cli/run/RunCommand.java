package dev.labrys.harness.cli.run;

import dev.labrys.harness.api.RunRequest;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.output.OutputOptions;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.spec.ClusterSelection;
import dev.labrys.harness.explain.RunText;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.systemfile.SystemUnderTest;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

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

  private final Terminal terminal;
  private final Drivers drivers;

  @Parameters(
      arity = "0..1",
      paramLabel = "SYSTEM",
      description = ClusterArguments.SYSTEM + " Default: ${DEFAULT-VALUE}.")
  private String system = SystemUnderTest.DEFAULT;

  @ArgGroup(validate = false, order = 1, heading = "%nCluster:%n")
  private ClusterArguments cluster = new ClusterArguments();

  private final SettingOptions settings = new SettingOptions();

  @Option(
      names = {"-f", "--faults"},
      paramLabel = "FAULTS",
      description = {
        "Kinds of faults to inject at random times, as in 'kill,isolate:target=leader'; see"
            + " --list. 'auto' selects the possible ones that Raft must tolerate, 'auto:KINDS'"
            + " skips those that are impossible here, and 'none' injects nothing.",
        "A path, which must contain . or /, selects a schedule, a plan, or the directory of a"
            + " saved run whose faults to repeat. See docs/reference/faults.md.",
        "Default: auto:"
            + SystemUnderTest.DEFAULT_FAULTS
            + ", unless the system has its own, after the loss of a minority."
      })
  private @Nullable String faults;

  @ArgGroup(validate = false, order = 3, heading = "%nSeed and output:%n")
  private OutputOptions output = new OutputOptions();

  public RunCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Spec
  void addSettings(CommandSpec spec) {
    settings.addAllTo(spec, "%nWorkload and bound:%n");
  }

  @Override
  public Integer call() throws IOException {
    ClusterSelection selection = cluster.selection(system, terminal.path(""));
    if (output.isList()) {
      terminal.say(SystemListing.text(selection.plan(SystemUnderTest::defaultDeployment), drivers));
      return ExitCode.SUCCESS.code();
    }
    if (output.keepsData() && !selection.hosts().isEmpty()) {
      throw CommandFailure.usage(
          "the data of nodes on other hosts is not collected: omit --keep-data");
    }
    RunRequest request =
        new RunRequest(
            selection,
            settings.values(),
            Optional.ofNullable(faults),
            output.seed(),
            terminal.folder(output.out()));
    try {
      return perform(
          request
              .prepare(drivers, new CampaignScreen(terminal))
              .keepingData(output.keepsData())
              .endingAtViolation(output.endsAtViolation()));
    } catch (UnsupportedOperationException e) {
      throw CommandFailure.unavailable(
          ErrorDiagnosis.messageOf(e) + "\n  use --faults auto:KINDS to skip unsupported faults");
    }
  }

  private int perform(Run run) throws IOException {
    // An interrupted run still prints a verdict for the partial history.
    try (Closeable _ = terminal.stopOnInterrupt(run::stop)) {
      RunReport report = new RunScreen(terminal, run, /* isQuiet= */ false).watch().report();
      terminal.print(
          RunText.of(
              report,
              run.experiment(),
              terminal.displayPath(run.folder().path()),
              terminal.style()));
      return ExitCode.of(report.conclusion().status()).code();
    }
  }
}
