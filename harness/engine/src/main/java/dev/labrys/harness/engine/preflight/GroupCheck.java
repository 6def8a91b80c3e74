package dev.labrys.harness.engine.preflight;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.harness.engine.StartedCluster;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Checks that a new cluster reports the groups that its file declares, each with one leader.
final class GroupCheck {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private GroupCheck() {}

  static SystemCheck.Observation perform(StartedCluster started, ClusterPlan plan) {
    long deadline = System.nanoTime() + plan.recovery(TestSettings.NONE).toNanos();
    // Creating a client starts the gateways.
    try (Client _ = started.client(0, Client.Routing.LEADER)) {
      SystemCheck.Observation result = examine(started.cluster());
      while (!result.passed() && System.nanoTime() - deadline < 0 && Await.sleep(INTERVAL)) {
        result = examine(started.cluster());
      }
      return result;
    }
  }

  private static SystemCheck.Observation examine(Cluster cluster) {
    Map<String, List<String>> members = new TreeMap<>();
    Map<String, List<NodeId>> leaders = new TreeMap<>();
    for (NodeId node : cluster.nodes()) {
      cluster
          .groups(node, TIMEOUT)
          .orElseGet(TreeMap::new)
          .forEach((group, status) -> {
            members.computeIfAbsent(group, _ -> new ArrayList<>()).add(node.name());
            List<NodeId> claimants = leaders.computeIfAbsent(group, _ -> new ArrayList<>());
            if (status.isLeader()) {
              claimants.add(node);
            }
          });
    }
    Topology topology = cluster.topology();
    List<String> problems = new ArrayList<>(topology.mismatches(topology.groups(members)));
    if (members.isEmpty()) {
      problems.addFirst("no node reports a group: check 'group-status' or 'leader'");
    }
    leaders.forEach((group, claimants) -> {
      if (claimants.size() != 1) {
        problems.add(
            "the group %s has %s"
                .formatted(group, claimants.isEmpty() ? "no leader" : "the leaders " + claimants));
      }
    });
    return problems.isEmpty()
        ? new SystemCheck.Observation(
            true,
            "each group has one leader: "
                + leaders.entrySet().stream()
                    .map(group -> "%s (%s)".formatted(group.getKey(), group.getValue().getFirst()))
                    .collect(Collectors.joining(", ")))
        : new SystemCheck.Observation(false, String.join("; ", problems));
  }
}
