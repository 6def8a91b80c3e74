package dev.labrys.harness.cli.run;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.existing.ExistingCluster;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.cluster.kubernetes.Pods;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.ExistingClusterDriver;
import dev.labrys.harness.engine.NodeAccessResult;
import dev.labrys.harness.engine.StartedCluster;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.history.record.Topology;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;

/// Inspects the nodes of a running cluster without modifying their data.
public final class ExistingClusterInspector {
  private static final Set<Capability> LISTED =
      EnumSet.of(
          Capability.KILL,
          Capability.STOP,
          Capability.PAUSE,
          Capability.DELETE_PODS,
          Capability.RUN_COMMANDS,
          Capability.WIPE_FILES,
          Capability.CUT_LINKS,
          Capability.CUT_CLIENTS,
          Capability.DROP_PACKETS,
          Capability.DELAY_LINKS,
          Capability.LIMIT_BANDWIDTH,
          Capability.TRANSFER_LEADERSHIP);

  private final Terminal terminal;
  private final Drivers drivers;

  ExistingClusterInspector(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  /// Reads a cluster file. A bad file is a usage error.
  public static ClusterPlan read(Terminal terminal, String name) throws IOException {
    if (Files.isDirectory(terminal.path(name))) {
      throw CommandFailure.usage(name + " is a directory; expected a cluster file");
    }
    return ClusterPlan.of(Pods.withNodes(ClusterFile.read(terminal.path(name))), Settings.NONE);
  }

  /// Prints the state of each node, and the faults that can be injected.
  ExitCode perform(ClusterPlan plan) throws IOException {
    drivers.of(plan).check();
    ClusterFile file = plan.running().orElseThrow();
    terminal.say("%s: %s of %s%n".formatted(file.name(), plan.nodesText(), plan.tested().name()));
    file.credentials().requireReadable();
    ExistingClusterDriver driver = drivers.running(plan);
    Program program = driver.program(ExistingClusterDriver.KEY_PREFIX);
    Path logs = new TemporaryFolders().create("check");
    boolean allReachable = true;
    Capabilities capabilities;
    try (Closeable _ = TemporaryFolders.deleteLater(logs);
        ExistingCluster cluster = driver.connect(program, logs);
        Closeable _ = StartedCluster.closer(program)) {
      cluster
          .connection()
          .missingPermissions()
          .forEach(line -> terminal.say("%s%n".formatted(line)));
      for (NodeId node : cluster.nodes()) {
        NodeAccessResult check = NodeAccessResult.of(driver, program, cluster, node);
        terminal.say(
            "  %-8s %-22s %-20s %s%n"
                .formatted(
                    node,
                    cluster.node(node).client(),
                    status(check),
                    cluster.node(node).describe()));
        check.problem().ifPresent(problem -> terminal.say("    %s%n".formatted(problem)));
        allReachable &= check.problem().isEmpty();
      }
      capabilities = cluster.capabilities();
    }
    for (Topology.Role role : plan.topology().roles()) {
      terminal.say("role %s: %s%n".formatted(role.name(), String.join(", ", role.nodes())));
    }

    for (Capability capability : LISTED) {
      terminal.say(
          capabilities
              .unsupportedReason(capability)
              .map(reason -> "cannot %s: %s%n".formatted(capability.meaning(), reason))
              .orElseGet(() -> "can    %s%n".formatted(capability.meaning())));
    }
    return allReachable ? ExitCode.SUCCESS : ExitCode.UNAVAILABLE;
  }

  private static String status(NodeAccessResult check) {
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
