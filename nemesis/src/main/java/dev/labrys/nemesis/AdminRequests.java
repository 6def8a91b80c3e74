package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The faults that are a single request to the cluster.
final class AdminRequests {
  private AdminRequests() {}

  static void transfer(Cluster cluster, Set<NodeId> targets) throws IOException {
    cluster.as(Cluster.Leadership.class).transfer(targets.iterator().next());
  }

  static void campaign(Cluster cluster, Set<NodeId> targets) throws IOException {
    for (NodeId node : targets) {
      cluster.as(Cluster.Stepping.class).campaign(node);
    }
  }

  /// Asks each target to take a snapshot, and fails only if none does.
  static void takeSnapshots(Cluster cluster, Set<NodeId> targets) throws IOException {
    if (targets.stream().allMatch(node -> cluster.state(node) == NodeState.STOPPED)) {
      throw new IOException("the target is down");
    }
    List<IOException> refusals = new ArrayList<>();
    for (NodeId node : targets) {
      try {
        cluster.as(Cluster.Snapshots.class).takeSnapshot(node);
      } catch (IOException e) {
        refusals.add(e);
      }
    }
    if (refusals.size() == targets.size()) {
      throw refusals.getFirst();
    }
  }
}
