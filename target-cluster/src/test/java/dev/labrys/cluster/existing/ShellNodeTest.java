package dev.labrys.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.LocalHost;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a node whose commands run on this machine.
@Timeout(120)
final class ShellNodeTest {
  @TempDir private Path folder;
  private HostLease lease;

  @BeforeEach
  void createLease() {
    lease = new HostLease(LocalHost.INSTANCE, folder, "test", Duration.ofHours(1));
  }

  @AfterEach
  void closeLease() throws IOException {
    lease.close();
  }

  private ShellNode node(int port, String commands) throws IOException {
    String text = "{name: test, system: etcd, nodes: {n1: {client: '127.0.0.1:%d'}}, local: {%s}}";
    ShellNode node =
        new ShellNode(
            ClusterFile.parse(folder.resolve("test.yaml"), text.formatted(port, commands)),
            NodeId.numbered(1),
            Optional.empty(),
            lease,
            new NodeLog(folder.resolve("n1.log"), List.of()));
    node.inspect();
    return node;
  }

  @Test
  void aProcessIdIsEnoughToPauseAndKill() throws IOException {
    withServer((pid, port) -> {
      ShellNode node = node(port, "pid: echo " + pid);

      node.pause();
      assertThat(node.reacts()).isFalse();
      node.resume();
      assertThat(Await.until(Duration.ofMinutes(1), node::reacts)).isTrue();
      node.kill();
      assertThat(node.client().isOpen()).isFalse();
      assertThat(node.takeUnexpectedExits()).isEmpty();
    });
  }

  @Test
  void theLeaseResumesAPausedNode() throws IOException {
    withServer((pid, port) -> {
      ShellNode node = node(port, "pause: kill -STOP %d, resume: kill -CONT %1$d".formatted(pid));
      node.pause();

      lease.close();

      assertThat(Await.until(Duration.ofMinutes(1), node::reacts)).isTrue();
    });
  }

  @Test
  void aStopIsNeverReplacedByAKill() throws IOException {
    assertThat(node(1, "kill: 'true'").probe().unsupportedReason(Capability.STOP))
        .hasValue("this needs the command 'stop' or 'pid' in test.yaml");
  }

  @Test
  void rejectsAKillWithoutAVisibleEffect() throws IOException {
    withServer((_, port) ->
        assertThatIOException()
            .isThrownBy(node(port, "kill: 'true'")::kill)
            .withMessageContaining("had no visible effect"));
  }

  @Test
  void aNodeThatDiesOnItsOwnIsReportedAndLeftAlone() throws IOException {
    withServer((pid, port) -> {
      ShellNode node = node(port, "kill: 'true', start: 'true'");
      ProcessHandle.of(pid).orElseThrow().destroyForcibly();

      assertThat(
              Await.until(
                  Duration.ofMinutes(1),
                  () -> {
                    node.watch();
                    return node.state() == NodeState.STOPPED;
                  }))
          .isTrue();

      assertThat(node.takeUnexpectedExits()).hasSize(1);
      assertThat(node.isHalted()).isFalse();
      assertThatIOException().isThrownBy(node::kill).withMessage("n1 is down on its own");
    });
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
