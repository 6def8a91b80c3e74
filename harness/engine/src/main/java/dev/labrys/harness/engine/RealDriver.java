package dev.labrys.harness.engine;

import dev.labrys.cluster.Capability;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.util.Set;

/// A driver whose nodes run in real time.
public sealed interface RealDriver extends Driver
    permits ProcessDriver, HostsDriver, ContainerDriver, ComposeDriver, ExistingClusterDriver {
  int CLUSTERS_PER_CPU = 3;
  int MAX_CLUSTERS = 8;

  /// Starts the cluster, or connects to it, and waits until every node is ready.
  ///
  /// @param needs the capabilities for which the nodes must be prepared
  /// @throws IOException if a node is not ready in time or no container engine is available
  StartedCluster start(RunFolder folder, Seed seed, Set<Capability> needs) throws IOException;

  /// Returns how many runs may execute at once. Real nodes are often idle, so there can be more
  /// runs than processors.
  @Override
  default int parallelRuns(int processors) {
    return Math.min(CLUSTERS_PER_CPU * processors, MAX_CLUSTERS);
  }
}
