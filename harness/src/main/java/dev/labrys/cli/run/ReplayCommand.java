package dev.labrys.cli.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import dev.labrys.sim.Trace;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `labrys replay`: repeats a stored run.
@Command(
    name = "replay",
    header = "Repeat a saved run.",
    description =
        "Starts a new run with the same system, workload, faults and seed. A simulated run"
            + " produces an identical history; on a real cluster, timing varies. The original"
            + " folder is not modified.",
    footer = {
      "  labrys replay runs/20261121T101500-mixed",
      "",
      "  # Show what n2 did with votes",
      "  labrys replay runs/20261121T101500-hunt --trace | grep 'n2 .*vote'"
    })
public final class ReplayCommand implements Callable<Integer> {
  private static final ObjectMapper JSON = new ObjectMapper();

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
          "Print every message, timer, write, state change and fault, one per line. The verdict"
              + " goes to standard error. Simulation only.")
  private boolean trace;

  @Option(names = "--json", description = "Like --trace, with one JSON object per line.")
  private boolean json;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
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
    boolean isTraced = trace || json;
    if (isTraced && experiment.cluster().deployment() != Deployment.SIMULATION) {
      throw CommandFailure.usage("--trace and --json require a simulated run");
    }
    RunFolder folder = RunFolder.create(terminal.folder(out), experiment.name(), Instant.now());
    Run run = Run.of(experiment, folder, Registry.ofUser()).endingAtViolation(file.failFast());
    if (isTraced) {
      run.tracing(this::print);
    }
    try (Closeable _ = terminal.stopOnInterrupt(run::stop)) {
      RunReport report = new RunScreen(terminal, experiment, isTraced).watch(run);
      Consumer<String> verdict = isTraced ? terminal::warn : terminal::print;
      verdict.accept(RunText.of(report, terminal.displayPath(folder.path())));
      return ExitCode.of(report.conclusion().status()).code();
    } catch (UnsupportedOperationException e) {
      throw CommandFailure.unavailable(Diagnosis.messageOf(e));
    }
  }

  private void print(Trace.Line line) {
    if (!json) {
      terminal.print(line + "\n");
      return;
    }
    ObjectNode object =
        JSON.createObjectNode()
            .put("nanos", line.nanos())
            .put("node", line.node())
            .put("type", line.type());
    line.fields().forEach((name, value) -> object.set(name, JSON.valueToTree(value)));
    terminal.print(object + "\n");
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
