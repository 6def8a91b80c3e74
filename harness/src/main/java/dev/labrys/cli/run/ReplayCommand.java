package dev.labrys.cli.run;

import dev.labrys.cli.output.RunText;
import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.Diagnosis;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.process.Registry;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.ExperimentFile;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.report.RunReport;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `labrys replay`: repeats a stored run.
@Command(
    name = "replay",
    header = "Repeat a saved run.",
    descriptionHeading = "%n",
    description =
        "Starts a new run with the same system, workload, faults and seed. A simulated run"
            + " produces an identical history; on a real cluster, timing varies. The original"
            + " folder is not modified.",
    optionListHeading = "%nOptions:%n",
    footerHeading = "%nExample:%n",
    footer = "  labrys replay runs/20261121T101500-mixed")
public final class ReplayCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Mixin private StoredRunOptions original = new StoredRunOptions();

  @Option(
      names = "--exact-faults",
      description =
          "Inject the recorded faults at the same times and on the same nodes, instead of"
              + " resolving targets such as 'leader' again.")
  private boolean exactFaults;

  @Option(
      names = "--trace",
      description =
          "Write every message, timer and state change to trace.txt in the new run's folder."
              + " Simulation only.")
  private boolean trace;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      defaultValue = "runs",
      description = "Directory in which to save the new run. Default: runs.")
  private String out = "runs";

  public ReplayCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    RunFolder source = original.folder(terminal);
    ExperimentFile file = ExperimentFile.read(source.experiment());
    Experiment stored = file.experiment(source.experiment());
    Experiment experiment =
        original.authorize(exactFaults ? withRecordedFaults(stored, source) : stored, terminal);
    if (trace && experiment.cluster().deployment() != Deployment.SIMULATION) {
      throw CommandFailure.usage("--trace requires a simulated run");
    }
    RunFolder folder = RunFolder.create(terminal.folder(out), experiment.name(), Instant.now());
    Run run =
        Run.of(experiment, folder, Registry.ofUser())
            .endingAtViolation(file.failFast())
            .tracing(trace);
    CountDownLatch finished = new CountDownLatch(1);
    terminal.onInterrupt(run::stop, finished);
    try {
      RunReport report = new RunScreen(terminal, experiment, false).watch(run);
      terminal.print(RunText.of(report, terminal.displayPath(folder.path())));
      return ExitCode.of(report.conclusion().status()).code();
    } catch (UnsupportedOperationException e) {
      throw CommandFailure.unavailable(Diagnosis.messageOf(e));
    } finally {
      finished.countDown();
    }
  }

  private static Experiment withRecordedFaults(Experiment stored, RunFolder source)
      throws IOException {
    return stored.toBuilder()
        .nemesis(
            new Experiment.NemesisPlan(
                Faults.of(source.injectedFaults()), stored.nemesis().recovery()))
        .build();
  }
}
