package dev.labrys.cluster.running;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;

final class PacketRulesTest {
  private static final NodeId FIRST = NodeId.numbered(1);
  private static final NodeId SECOND = NodeId.numbered(2);
  private static final NodeId THIRD = NodeId.numbered(3);

  private static PacketRules rules(NodeId node, Map<DirectedLink, LinkState> links)
      throws IOException {
    SequencedMap<NodeId, ClusterFile.Host> hosts = new LinkedHashMap<>();
    for (NodeId each : List.of(FIRST, SECOND, THIRD)) {
      String address = "192.0.2." + each.name().substring(1);
      hosts.put(
          each, new ClusterFile.Host(new Address(address, 2379), address, List.of(), Map.of()));
    }
    return PacketRules.of(hosts, Map.of(FIRST, "192.0.2.9"), links).get(node);
  }

  @Test
  void cutDropsPacketsFromPeer() throws IOException {
    Map<DirectedLink, LinkState> cut =
        Map.of(
            DirectedLink.between(FIRST, SECOND), LinkState.Blocked.HELD,
            DirectedLink.between(SECOND, FIRST), LinkState.Blocked.HELD);

    assertThat(rules(FIRST, cut).script())
        .contains("policy accept; ip saddr 192.0.2.2 drop; }")
        .doesNotContain("192.0.2.3", "netem");
    assertThat(rules(SECOND, cut).script()).contains("ip saddr 192.0.2.1 drop;");
    assertThat(rules(THIRD, cut).isEmpty()).isTrue();
  }

  @Test
  void cutsOffOnlyRunnerClients() throws IOException {
    String script =
        rules(FIRST, Map.of(DirectedLink.toNode(FIRST), LinkState.Blocked.HELD)).script();

    assertThat(script).contains("ip saddr 192.0.2.9 tcp dport 2379 drop;");
  }

  @Test
  void delaysOutgoingPackets() throws IOException {
    Map<DirectedLink, LinkState> slow =
        Map.of(DirectedLink.between(FIRST, SECOND), new LinkState.Delayed(200_000_000, 10_000_000));

    assertThat(rules(FIRST, slow).script())
        .contains("ip -o route get 192.0.2.2", "1abe:2 netem delay 200000us 10000us");
    assertThat(rules(SECOND, slow).isEmpty()).isTrue();
  }

  @Test
  void dropsPacketsAtGivenRate() throws IOException {
    Map<DirectedLink, LinkState> lossy =
        Map.of(DirectedLink.between(FIRST, SECOND), new LinkState.Lossy(20_000, 0, 0));

    assertThat(rules(SECOND, lossy).script())
        .contains("ip saddr 192.0.2.1 numgen random mod 1000000 < 20000 drop;");
  }
}
