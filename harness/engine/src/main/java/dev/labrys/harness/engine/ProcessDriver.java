package dev.labrys.harness.engine;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.cluster.process.ProcessCapabilities;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/// Runs nodes as local processes.
record ProcessDriver(ClusterPlan plan, Workspace workspace) implements RealDriver {
  @Override
  public void check() {
    Program _ = program();
  }

  @Override
  public Capabilities capabilities() throws IOException {
    return ProvisionedLinks.probe(
        plan, ProcessCapabilities.probe(program()), ProcessCapabilities::withLinks);
  }

  @Override
  public Optional<String> version() {
    return workspace.version(plan.tested(), plan.settings());
  }

  @Override
  public StartedCluster start(RunFolder folder, Seed seed, Set<Capability> needs)
      throws IOException {
    Program program = program();
    // Kernel packet filtering needs a separate address for each node.
    ProcessOptions.Network network =
        plan.links() instanceof LinkPlan.Kernel
            ? ProcessOptions.Network.NAMESPACES
            : ProcessOptions.Network.LOOPBACK;
    ProcessOptions options =
        ProcessOptions.of(ClusterOptions.of(folder.nodes(), plan.nodeNames()))
            .in(network)
            .providing(NodeProvision.forAll(needs));
    return StartedCluster.start(
        plan,
        seed,
        program,
        Optional.empty(),
        links -> ProcessCluster.start(options.withLinks(links), program));
  }

  private Program program() {
    return workspace.program(plan.tested(), plan.systemSettings());
  }
}
