package dev.labrys.harness.cli.run;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Driver;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.ExistingClusterDriver;
import dev.labrys.harness.engine.RealDriver;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.SimulationDriver;
import dev.labrys.harness.engine.preflight.DeterminismCheck;
import dev.labrys.harness.engine.preflight.SystemCheck;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.ClusterSelection;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentBuilder;
import dev.labrys.harness.engine.spec.SupportedWorkloads;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.Tally;
import dev.labrys.harness.search.hunt.Hunt;
import dev.labrys.harness.suite.MatrixCell;
import dev.labrys.harness.systemfile.ControlExperiment;
import dev.labrys.nemesis.plan.Plan;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys systems check`: checks that tests of a system can be trusted.
@Command(
    name = "check",
    header = "Check that a system is connected to Labrys correctly.",
    description = {
      "Run this before the first hunt: a mistake in an adapter or gateway can make a correct"
              + " implementation look broken. Exits with 1 if it finds a problem.",
          "",
      "A simulated system must be deterministic: each seed must give the same run twice. Real"
              + " nodes are isolated, paused and killed while clients write, and each response must"
              + " match the data that is read back. Then their files are deleted, and the data must"
              + " be gone. A server's own operations get a short run without faults.",
          "",
      "For a cluster file, sends a request to each node and lists the faults that can be injected."
          + " No data is modified, but pods on Kubernetes get a helper container. Exits with 69 if"
          + " a request fails."
    },
    footer = {
      "  # Check your own system",
      "  labrys systems check mystore/mystore.yaml",
      "",
      "  # See what its placeholders expand to",
      "  labrys systems check mystore/mystore.yaml --dry-run",
      "",
      "  # Check the access to a running cluster",
      "  labrys systems check staging.yaml"
    })
public final class CheckSystemCommand implements Callable<Integer> {
  private static final int NODES = 3;
  private static final long VERIFY_SEED = 1;
  private static final Duration WORKLOAD_TIME = Duration.ofSeconds(3);

  private final Terminal terminal;
  private final Drivers drivers;
  private boolean allPassed = true;

  @Parameters(paramLabel = "SYSTEM", description = ClusterArguments.SYSTEM)
  private String system = "";

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Change a setting of the system. May be repeated.")
  private List<String> settings = List.of();

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description = "Directory in which to save logs and runs. Default: ${DEFAULT-VALUE}.")
  private String out = "runs";

  @Option(
      names = "--simulated",
      description = "Check it in simulation, although it can also run as processes.")
  private boolean isSimulated;

  @Option(
      names = "--verify",
      description =
          "Instead, perform the runs under 'verify' in the system file and compare their verdicts."
              + " A deliberately broken configuration among them shows that tests can fail.")
  private boolean verifies;

  @Option(
      names = "--dry-run",
      description =
          "Instead, print the addresses, commands and files of each node. It builds the system, but"
              + " starts nothing.")
  private boolean isDryRun;

  public CheckSystemCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() throws IOException {
    if (terminal.isClusterFile(system) && (verifies || isSimulated || isDryRun)) {
      throw CommandFailure.usage(
          system + " describes a running cluster: omit --verify, --simulated and --dry-run");
    }
    ClusterPlan plan =
        ClusterSelection.parse(Map.of("system", system), Map.of("set", settings), terminal.path(""))
            .plan(
                tested -> isSimulated ? Deployment.SIMULATION : tested.defaultDeployment(), NODES);
    if (isDryRun) {
      terminal.print(SystemFilePreview.describe(plan, drivers.program(plan)));
      return ExitCode.SUCCESS.code();
    }
    if (verifies) {
      if (plan.tested().controls().isEmpty()) {
        throw CommandFailure.usage(plan.system() + " has no entries under 'verify'");
      }
      return verify(plan, plan.tested().controls());
    }
    Driver driver = drivers.of(plan);
    driver.check();
    return switch (driver) {
      case ExistingClusterDriver _ ->
          new ExistingClusterInspector(terminal, drivers).perform(plan).code();
      case RealDriver real -> {
        int code = checkOutcomes(plan, real);
        if (code == ExitCode.SUCCESS.code()) {
          code = verify(plan, ownWorkloads(plan));
        }
        if (code == ExitCode.SUCCESS.code()) {
          showStep(
              "this has checked only the setup; test the system with 'labrys run %s'"
                  .formatted(system));
        }
        yield code;
      }
      case SimulationDriver simulation -> checkDeterminism(simulation);
    };
  }

  private int checkDeterminism(SimulationDriver driver) throws IOException {
    Optional<Experiment> failed = DeterminismCheck.perform(driver, this::showStep, this::show);
    if (failed.isPresent()) {
      RunFolder saved =
          new RunExecutor(terminal.folder(out), drivers, failed.get().cluster())
              .folder(failed.get());
      terminal.print(
          "to see every event: %s --trace%n"
              .formatted(new ReplayCommands(failed.get(), saved).command()));
    }
    return (allPassed ? ExitCode.SUCCESS : ExitCode.VIOLATION).code();
  }

  private int checkOutcomes(ClusterPlan plan, RealDriver driver) throws IOException {
    RunFolder folder = RunFolder.create(terminal.folder(out), "check", Instant.now());
    CountDownLatch done = new CountDownLatch(1);
    terminal.onInterrupt(Thread.currentThread()::interrupt, done);
    try {
      SystemCheck.perform(plan, folder, driver, this::showStep, this::show);
    } catch (UnsupportedOperationException e) {
      RunStore.delete(folder);
      throw CommandFailure.unavailable(ErrorDiagnosis.messageOf(e));
    } catch (InterruptedIOException e) {
      RunStore.delete(folder);
      return ExitCode.INCONCLUSIVE.code();
    } finally {
      done.countDown();
    }
    if (allPassed) {
      RunStore.delete(folder);
      return ExitCode.SUCCESS.code();
    }
    terminal.say("the node logs are in %s%n".formatted(terminal.displayPath(folder.nodes())));
    return ExitCode.VIOLATION.code();
  }

  private void showStep(String step) {
    terminal.warn("labrys: %s%n".formatted(step));
  }

  private void show(SystemCheck.Observation result) {
    allPassed &= result.passed();
    String grade =
        switch (result.grade()) {
          case PASSED -> "ok";
          case WARNING -> "WARN";
          case FAILED -> "FAIL";
        };
    terminal.say("%-5s %s%n".formatted(grade, result.text()));
  }

  /// Returns a run of each workload that has its own requests in the line protocol.
  private static List<ControlExperiment> ownWorkloads(ClusterPlan plan) {
    return plan.hasJavaClient()
        ? List.of()
        : SupportedWorkloads.of(plan).own().stream().map(ControlExperiment::valid).toList();
  }

  private int verify(ClusterPlan plan, List<ControlExperiment> controls) throws IOException {
    String name = plan.system();
    Deadline deadline = Deadline.none();
    try (Closeable _ = terminal.stopOnInterrupt(deadline::interrupt)) {
      for (ControlExperiment control : controls) {
        Tally tally = run(plan.overriding(control.settings()), control, deadline);
        if (deadline.isInterrupted()) {
          return ExitCode.INCONCLUSIVE.code();
        }
        CampaignOutcome verdict = CampaignOutcome.of(CampaignGoal.of(control), tally);
        String outcome =
            verdict.reasons().isEmpty()
                ? tally.found().stream()
                    .map(found -> found.violation().describe())
                    .findFirst()
                    .orElse("valid")
                : String.join("; ", verdict.reasons());
        if (!verdict.passes()) {
          outcome += advice(tally);
        }
        show(
            new SystemCheck.Observation(
                verdict.passes(),
                (verifies
                        ? (name + " " + control.settings()).strip()
                        : "workload " + control.workload())
                    + ": "
                    + outcome));
      }
    } catch (UnsupportedOperationException e) {
      throw CommandFailure.unavailable(ErrorDiagnosis.messageOf(e));
    }
    return (allPassed ? ExitCode.SUCCESS : ExitCode.VIOLATION).code();
  }

  /// Returns clauses that say where a finding is saved, and what else may explain it.
  private String advice(Tally tally) throws IOException {
    StringBuilder advice = new StringBuilder();
    for (Finding finding : tally.found()) {
      for (String directory : finding.directories()) {
        advice
            .append("; see ")
            .append(terminal.displayPath(terminal.folder(out).resolve(directory)));
      }
      Violation.Kind kind = finding.violation().kind();
      if (kind == Violation.Kind.STALE_READ || kind == Violation.Kind.INCONSISTENT_HISTORY) {
        advice.append("; if the system promises less than linearizability, declare its 'level'");
      }
    }
    return advice.toString();
  }

  private Tally run(ClusterPlan cluster, ControlExperiment control, Deadline deadline)
      throws IOException {
    ExperimentBuilder builder =
        MatrixCell.Mix.of(control, cluster).on(cluster).name("verify").seed(VERIFY_SEED);
    Experiment experiment =
        (verifies
                ? builder
                : builder.plan(Plan.NONE).time(WORKLOAD_TIME.plus(cluster.electionTimeout())))
            .build();
    Run.check(experiment, drivers).forEach(this::showStep);
    return new Hunt(
            new RunExecutor(terminal.folder(out), drivers, cluster),
            ProgressMonitor.NONE,
            false,
            Hunt.Shrinking.NONE)
        .perform(Stream.of(PlannedRun.of(1, experiment.name(), experiment)), deadline);
  }
}
