package dev.labrys.harness.cli.run;

import dev.labrys.cluster.config.Tuning;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.experiment.spec.ClusterPlan;
import dev.labrys.harness.experiment.spec.Experiment;
import dev.labrys.harness.experiment.spec.PlanFile;
import dev.labrys.harness.experiment.store.RunFolder;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.nemesis.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The fault options of `labrys run`.
final class NemesisOptions {

  private static final String NONE = "none";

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

  @Option(
      names = "--recovery",
      paramLabel = "TIME",
      description =
          "The bound within which a healthy majority must make progress; see"
              + " docs/reference/liveness.md. Default: that of the system file, or else the"
              + " longest of "
              + ClusterPlan.MIN_RECOVERY_SECONDS
              + "s, "
              + ClusterPlan.RECOVERY_ELECTIONS
              + " election timeouts and 2.5 client timeouts.")
  private @Nullable Duration recovery;

  /// @param cluster the cluster under test
  /// @throws IllegalArgumentException if a file is malformed; the message says where
  /// @throws IOException if a file cannot be read
  Experiment.NemesisPlan nemesis(ClusterPlan cluster, Tuning load, Terminal terminal)
      throws IOException {
    Plan plan = plan(cluster, terminal);
    Optional<FaultKind> rollout = cluster.targetRelease().map(FaultKind::changingTo);
    if (faults != null
        && rollout.isPresent()
        && plan.faults().stream().noneMatch(fault -> fault.kind() == rollout.get())) {
      throw CommandFailure.usage(
          "no node would change its version: add %s:target=all to the faults"
              .formatted(rollout.get()));
    }
    return new Experiment.NemesisPlan(
        plan,
        recovery == null ? cluster.recovery(load) : recovery,
        faults == null && !plan.equals(Plan.NONE)
            ? List.of(Experiment.Demand.EVERY_FAULT, Experiment.Demand.MINORITY_LOSS)
            : List.of(Experiment.Demand.EVERY_FAULT));
  }

  private static String defaultFaults(ClusterPlan cluster) {
    return cluster.running().filter(file -> !file.allows(ClusterFile.Consent.FAULTS)).isPresent()
        ? NONE
        : "auto:" + cluster.defaultFaults();
  }

  private Plan plan(ClusterPlan cluster, Terminal terminal) throws IOException {
    if (faults != null && Plan.isPath(faults)) {
      Path path = terminal.path(faults);
      Plan plan =
          Files.isDirectory(path)
              ? injectedIn(path, faults)
              : PlanFile.read(terminal.path(""), faults, cluster.electionTimeout());
      if (plan.equals(Plan.NONE)) {
        throw CommandFailure.usage(
            faults + " contains no faults; use --faults none to run without faults");
      }
      return plan;
    }
    String kinds = faults == null ? defaultFaults(cluster) : faults;
    if (kinds.isBlank()) {
      throw CommandFailure.usage("--faults is empty; expected a list of faults, 'auto' or 'none'");
    }
    return Plan.select(kinds, cluster.electionTimeout());
  }

  private static Plan injectedIn(Path run, String name) throws IOException {
    if (!RunFolder.isRunFolder(run)) {
      throw CommandFailure.usage(name + " is not a run directory");
    }
    return new RunFolder(run).injectedFaults();
  }
}
