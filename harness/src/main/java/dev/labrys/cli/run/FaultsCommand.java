package dev.labrys.cli.run;

import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.Diagnosis;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.container.ContainerCapabilities;
import dev.labrys.cluster.container.ContainersUnavailable;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.cluster.process.ProcessCapabilities;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.record.FaultEffect;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sim.SimCluster;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `labrys faults`: lists the faults that can be injected on this machine.
@Command(
    name = "faults",
    header = "List the faults that can be injected on this machine.",
    description =
        "Probes this machine and prints one line per deployment and fault. The third"
            + " column shows whether the fault is supported and, if not, the reason or the"
            + " missing requirement: support from the system, or the option '--links kernel'."
            + " The effects of a fault with its default options are listed in brackets.",
    footer = {
      "  # List the faults for all deployments",
      "  labrys faults",
      "",
      "  # List the faults that etcd supports",
      "  labrys faults --system etcd",
      "",
      "  # List the faults for containers; requires Docker",
      "  labrys faults --deploy containers"
    })
public final class FaultsCommand implements Callable<Integer> {
  private static final int NODES = 3;

  private final Terminal terminal;

  @Option(
      names = "--deploy",
      paramLabel = "KIND",
      description = "Show only this deployment: processes, containers or simulation.")
  private @Nullable Deployment deployment;

  @Option(
      names = "--system",
      paramLabel = "NAME",
      description = "Show the faults for this system, given as a name or a system file.")
  private @Nullable String system;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set an option of the system under test. May be repeated. Requires --system.")
  private List<String> settings = List.of();

  public FaultsCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    if (system == null && !settings.isEmpty()) {
      throw CommandFailure.usage("--set requires --system");
    }
    if (deployment != null) {
      show(deployment);
    } else {
      showAll();
    }
    return ExitCode.SUCCESS.code();
  }

  private void showAll() throws IOException {
    SystemUnderTest tested =
        SystemUnderTest.named(system == null ? SystemUnderTest.DEFAULT : terminal.system(system));
    for (Deployment deployment :
        List.of(Deployment.PROCESSES, Deployment.CONTAINERS, Deployment.SIMULATION)) {
      try {
        if (tested.deployments().contains(deployment)) {
          show(deployment);
        }
      } catch (ContainersUnavailable e) {
        terminal.print("%-11s not available: %s%n".formatted(deployment, Diagnosis.messageOf(e)));
      }
    }
  }

  private void show(Deployment target) throws IOException {
    if (system == null) {
      showForMachine(target);
      return;
    }
    Experiment.ClusterPlan plan =
        new Experiment.ClusterPlan(terminal.system(system), target, NODES, settings)
            .withCompatibleLinks();
    plan.check();
    Capabilities possible = Run.capabilities(plan);
    show(
        target,
        possible,
        possible,
        target == Deployment.SIMULATION ? Capabilities.none() : KernelLinks.probe());
  }

  private void showForMachine(Deployment target) throws IOException {
    switch (target) {
      case PROCESSES -> showForMachine(target, ProcessCapabilities.probe());
      case CONTAINERS -> showForMachine(target, ContainerCapabilities.probe(Engine.find()));
      case SIMULATION, RUNNING ->
          show(
              target,
              SimCluster.capabilities(Set.of()),
              SimCluster.capabilities(EnumSet.allOf(Feature.class)),
              Capabilities.none());
    }
  }

  private void showForMachine(Deployment target, Capabilities machine) {
    show(
        target,
        forAnySystem(machine),
        machine.with(Program.OPTIONAL_CAPABILITIES),
        KernelLinks.probe());
  }

  /// Returns the capabilities that need no support from the system under test.
  private static Capabilities forAnySystem(Capabilities machine) {
    return withProxies(
        machine.has(Capability.SHIFT_CLOCK)
            ? machine.without(Capability.SHIFT_CLOCK, "the system must report its clock")
            : machine);
  }

  /// Adds the capabilities of the embedded proxies, which are always available.
  static Capabilities withProxies(Capabilities nodes) {
    Optional<String> none = Optional.empty();
    return nodes
        .probed(Capability.CUT_LINKS, none)
        .probed(Capability.CUT_CLIENTS, none)
        .probed(Capability.CUT_ONE_WAY, none)
        .probed(Capability.DELAY_LINKS, none)
        .probed(Capability.DROP_MESSAGES, none)
        .without(Capability.DROP_PACKETS, Links.NO_PACKETS);
  }

  /// @param generic the capabilities with any system
  /// @param supported the capabilities with a system that supports all faults
  /// @param kernel the capabilities with `--links kernel`
  private void show(
      Deployment target, Capabilities generic, Capabilities supported, Capabilities kernel) {
    for (FaultKind kind : FaultKind.values()) {
      Optional<String> missing = missing(kind, generic);
      String possible = "no";
      Set<FaultEffect> effects = kind.example().effects();
      String text = kind.description() + (effects.isEmpty() ? "" : " " + effects);
      if (missing.isEmpty()) {
        possible = "yes";
      } else if (missing(kind, supported).isEmpty()) {
        possible = "system support";
      } else if (missing(kind, kernel).isEmpty()) {
        possible = "--links kernel";
      } else {
        text = missing.get();
      }
      terminal.print("%-11s %-15s %-15s %s%n".formatted(target, kind, possible, text));
    }
  }

  /// Returns why a fault is unsupported, or empty if it is supported.
  private static Optional<String> missing(FaultKind kind, Capabilities capabilities) {
    String reasons =
        kind.example().needs().stream()
            .flatMap(need -> capabilities.unsupportedReason(need).stream())
            .distinct()
            .collect(Collectors.joining("; "));
    return reasons.isEmpty() ? Optional.empty() : Optional.of(reasons);
  }
}
