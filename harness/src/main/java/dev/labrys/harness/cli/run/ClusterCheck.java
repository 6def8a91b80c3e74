package dev.labrys.harness.cli.run;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.running.ClusterFile;
import dev.labrys.cluster.running.Pods;
import dev.labrys.cluster.running.RunningCluster;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.experiment.AccessCheck;
import dev.labrys.harness.experiment.Drivers;
import dev.labrys.harness.experiment.spec.ClusterPlan;
import dev.labrys.history.record.Topology;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/// Inspects the nodes of a running cluster without modifying their data.
public final class ClusterCheck {
  private static final Set<Capability> LISTED =
      EnumSet.of(
          Capability.KILL,
          Capability.PAUSE,
          Capability.CUT_LINKS,
          Capability.CUT_CLIENTS,
          Capability.DROP_PACKETS,
          Capability.DELAY_LINKS,
          Capability.TRANSFER_LEADERSHIP);

  private final Terminal terminal;
  private final Drivers drivers;

  ClusterCheck(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  /// Reads a cluster file. A bad file is a usage error.
  public static ClusterPlan read(Terminal terminal, String name) throws IOException {
    if (Files.isDirectory(terminal.path(name))) {
      throw CommandFailure.usage(name + " is a directory; expected a cluster file");
    }
    try {
      return ClusterPlan.of(ClusterFile.read(terminal.path(name)), Settings.NONE);
    } catch (CharacterCodingException e) {
      throw CommandFailure.usage(name + " is not UTF-8 text");
    }
  }

  /// Prints the state of each node, and the faults that can be injected.
  ExitCode perform(ClusterPlan plan) throws IOException {
    drivers.of(plan).check();
    ClusterFile file = plan.running().orElseThrow();
    terminal.say("%s: %s of %s%n".formatted(file.name(), plan.nodesText(), plan.tested().name()));
    Pods.missingPermissions(file).forEach(line -> terminal.say("%s%n".formatted(line)));
    boolean allReachable;
    try (Pods pods = Pods.connect(file)) {
      allReachable = nodes(pods, plan);
    }
    for (Topology.Role role : plan.topology().roles()) {
      terminal.say("role %s: %s%n".formatted(role.name(), String.join(", ", role.nodes())));
    }
    Capabilities capabilities = drivers.of(plan).capabilities();
    for (Capability capability : LISTED) {
      terminal.say(
          capabilities
              .unsupportedReason(capability)
              .map(reason -> "cannot %s: %s%n".formatted(capability.meaning(), reason))
              .orElseGet(() -> "can    %s%n".formatted(capability.meaning())));
    }
    return allReachable ? ExitCode.SUCCESS : ExitCode.UNAVAILABLE;
  }

  /// Prints the result for each node, and returns whether clients can use all of them.
  private boolean nodes(Pods pods, ClusterPlan plan) throws IOException {
    SequencedMap<NodeId, Address> clients = new LinkedHashMap<>();
    pods.file().nodes().forEach((node, host) -> clients.put(node, host.client()));
    Map<NodeId, AccessCheck> checks = AccessCheck.of(drivers.running(plan), clients);
    Map<NodeId, String> shells = RunningCluster.describeShells(pods);
    checks.forEach((node, check) -> {
      terminal.say(
          "  %-8s %-22s %-20s %s%n"
              .formatted(node, clients.get(node), status(check), shells.get(node)));
      check.problem().ifPresent(problem -> terminal.say("    %s%n".formatted(problem)));
    });
    return checks.values().stream().allMatch(check -> check.problem().isEmpty());
  }

  private static String status(AccessCheck check) {
    return check
        .status()
        .map(reported ->
            reported.hasTerm()
                ? "%s term %d"
                    .formatted(reported.isLeader() ? "leads" : "follows in", reported.term())
                : reported.isLeader() ? "leads" : "follows")
        .orElse(check.problem().isEmpty() ? "accepts clients" : "FAILED");
  }
}
