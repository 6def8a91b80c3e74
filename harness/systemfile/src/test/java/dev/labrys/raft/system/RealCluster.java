package dev.labrys.raft.system;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.container.ContainerCluster;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.machine.MachineCluster;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// Three labrys-raft servers, as processes or in containers.
record RealCluster(MachineCluster<?> cluster, RaftNodes raft) implements AutoCloseable {

  enum Deployment {
    PROCESSES,
    CONTAINERS
  }

  /// Processes, and at night also containers.
  static List<Deployment> deployments() {
    return isContainerNight() ? List.of(Deployment.values()) : List.of(Deployment.PROCESSES);
  }

  static boolean isContainerNight() {
    return Boolean.getBoolean("test.full");
  }

  /// Starts the cluster.
  ///
  /// @param folder the test's folder
  static RealCluster start(
      Deployment deployment, Path folder, Links links, Set<NodeProvision> provisions)
      throws IOException {
    return start(deployment, folder, links, provisions, List.of());
  }

  /// Starts the servers with additional node options.
  static RealCluster start(
      Deployment deployment,
      Path folder,
      Links links,
      Set<NodeProvision> provisions,
      List<String> options)
      throws IOException {
    return switch (deployment) {
      case PROCESSES -> {
        ProcessCluster processes =
            ProcessCluster.start(
                ProcessOptions.of(folder.resolve("run"), 3).withLinks(links).providing(provisions),
                RaftProgram.ofThisJvm("test", options));
        yield new RealCluster(
            processes,
            new RaftNodes(node -> processes.directAddress(node, RaftProgram.CLIENT_PORT)));
      }
      case CONTAINERS -> {
        Engine engine = Engine.find();
        ContainerCluster containers =
            RaftContainers.start(engine, folder.resolve("run"), links, provisions, options);
        yield new RealCluster(containers, RaftContainers.over(containers));
      }
    };
  }

  static List<String> with(List<String> defaults, List<String> more) {
    return Stream.concat(defaults.stream(), more.stream()).toList();
  }

  /// Returns the three members.
  List<NodeId> members() {
    return cluster.nodes();
  }

  /// Skips the test if `capability` is missing.
  void assume(Capability capability) {
    Optional<String> reason = cluster.capabilities().unsupportedReason(capability);
    Assumptions.assumeTrue(
        reason.isEmpty(), () -> "can't %s: %s".formatted(capability.meaning(), reason.orElse("")));
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
