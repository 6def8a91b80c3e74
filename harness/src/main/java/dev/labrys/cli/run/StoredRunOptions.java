package dev.labrys.cli.run;

import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.Diagnosis;
import dev.labrys.cli.terminal.Printable;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.running.ClusterFile;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.experiment.store.UntrustedOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options of the commands that repeat a stored run.
///
/// A run folder is untrusted input. Anything in it that could select code to execute requires
/// `--trust`, and its copy of a cluster file is never used to access a cluster.
final class StoredRunOptions {
  @Parameters(paramLabel = "RUN", description = "Folder of a saved run.")
  private String run = "";

  @Option(
      names = "--trust",
      description =
          "Trust the system file, image, Toxiproxy server and settings in the saved run, which"
              + " can execute code. Without this option, the command lists them and exits.")
  private boolean trust;

  @Option(
      names = "--cluster",
      paramLabel = "FILE",
      description = "Cluster file. Required if the run tested an existing cluster.")
  private @Nullable String clusterFile;

  /// Returns the folder of the run, which must have finished.
  RunFolder folder(Terminal terminal) throws IOException {
    if (!RunFolder.isRunFolder(terminal.path(run))) {
      throw CommandFailure.usage(run + " is not a run folder");
    }
    return new RunFolder(terminal.path(run)).requireFinished();
  }

  /// Returns the experiment to repeat, after the same checks as in `labrys run`.
  Experiment authorize(Experiment stored, Terminal terminal) throws IOException {
    ClusterPlan cluster = cluster(stored.cluster(), terminal);
    requireTrust(UntrustedOptions.of(cluster));
    Experiment experiment = stored.toBuilder().cluster(cluster).build();
    try {
      Run.check(experiment);
    } catch (InvalidInputException | UnsupportedOperationException e) {
      throw CommandFailure.unavailable(
          "the run cannot be repeated on this machine: " + Printable.line(Diagnosis.messageOf(e)));
    }
    return experiment;
  }

  private ClusterPlan cluster(ClusterPlan stored, Terminal terminal) throws IOException {
    if (stored.running().isPresent() != (clusterFile != null)) {
      throw CommandFailure.usage(
          clusterFile == null
              ? run + " tested an existing cluster: specify its file with --cluster FILE"
              : "--cluster: " + run + " did not test an existing cluster");
    }
    if (clusterFile == null) {

      return stored;
    }
    List<String> settings = new ArrayList<>(stored.settings());
    stored.running().orElseThrow().settings().forEach(settings::remove);
    ClusterFile file = ClusterCommand.read(terminal, clusterFile).running().orElseThrow();

    return ClusterPlan.of(file, settings);
  }

  private void requireTrust(List<String> untrusted) {
    if (!trust && !untrusted.isEmpty()) {
      StringBuilder message = new StringBuilder(run + " has options that can execute code:\n");
      untrusted.forEach(option -> message.append("  ").append(Printable.line(option)).append('\n'));
      throw CommandFailure.usage(message + "If you trust them, add --trust.");
    }
  }
}
