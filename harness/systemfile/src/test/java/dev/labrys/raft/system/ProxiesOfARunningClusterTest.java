package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.existing.ExistingCluster;
import dev.labrys.cluster.existing.ShellNodes;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.nemesis.links.ExistingProxies;
import dev.labrys.nemesis.links.ShopifyToxiproxy;
import dev.labrys.nemesis.links.ToxiproxyLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests that links are cut, delayed and healed on an existing cluster with an externally managed
/// Toxiproxy.
@Tag("night-clusters")
@Timeout(300)
final class ProxiesOfARunningClusterTest {
  private static final Pattern PROXY =
      Pattern.compile("\"(labrys\\.\\w+\\.(n\\d)\\.(n\\d)-\\d+)\":");

  @TempDir private Path folder;

  private ClusterFile describe(ShopifyToxiproxy server, ProcessCluster started) throws IOException {
    Map<NodeId, StringBuilder> proxies = new HashMap<>();
    Matcher each = PROXY.matcher(server.proxies());
    while (each.find()) {
      proxies
          .computeIfAbsent(new NodeId(each.group(3)), _ -> new StringBuilder())
          .append("%s: \"%s/proxies/%s\", ".formatted(each.group(2), server.url(), each.group(1)));
    }
    StringBuilder text =
        new StringBuilder("name: proxied\nsystem: labrys-raft\nallow-faults: proxied\nnodes:\n");
    for (NodeId node : started.nodes()) {
      text.append(
          "  %s: {client: \"%s\", toxiproxy: {%s}}\n"
              .formatted(
                  node,
                  started.directAddress(node, RaftProgram.CLIENT_PORT),
                  proxies
                      .getOrDefault(node, new StringBuilder())
                      .toString()
                      .replaceAll(", $", "")));
    }
    return ClusterFile.parse(folder.resolve("proxied.yaml"), text.toString());
  }

  private static Map<DirectedLink, LinkState> around(
      NodeId node, List<NodeId> all, LinkState state) {
    Map<DirectedLink, LinkState> links = new HashMap<>();
    for (NodeId other : without(node, all)) {
      links.put(DirectedLink.between(node, other), state);
      links.put(DirectedLink.between(other, node), state);
    }
    return links;
  }

  private static List<NodeId> without(NodeId node, List<NodeId> all) {
    return all.stream().filter(each -> !each.equals(node)).toList();
  }

  @Test
  void cutsLinksOnlyInBothDirectionsAndHealsThem() throws IOException {
    try (ShopifyToxiproxy server = ShopifyToxiproxy.start();
        ToxiproxyLinks links = ToxiproxyLinks.shared(server.api());
        ProcessCluster started =
            RaftInProcessesTest.start(RaftInProcessesTest.options(folder, 3).withLinks(links))) {
      RaftNodes raft = RaftInProcessesTest.over(started);
      NodeId old = raft.leader(started.nodes());
      List<NodeId> rest = without(old, started.nodes());
      String untouched = server.proxies();

      ClusterFile file = describe(server, started);
      Program program = RaftNodes.program();
      Path logs = folder.resolve("logs");

      try (ExistingCluster cluster =
          new ExistingCluster(
              file,
              ShellNodes.connect(
                  file, program, logs, lease -> new ExistingProxies(file.proxies(), lease)),
              program,
              logs)) {
        cluster.capabilities().require(Capability.CUT_LINKS);
        assertThat(cluster.capabilities().unsupportedReason(Capability.CUT_ONE_WAY))
            .hasValue("disabling a proxy cuts both directions");

        cluster.network(around(old, started.nodes(), LinkState.Blocked.HELD));
        raft.write(rest, 1);
        NodeId next = raft.leader(rest);
        assertThat(raft.isWritten(old, "lost")).isFalse();

        cluster.network(around(next, started.nodes(), new LinkState.Delayed(5_000_000, 0)));
        assertThat(server.proxies()).contains("\"latency\":5").doesNotContain("\"enabled\":false");
        RaftNodes.until("the old leader learns of the commit", () -> raft.committed(old) > 0);
        assertThat(raft.read(old)).isEqualTo(RaftNodes.found(1));
      }

      assertThat(server.proxies()).isEqualTo(untouched);
    }
  }
}
