package dev.labrys.cli.run;

import dev.labrys.checker.Status;
import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.Diagnosis;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Control;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.process.Registry;
import dev.labrys.experiment.DeterminismCheck;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.SystemCheck;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.experiment.store.RunStore;
import dev.labrys.report.RunReport;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys systems`: lists the systems that can be tested.
@Command(
    name = "systems",
    header = "List the supported systems, or add your own.",
    description =
        "Lists the values accepted by --system, and any prerequisites that are missing"
            + " on this machine. To add a system, see docs/tutorials/server.md.",
    footer = {
      "  # Create a system file and an example node",
      "  labrys systems new mystore",
      "",
      "  # Check that it reports operation outcomes correctly",
      "  labrys systems check mystore/mystore.yaml",
      "",
      "  # Verify that Labrys detects a deliberately broken etcd configuration",
      "  labrys systems verify etcd"
    })
public final class SystemsCommand implements Callable<Integer> {
  private static final int NODES = 3;

  private final Terminal terminal;

  public SystemsCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    for (SystemUnderTest system : SystemUnderTest.all()) {
      terminal.print("%-17s %s%n".formatted(system.name(), system.description()));
      missing(system).forEach(line -> terminal.print("%-17s ! %s%n".formatted("", line)));
    }
    return ExitCode.SUCCESS.code();
  }

  private static List<String> missing(SystemUnderTest system) {
    try {
      if (system.defaultDeployment() == Deployment.SIMULATION) {
        Optional<SimulatedSystem> _ = system.simulated(SystemSettings.of(Deployment.SIMULATION));
      } else if (system.program(SystemSettings.of(Deployment.PROCESSES))
          instanceof Closeable program) {
        program.close();
      }
      return List.of();
    } catch (SystemMissingException e) {
      return List.of(Diagnosis.messageOf(e));
    } catch (InvalidInputException | IOException e) {
      // The system needs a setting, such as a path. Its description already says so.
      return List.of();
    }
  }

  /// Returns the plan for three nodes on this machine.
  private static Experiment.ClusterPlan plan(
      String system, Deployment deployment, List<String> settings) {
    return new Experiment.ClusterPlan(system, deployment, NODES, settings).withCompatibleLinks();
  }

  /// `labrys systems check`: checks that a system reports operation outcomes correctly.
  @Command(
      name = "check",
      header = "Check that a system starts and reports operation outcomes correctly.",
      description =
          "Starts three nodes, then isolates, pauses and kills them while clients write."
              + " Afterwards, reads the data back to confirm that each response matched what"
              + " happened. Run this before testing a new system: reporting a failure for a write"
              + " that took effect makes a correct implementation look broken. For a simulated"
              + " system, checks that it is deterministic instead. Exits with 1 if a problem is"
              + " found.")
  public static final class Check implements Callable<Integer> {
    private final Terminal terminal;
    private boolean allPassed = true;

    @Parameters(paramLabel = "SYSTEM", description = "System name or system file.")
    private String system = "";

    @Option(
        names = "--set",
        paramLabel = "KEY=VALUE",
        description = "Set an option of the system under test. May be repeated.")
    private List<String> settings = List.of();

    @Option(
        names = {"-o", "--out"},
        paramLabel = "DIR",
        description =
            "Directory in which to save the node logs if a problem is found. Default: runs.")
    private String out = "runs";

    @Option(
        names = "--simulated",
        description =
            "Check that it is deterministic in simulation, although it also runs on processes.")
    private boolean isSimulated;

    public Check(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
      String name = terminal.system(system);
      Deployment deployment =
          isSimulated ? Deployment.SIMULATION : SystemUnderTest.named(name).defaultDeployment();
      Experiment.ClusterPlan plan = plan(name, deployment, settings);
      plan.check();
      if (deployment == Deployment.SIMULATION) {
        DeterminismCheck.perform(plan, this::showStep, this::show);
        return (allPassed ? ExitCode.SUCCESS : ExitCode.VIOLATION).code();
      }
      RunFolder folder = RunFolder.create(terminal.folder(out), "check", Instant.now());
      CountDownLatch done = new CountDownLatch(1);
      terminal.onInterrupt(Thread.currentThread()::interrupt, done);
      try {
        SystemCheck.perform(plan, folder, Registry.ofUser(), this::showStep, this::show);
      } catch (UnsupportedOperationException e) {
        RunStore.delete(folder);
        throw CommandFailure.unavailable(Diagnosis.messageOf(e));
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
      terminal.print("the node logs are in %s%n".formatted(terminal.displayPath(folder.nodes())));
      return ExitCode.VIOLATION.code();
    }

    private void showStep(String step) {
      terminal.warn("labrys: %s%n".formatted(step));
    }

    private void show(SystemCheck.Result result) {
      allPassed &= result.passed();
      terminal.print("%-5s %s%n".formatted(result.passed() ? "ok" : "FAIL", result.text()));
    }
  }

  /// `labrys systems verify`: runs the configurations of a system whose verdicts are known.
  @Command(
      name = "verify",
      header = "Verify that tests of a system produce the expected verdicts.",
      description =
          "Runs each configuration listed under 'verify' in the system file. These"
              + " usually include a deliberately broken one, to confirm that violations are"
              + " detected. Exits with 1 if any verdict differs from the expected one.")
  public static final class Verify implements Callable<Integer> {

    private final Terminal terminal;
    private volatile boolean isInterrupted;

    @Parameters(arity = "1..*", paramLabel = "SYSTEM", description = "System name or system file.")
    private List<String> systems = List.of();

    @Option(
        names = {"-s", "--seed"},
        paramLabel = "SEED",
        description = "Seed for all random choices. Default: 1.")
    private long seed = 1;

    @Option(
        names = {"-o", "--out"},
        paramLabel = "DIR",
        description = "Directory in which to save runs. Default: runs.")
    private String out = "runs";

    public Verify(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
      boolean allPassed = true;
      for (String argument : systems) {
        String name = terminal.system(argument);
        SystemUnderTest system = SystemUnderTest.named(name);
        if (system.controls().isEmpty()) {
          throw CommandFailure.usage(name + " has no entries under 'verify'");
        }
        for (Control control : system.controls()) {
          RunReport report = run(name, system, control);
          if (isInterrupted) {
            return ExitCode.INCONCLUSIVE.code();
          }
          Status status = report.conclusion().status();
          boolean isExpected = status == (control.isValid() ? Status.VALID : Status.INVALID);
          allPassed &= isExpected;
          terminal.print(
              "%-5s %s: %s%n"
                  .formatted(
                      isExpected ? "ok" : "FAIL",
                      String.join(" ", name, String.join(" ", control.settings())).strip(),
                      report.conclusion().reasons().getFirst()));
        }
      }
      return (allPassed ? ExitCode.SUCCESS : ExitCode.VIOLATION).code();
    }

    private Experiment experiment(String name, SystemUnderTest system, Control control) {
      String faults =
          control.faults().isEmpty() ? "auto:" + system.defaultFaults() : control.faults();
      String workload = control.workload().isEmpty() ? "register" : control.workload();
      Experiment.ClusterPlan cluster = plan(name, system.defaultDeployment(), control.settings());
      return Experiment.builder(cluster)
          .name("verify")
          .seed(seed)
          .workload(workload)
          .lightLoad()
          .faults(faults)
          .build();
    }

    private RunReport run(String name, SystemUnderTest system, Control control) throws IOException {
      try {
        Experiment experiment = experiment(name, system, control);
        // Validate before starting the cluster.
        Run.check(experiment);
        RunFolder folder = RunFolder.create(terminal.folder(out), experiment.name(), Instant.now());
        Run run =
            Run.of(experiment, folder, Registry.ofUser()).endingAtViolation(!control.isValid());
        Runnable stop =
            () -> {
              isInterrupted = true;
              run.stop();
            };
        try (Closeable _ = terminal.stopOnInterrupt(stop)) {
          return run.perform();
        }
      } catch (UnsupportedOperationException e) {
        throw CommandFailure.unavailable(Diagnosis.messageOf(e));
      }
    }
  }
}
