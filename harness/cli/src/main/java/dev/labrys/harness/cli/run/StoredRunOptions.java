package dev.labrys.harness.cli.run;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.process.RemoteHost;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.DeploymentArgument;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.LatestRun;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.cli.terminal.TerminalEscaper;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.SourcePaths;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunSignature;
import dev.labrys.harness.engine.store.UntrustedOptions;
import dev.labrys.nemesis.plan.FaultFeasibility;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.TimedFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options of the commands that repeat a stored run.
///
/// A run folder without a valid [RunSignature] is untrusted input. Anything in it that could select
/// code to execute requires `--trust`, and its copy of a cluster file is never used to access a
/// cluster.
final class StoredRunOptions {
  @Parameters(
      arity = "0..1",
      paramLabel = "RUN",
      description =
          "Directory of a saved run. Default: the latest one, which for 'shrink' must be invalid.")
  private String run = "";

  @Option(
      names = "--trust",
      description =
          "Trust a run or a test from someone else. Its system file, Java code, image and settings"
              + " can execute code. Your own runs on this machine are trusted, unless they were"
              + " edited, moved or merged.")
  private boolean trust;

  @Option(
      names = "--hosts",
      paramLabel = "HOSTS",
      split = ",",
      description =
          "Start the nodes on these machines. Default: those of the run, unless --deploy is given.")
  private List<String> hosts = List.of();

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Override a setting of the saved run, such as library=PATH. May be repeated.")
  private List<String> settings = List.of();

  @Option(
      names = "--system",
      paramLabel = "PATH",
      description =
          "Test this system file or directory of the MIT labs instead of the saved one. If the run"
              + " tested a running cluster, this is required, and names its cluster file.")
  private @Nullable String system;

  @Option(
      names = "--deploy",
      paramLabel = "KIND",
      converter = DeploymentArgument.class,
      description =
          "Run the same plan in simulation, on processes or in containers. Default: as saved.")
  private @Nullable Deployment deployment;

  /// Returns the options that repeat `run` as it was saved.
  static StoredRunOptions of(String run, boolean trust) {
    StoredRunOptions options = new StoredRunOptions();
    options.run = run;
    options.trust = trust;
    return options;
  }

  /// Returns the file that the argument names, if it is not a directory.
  Optional<Path> file(Terminal terminal) {
    return Optional.of(terminal.path(run)).filter(Files::isRegularFile);
  }

  /// Returns whether the user tests something other than what was saved.
  boolean hasOverrides(ClusterPlan stored) {
    return (system != null && stored.running().isEmpty()) || !settings.isEmpty();
  }

  /// Returns the folder of the run, which must have finished.
  RunFolder folder(Terminal terminal) throws IOException {
    if (run.isEmpty()) {
      run = LatestRun.any(terminal);
    }
    if (!RunFolder.isRunFolder(terminal.path(run))) {
      throw CommandFailure.usage(run + " is not a run directory");
    }
    return new RunFolder(terminal.path(run), trust).requireFinished();
  }

  /// Like [#folder], but defaults to the latest run with a violation.
  RunFolder failedFolder(Terminal terminal) throws IOException {
    if (run.isEmpty()) {
      run = LatestRun.invalid(terminal);
    }
    return folder(terminal);
  }

  /// Returns those of the finding's other runs that a new run, which is trusted, may inherit.
  List<Experiment> trustedOthers(Terminal terminal) throws IOException {
    return folder(terminal).readOthers().stream()
        .filter(
            other -> isTrusted(other, terminal) || UntrustedOptions.of(other.cluster()).isEmpty())
        .toList();
  }

  private boolean isTrusted(Experiment stored, Terminal terminal) {
    return trust || RunSignature.covers(new RunFolder(terminal.path(run)), stored.cluster());
  }

  /// Returns the experiment to repeat, after the same checks as in `labrys run`.
  Experiment authorize(Experiment stored, Terminal terminal, Drivers drivers) throws IOException {
    ClusterPlan cluster = cluster(stored.cluster(), terminal);
    if (deployment != null && (deployment != cluster.deployment() || !cluster.hosts().isEmpty())) {
      cluster = cluster.with(deployment);
    }
    if (!hosts.isEmpty()) {
      cluster =
          cluster
              .withHosts(hosts.stream().map(RemoteHost.Name::parse).toList())
              .withCompatibleLinks();
    }
    Settings overrides = SourcePaths.resolve(Settings.parse(settings), terminal.path(""));
    cluster =
        (system == null || cluster.running().isPresent()
                ? cluster
                : cluster.withSystem(terminal.system(system)))
            .overriding(overrides);
    Set<String> chosen = new HashSet<>(overrides.names());
    if (system != null && cluster.running().isEmpty()) {
      chosen.add(SourcePaths.SYSTEM);
    }
    if (!hosts.isEmpty()) {
      chosen.add(UntrustedOptions.HOSTS);
    }
    if (!isTrusted(stored, terminal)) {
      requireTrust(UntrustedOptions.of(cluster, chosen));
    }
    for (Map.Entry<String, Path> source :
        SourcePaths.of(cluster.system(), cluster.settings()).entrySet()) {
      if (!chosen.contains(source.getKey()) && cluster.running().isEmpty()) {
        requireUnambiguous(source.getKey(), source.getValue(), terminal);
      }
    }
    Experiment experiment =
        stored.toBuilder()
            .cluster(cluster)
            .huntContext(
                stored.huntContext().pinning(chosen).with(stored.huntContext().known().current()))
            .build();
    try {
      experiment = deployment == null ? experiment : portable(experiment, terminal, drivers);
      Run.check(experiment, drivers);
    } catch (InvalidInputException | UnsupportedOperationException e) {
      throw CommandFailure.unavailable(
          "the run cannot be repeated on this machine: "
              + TerminalEscaper.line(ErrorDiagnosis.messageOf(e)));
    }
    return experiment;
  }

  /// Replaces a plan that only the simulator can follow with the faults that it injected.
  private Experiment portable(Experiment experiment, Terminal terminal, Drivers drivers)
      throws IOException {
    Capabilities capabilities = drivers.of(experiment.cluster()).capabilities();
    if (FaultFeasibility.unsupported(experiment.nemesis().plan().faults(), capabilities)
        .isEmpty()) {
      return experiment;
    }
    terminal.warn(
        "labrys: this deployment can't follow the plan, so the recorded faults are injected at"
            + " their times\n");
    List<TimedFault> possible = new ArrayList<>();
    Set<String> omitted = new TreeSet<>();
    for (TimedFault entry : folder(terminal).injectedFaults().timedFaults()) {
      FaultFeasibility.unsupported(List.of(entry.fault()), capabilities).stream()
          .findFirst()
          .ifPresentOrElse(
              fault -> omitted.add(entry.fault().kind() + ": " + fault.reason()),
              () -> possible.add(entry));
    }
    omitted.forEach(fault -> terminal.warn("labrys: left out: " + fault + "\n"));
    return experiment.toBuilder().plan(Plan.of(possible)).build();
  }

  private ClusterPlan cluster(ClusterPlan stored, Terminal terminal) throws IOException {
    if (stored.running().isEmpty()) {
      if (system != null && terminal.isClusterFile(system)) {
        throw CommandFailure.usage(
            "%s is a cluster file, but %s did not test a running cluster".formatted(system, run));
      }
      return stored;
    }
    if (system == null) {
      throw CommandFailure.usage(
          run + " tested a running cluster: specify its cluster file with --system FILE");
    }

    ClusterFile file = ExistingClusterInspector.read(terminal, system).running().orElseThrow();
    return ClusterPlan.of(file, stored.ownSettings()).withJava(stored.java());
  }

  /// Keeps a run from silently testing another checkout than the one that the user works in.
  private void requireUnambiguous(String key, Path path, Terminal terminal) throws IOException {
    String option = key.equals(SourcePaths.SYSTEM) ? "--system " : "--set " + key + "=";
    if (!Files.exists(path)) {
      throw CommandFailure.usage(
          "%s tests %s, which does not exist; specify its location with %sPATH"
              .formatted(run, path, option));
    }
    Optional<Path> counterpart = SourcePaths.counterpart(path, terminal.path(""));
    if (counterpart.isPresent()) {
      throw CommandFailure.usage(
          "%s tests another checkout than that of the working directory; add one of:%n  %s%n  %s"
              .formatted(run, option + counterpart.get(), option + path));
    }
  }

  private void requireTrust(List<String> untrusted) {
    if (!untrusted.isEmpty()) {
      StringBuilder message = new StringBuilder(run + " has options that can execute code:\n");
      untrusted.forEach(
          option -> message.append("  ").append(TerminalEscaper.line(option)).append('\n'));
      throw CommandFailure.usage(message + "If you trust them, add --trust.");
    }
  }
}
