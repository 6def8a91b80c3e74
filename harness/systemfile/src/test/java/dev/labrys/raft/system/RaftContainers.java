package dev.labrys.raft.system;

import dev.labrys.cluster.Links;
import dev.labrys.cluster.container.ContainerCluster;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.container.Image;
import dev.labrys.cluster.container.ImageBuild;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.NodeProvision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// Starts clusters of three labrys-raft containers.
final class RaftContainers {

  private RaftContainers() {}

  /// Starts a cluster, and returns once all three nodes are ready.
  ///
  /// @param folder the run folder
  static ContainerCluster start(Engine engine, Path folder) throws IOException {
    return start(engine, folder, Links.direct(), Set.of(), List.of());
  }

  /// @param options additional node options
  static ContainerCluster start(
      Engine engine, Path folder, Links links, Set<NodeProvision> provisions, List<String> options)
      throws IOException {
    List<String> defaults = List.of("--set", "snapshot-entries=20");
    Image image = new ImageBuild(engine).ensure(RaftProgram.image(ImageBuild.LOCAL_BASE));
    return ContainerCluster.start(
        engine,
        image,
        ClusterOptions.of(folder, 3).withLinks(links).providing(provisions),
        RaftProgram.inImage("test", RealCluster.with(defaults, options)));
  }

  static RaftNodes over(ContainerCluster cluster) {
    return new RaftNodes(node -> cluster.directAddress(node, RaftProgram.CLIENT_PORT));
  }
}
