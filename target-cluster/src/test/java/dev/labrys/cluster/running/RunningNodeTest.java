package dev.labrys.cluster.running;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RunningNodeTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);

  private RunningNode node;

  /// Heals the links of the node, as another fault ends meanwhile.
  private boolean answersOnceHealed() {
    CompletableFuture.runAsync(
            () -> {
              try {
                node.setLinks("");
              } catch (IOException e) {
                throw new IllegalStateException(e);
              }
            },
            task -> Thread.ofPlatform().daemon().start(task))
        .orTimeout(60, TimeUnit.SECONDS)
        .join();
    return true;
  }

  @Test
  void linksAreHealedWhileTheNodeStarts() throws IOException {
    InetAddress loopback = InetAddress.getByName("127.83.7.1");
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, loopback)) {
      port = free.getLocalPort();
    }
    // 'true' replaces sudo, so that this machine's rules are not changed.
    ClusterFile file =
        ClusterFile.parse(
            Path.of("/etc/hosts.yaml"),
            """
            name: hosts-%d
            system: etcd
            allow-faults: hosts-%1$d
            as-root: "true"
            nodes:
              n1: {client: "127.83.7.1:%1$d", peer: 127.0.0.1, shell: [sh, -c]}
              n2: {client: "127.83.7.1:1", peer: 127.0.0.2, shell: [sh, -c]}
            commands: {kill: "true", start: "true"}
            """
                .formatted(port));
    node = new RunningNode(file, N1, Optional.empty(), RunTag.next(), this::answersOnceHealed);
    Map<DirectedLink, LinkState> cut =
        Map.of(
            new DirectedLink(new Party.Member(N2), new Party.Member(N1)), LinkState.Blocked.HELD);
    String rules = PacketRules.of(file.nodes(), Map.of(), cut).get(N1).script();
    node.setLinks(RunningNode.asRoot(file, rules));
    node.act(NodeAction.KILL);

    try (ServerSocket started = new ServerSocket(port, 10, loopback)) {
      assertThat(started.isBound()).isTrue();
      node.act(NodeAction.START);
    }

    assertThat(node.state()).isEqualTo(NodeState.RUNNING);
    node.close();
  }

  @Test
  void openButSilentPortIsNotReady() throws IOException {
    try (ServerSocket proxy = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
      ClusterFile file =
          ClusterFile.parse(
              Path.of("/etc/ports.yaml"),
              """
              name: ports-%d
              system: etcd
              allow-faults: ports-%1$d
              nodes:
                n1: {client: "127.0.0.1:%1$d"}
              local: {kill: "true"}
              """
                  .formatted(proxy.getLocalPort()));
      node = new RunningNode(file, N1, Optional.empty(), RunTag.next(), () -> false);

      node.act(NodeAction.KILL);

      assertThat(node.takeRemarks()).isEmpty();
    }
  }
}
