package dev.labrys.cli.run;

import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.experiment.store.RunFolder;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The fault options of `labrys run`.
final class NemesisOptions {
  private static final long MAX_FILE_BYTES = 16 << 20;
  private static final String NONE = "none";

  @Option(
      names = {"-f", "--faults"},
      paramLabel = "KINDS",
      description =
          "Comma-separated faults to inject; see --list. 'none' disables faults, 'auto'"
              + " selects all that this machine supports, and 'auto:KINDS' skips the unsupported"
              + " ones among KINDS. Default: auto:partition,latency,kill,pause, plus"
              + " stall-timers for labrys-raft.")
  private @Nullable String faults;

  @Option(
      names = "--schedule",
      paramLabel = "FILE",
      description =
          "Inject the faults from this schedule or plan instead of random ones. See"
              + " docs/reference/faults.md.")
  private @Nullable String schedule;

  @Option(
      names = "--replay-faults",
      paramLabel = "RUN",
      description =
          "Inject the faults recorded in the run directory RUN, at the same times and on"
              + " the same nodes.")
  private @Nullable String replayed;

  @Option(
      names = "--recovery",
      paramLabel = "TIME",
      description =
          "Report a violation if the cluster does not recover within this time after the"
              + " last fault. Default: 5s or three times the system's maximum election timeout,"
              + " whichever is longer.")
  private @Nullable Duration recovery;

  /// @param cluster the cluster under test
  /// @throws IllegalArgumentException if a file is malformed; the message says where
  /// @throws IOException if a file cannot be read
  Experiment.NemesisPlan nemesis(Experiment.ClusterPlan cluster, Terminal terminal)
      throws IOException {
    return new Experiment.NemesisPlan(
        faults(cluster, terminal), recovery == null ? cluster.defaultRecovery() : recovery);
  }

  private static String defaultFaults(Experiment.ClusterPlan cluster) {
    return cluster.running().filter(file -> !file.allowFaults()).isPresent()
        ? NONE
        : "auto:" + cluster.tested().defaultFaults();
  }

  private Faults faults(Experiment.ClusterPlan cluster, Terminal terminal) throws IOException {
    if (schedule != null && replayed != null) {
      throw CommandFailure.usage("--schedule cannot be combined with --replay-faults");
    }
    if (schedule != null) {
      return Faults.parse(text(terminal.path(schedule), schedule), cluster.electionTimeout());
    }
    if (replayed != null) {
      return injectedIn(terminal.path(replayed), replayed);
    }
    String kinds = faults == null ? defaultFaults(cluster) : faults;
    if (kinds.isBlank()) {
      throw CommandFailure.usage("--faults is empty; expected a list of faults, 'auto' or 'none'");
    }
    return Faults.select(kinds, cluster.electionTimeout());
  }

  private static Faults injectedIn(Path run, String name) throws IOException {
    if (!RunFolder.isRunFolder(run)) {
      throw CommandFailure.usage(name + " is not a run directory");
    }
    Faults injected = Faults.of(new RunFolder(run).injectedFaults());
    if (injected instanceof Faults.None) {
      throw CommandFailure.usage(
          name + " contains no faults; use --faults none to run without faults");
    }
    return injected;
  }

  private static String text(Path file, String name) throws IOException {
    if (Files.isDirectory(file)) {
      throw CommandFailure.usage(name + " is a directory; expected a schedule file");
    }
    if (Files.exists(file) && (!Files.isRegularFile(file) || Files.size(file) > MAX_FILE_BYTES)) {
      throw CommandFailure.usage(name + " is not a file, or is too large for a schedule");
    }
    try {
      return Files.readString(file);
    } catch (CharacterCodingException e) {
      throw CommandFailure.usage(name + " is not UTF-8 text");
    }
  }
}
