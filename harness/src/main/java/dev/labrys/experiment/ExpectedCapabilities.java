package dev.labrys.experiment;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.container.ContainerCapabilities;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.cluster.process.ProcessCapabilities;
import dev.labrys.cluster.running.RunningCluster;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.LinkPlan;
import dev.labrys.history.Seed;
import dev.labrys.sim.SimCluster;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/// Predicts the capabilities of a cluster before it is started.
///
/// The started cluster may have fewer, for example if a node ignores a request or a proxy is
/// missing.
public final class ExpectedCapabilities {
  private ExpectedCapabilities() {}

  /// Returns the expected capabilities of `cluster` on this machine.
  ///
  /// @throws IOException if no container engine is available
  public static Capabilities of(Experiment.ClusterPlan cluster) throws IOException {
    return switch (cluster.deployment()) {
      case SIMULATION -> SimCluster.capabilities(cluster.simulated().orElseThrow().features());
      case PROCESSES -> withLinks(cluster, ProcessCapabilities.probe(cluster.program()));
      case RUNNING -> RunningCluster.probe(cluster.running().orElseThrow(), cluster.program());
      case CONTAINERS ->
          withLinks(cluster, ContainerCapabilities.probe(Engine.find(), cluster.program()));
    };
  }

  private static Capabilities withLinks(Experiment.ClusterPlan cluster, Capabilities nodes)
      throws IOException {
    Optional<String> framing = cluster.tested().framing();
    return switch (cluster.links()) {
      case LinkPlan.Kernel _ -> nodes.with(KernelLinks.probe());
      case LinkPlan.Embedded _, LinkPlan.Server _ ->
          withProxies(
              cluster.links(),
              framing,
              links ->
                  cluster.deployment() == Deployment.PROCESSES
                      ? ProcessCapabilities.withLinks(nodes, links)
                      : links.add(nodes));
      // A containerized Toxiproxy cannot be probed before it starts, but has the same features.
      case LinkPlan.Contained _ ->
          withProxies(LinkPlan.EMBEDDED, framing, links -> links.add(nodes));
    };
  }

  private static Capabilities withProxies(
      LinkPlan links, Optional<String> framing, Function<Links, Capabilities> probe)
      throws IOException {
    try (RunLinks opened = RunLinks.open(links, framing, new Seed(0))) {
      return probe.apply(opened.links());
    }
  }
}
