package dev.labrys.harness.engine;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.cluster.process.ProcessCapabilities;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProgramCopy;
import dev.labrys.cluster.process.RemoteHost;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.history.Seed;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Runs nodes as processes on other machines, which they take in turns.
record HostsDriver(ClusterPlan plan, Workspace workspace, HostPool pool) implements RealDriver {
  @Override
  public void check() {
    Program _ = program();
  }

  @Override
  public Capabilities capabilities() throws IOException {
    Program program = program();
    List<RemoteHost> hosts = pool.connections(plan.hosts());
    Capabilities nodes = pool.probe(plan, () -> ProcessCapabilities.probe(program, hosts));
    try (ProvisionedLinks links = links(hosts, new Seed(0))) {
      return ProcessCapabilities.withLinks(nodes, links.links());
    }
  }

  @Override
  public Optional<String> version() {
    return workspace.version(plan.tested(), plan.settings());
  }

  @Override
  public int parallelRuns(int processors) {
    return plan.needsExclusiveHosts() ? 1 : RealDriver.super.parallelRuns(processors);
  }

  @Override
  public StartedCluster start(RunFolder folder, Seed seed, Set<Capability> needs)
      throws IOException {
    Program program = program();
    List<ProgramCopy> copies =
        pool.copies(
            plan.hosts(),
            program.installation(),
            folder.path().toAbsolutePath().normalize().resolveSibling(""));
    List<RemoteHost> hosts = RemoteHost.connect(plan.hosts(), plan.needsExclusiveHosts());
    Closeable disconnect = () -> RemoteHost.closeAll(hosts);
    try {
      Map<NodeId, ProcessCluster.Placement> placements = new HashMap<>();
      for (NodeId node : plan.nodeNames()) {
        placements.put(node, new ProcessCluster.Placement(of(node, hosts), of(node, copies)));
      }
      ClusterOptions options =
          ClusterOptions.of(folder.nodes(), plan.nodeNames())
              .providing(NodeProvision.forAll(needs));
      ProvisionedLinks links = links(hosts, seed);
      return StartedCluster.start(
          links.closing(disconnect),
          program,
          Optional.empty(),
          opened -> ProcessCluster.start(options.withLinks(opened), program, placements));
    } catch (IOException | RuntimeException e) {
      TryAll.closeAfter(e, disconnect);
      throw e;
    }
  }

  /// Returns the element for the host of a node.
  private <T> T of(NodeId node, List<T> byHost) {
    return byHost.get(plan.nodeNames().indexOf(node) % byHost.size());
  }

  private ProvisionedLinks links(List<RemoteHost> hosts, Seed seed) throws IOException {
    if (plan.links() instanceof LinkPlan.Kernel) {
      return new ProvisionedLinks(
          KernelLinks.between(
              () -> plan.nodeNames().stream().map(node -> of(node, hosts).endpoint(node)).toList()),
          () -> {});
    }
    TryAll.forEachInParallel(hosts, RemoteHost::requireRouteToRunner);
    Set<InetAddress> senders = new HashSet<>();
    for (RemoteHost host : hosts) {
      // A forward proxy on this machine connects from the address on which the links listen.
      senders.addAll(
          List.of(InetAddress.getByName(host.address()), InetAddress.getByName(host.runner())));
    }
    return ProvisionedLinks.embedded(plan.tested().framing(), seed, senders::contains);
  }

  private Program program() {
    return workspace.program(plan.tested(), plan.systemSettings());
  }
}
