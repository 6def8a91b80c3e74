package dev.labrys.cluster.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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

  /// Creates the node, whose commands run on this machine.
  private void describe(int port, String commands, BooleanSupplier reportsStatus) {
    ClusterFile file =
        ClusterFile.parse(
            Path.of("/etc/ports.yaml"),
            """
            name: ports-%d
            system: etcd
            allow-faults: ports-%1$d
            nodes:
              n1: {client: "127.0.0.1:%1$d"}
            local: {%s}
            """
                .formatted(port, commands));
    node = new RunningNode(file, N1, Optional.empty(), RunTag.next(), reportsStatus);
  }

  @Test
  void aMissingStatusConfirmsAKillBehindAnOpenPort() throws IOException {
    try (ServerSocket proxy = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
      describe(proxy.getLocalPort(), "kill: 'true'", () -> false);

      node.act(NodeAction.KILL);

      assertThat(node.state()).isEqualTo(NodeState.STOPPED);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PAUSE", "KILL"})
  void confirmsACommandThatReachesAServerWithoutStatus(NodeAction action) throws IOException {
    withServer((pid, port) -> {
      describe(
          port,
          "kill: kill -KILL %d, pause: kill -STOP %1$d, resume: kill -CONT %1$d".formatted(pid),
          () -> true);

      node.act(action);

      assertThat(node.state()).isEqualTo(action.after(NodeState.RUNNING));
      node.act(NodeAction.RESUME);
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"PAUSE", "KILL"})
  void rejectsACommandWithoutAVisibleEffect(NodeAction action) throws IOException {
    // The server does not react to a hang-up, so that a busy host can't change what Labrys sees.
    try (ServerSocket server = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress())) {
      describe(server.getLocalPort(), "kill: 'true', pause: 'true', resume: 'true'", () -> true);

      assertThatIOException()
          .isThrownBy(() -> node.act(action))
          .withMessageContaining("had no visible effect");
      node.act(NodeAction.RESUME);
    }
  }

  private interface ServerTest {
    void run(long pid, int port) throws IOException;
  }

  private static void withServer(ServerTest test) throws IOException {
    Process server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Server.class.getName())
            .start();
    try {
      int port = Integer.parseInt(server.inputReader().readLine());
      assertThat(Await.until(Duration.ofMinutes(1), new Address("127.0.0.1", port)::reacts))
          .isTrue();
      test.run(server.pid(), port);
    } finally {
      server.destroyForcibly().onExit().join();
    }
  }

  /// A server that prints its port, and keeps each connection open until the client hangs up.
  static final class Server {
    private Server() {}

    static void main() throws IOException {
      try (ServerSocket port = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
        System.out.println(port.getLocalPort());
        while (true) {
          Socket client = port.accept();
          Thread.startVirtualThread(() -> serve(client));
        }
      }
    }

    private static void serve(Socket client) {
      try (client) {
        client.getInputStream().transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
