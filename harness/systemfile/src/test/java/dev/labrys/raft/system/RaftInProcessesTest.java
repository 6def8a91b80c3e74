package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import dev.labrys.history.record.NodeState;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests killing and restarting labrys-raft processes on the loopback interface.
@Timeout(600)
@Tag("night-clusters")
final class RaftInProcessesTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final Pattern PID = Pattern.compile("\"pid\":(\\d+)");

  @TempDir private Path folder;

  @Test
  void nothingIsLeftBehind() throws IOException {
    List<ProcessHandle> processes;
    List<Address> ports;
    try (ProcessCluster cluster = start(options(3))) {
      RaftNodes raft = over(cluster);
      raft.write(cluster.nodes(), 1);
      assertThatThrownBy(() -> cluster.act(NodeAction.CUT_POWER, N1))
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContaining("without their own disks");
      processes = processes(cluster.nodes());
      ports = ports(cluster);

      for (NodeId node : cluster.nodes()) {
        cluster.act(NodeAction.STOP, node);
        assertThat(cluster.state(node)).isEqualTo(NodeState.STOPPED);
        assertThat(said(cluster, node)).endsWith("\"event\":\"stopped\"}");
      }
    }

    assertThat(processes).hasSize(3);
    processes.forEach(RaftInProcessesTest::awaitEnd);
    assertFree(ports);
    assertThat(names(folder)).containsExactly("run");
    assertThat(names(folder.resolve("run")))
        .containsExactly(
            "n1", "n1.events", "n1.log", "n2", "n2.events", "n2.log", "n3", "n3.events", "n3.log");
    assertThat(names(folder.resolve("run/n1"))).containsExactly("data");
  }

  @Test
  void nodesExitWithKilledRunnerAndKeepTheirData() throws IOException {
    Process runner =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                KillableRunner.class.getName(),
                folder.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    List<ProcessHandle> processes;
    try (BufferedReader said = runner.inputReader()) {
      assertThat(said.readLine()).isEqualTo("RUNNING");
      processes = processes(options(3).cluster().nodes());
    } finally {
      runner.toHandle().destroyForcibly();
    }

    assertThat(processes).hasSize(3);
    processes.forEach(RaftInProcessesTest::awaitEnd);
    try (ProcessCluster again = start(options(3))) {
      RaftNodes raft = over(again);
      assertThat(raft.read(N1)).isEqualTo(RaftNodes.found(KillableRunner.VALUE));
    }
  }

  private ProcessOptions options(int nodes) {
    return options(folder, nodes);
  }

  static ProcessOptions options(Path folder, int nodes) {
    return ProcessOptions.of(folder.resolve("run"), nodes);
  }

  static ProcessCluster start(ProcessOptions options) throws IOException {
    return ProcessCluster.start(options, RaftNodes.program());
  }

  static RaftNodes over(ProcessCluster cluster) {
    return new RaftNodes(node -> cluster.directAddress(node, RaftProgram.CLIENT_PORT));
  }

  private static String said(ProcessCluster cluster, NodeId node) throws IOException {
    return Files.readString(cluster.log(node).orElseThrow(), StandardCharsets.UTF_8).strip();
  }

  /// Returns the processes of `nodes`.
  private List<ProcessHandle> processes(List<NodeId> nodes) throws IOException {
    List<ProcessHandle> processes = new ArrayList<>();
    for (NodeId node : nodes) {
      String said = Files.readString(folder.resolve("run").resolve(node.name() + ".log"));
      Matcher pid = PID.matcher(said);
      assertThat(pid.find()).as(said).isTrue();
      ProcessHandle process = ProcessHandle.of(Long.parseLong(pid.group(1))).orElseThrow();
      processes.add(process);
    }
    return processes;
  }

  private static void awaitEnd(ProcessHandle process) {
    RaftNodes.until(process + " has ended", () -> !process.isAlive());
  }

  private static List<Address> ports(ProcessCluster cluster) {
    return cluster.nodes().stream()
        .flatMap(node ->
            Stream.of(RaftProgram.PEER_PORT, RaftProgram.CLIENT_PORT)
                .map(port -> cluster.directAddress(node, port)))
        .toList();
  }

  private static void assertFree(List<Address> ports) throws IOException {
    for (Address each : ports) {
      try (ServerSocket socket = new ServerSocket()) {
        socket.bind(new InetSocketAddress(each.host(), each.port()));
      }
    }
  }

  private static List<String> names(Path parent) throws IOException {
    try (Stream<Path> files = Files.list(parent)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
