package dev.labrys.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.UnexpectedExit;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class ProcessClusterTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);

  @TempDir private Path folder;

  private ProcessOptions with(ClusterOptions cluster) {
    return new ProcessOptions(cluster, ProcessOptions.Network.LOOPBACK);
  }

  private ProcessOptions options(int nodes) {
    return ProcessOptions.of(folder.resolve("run"), nodes);
  }

  @Test
  void actionsChangeNodeState() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.start(options(2), Sleeper.GOOD)) {
      assertThat(cluster.state(N1)).isEqualTo(NodeState.RUNNING);

      cluster.act(NodeAction.PAUSE, N1);
      assertThat(cluster.state(N1)).isEqualTo(NodeState.PAUSED);
      assertThat(stateOfProcess()).contains("T");
      cluster.act(NodeAction.RESUME, N1);
      assertThat(cluster.state(N1)).isEqualTo(NodeState.RUNNING);
      assertThat(stateOfProcess()).doesNotContain("T");
      cluster.act(NodeAction.KILL, N1);
      assertThat(cluster.state(N1)).isEqualTo(NodeState.STOPPED);
      cluster.act(NodeAction.START, N1);
      assertThat(cluster.state(N1)).isEqualTo(NodeState.RUNNING);
      cluster.act(NodeAction.STOP, N2);
      assertThat(cluster.state(N2)).isEqualTo(NodeState.STOPPED);
    }

    assertThat(folder.resolve("run/n1/starts")).hasContent("started\nstarted");
    assertThat(Processes.below(folder)).isEmpty();
  }

  @Test
  void floodedLogIsTrimmedWhileTheNodeRuns() throws IOException {
    // The node becomes ready only once its log has shrunk.
    Sleeper flooding =
        new Sleeper(
            """
            echo first; yes spam | head -c 40000000
            while [ $(wc -c <../n1.log) -gt %d ]; do sleep 0.05; done
            echo READY; exec sleep 1000
            """
                .formatted(NodeLog.MAX_BYTES));

    try (ProcessCluster cluster = ProcessCluster.start(options(1), flooding)) {
      NodeLog log = cluster.liveLog(N1);

      assertThat(log.removedBytes()).isPositive();
      assertThat(log.briefTail()).endsWith("READY");
      try (Stream<String> lines = Files.lines(log.file())) {
        assertThat(lines.findFirst()).contains("first");
      }
    }
  }

  /// Returns the kernel's state codes for the node processes.
  private String stateOfProcess() throws IOException {
    StringBuilder states = new StringBuilder();
    for (ProcessHandle node : Processes.below(folder)) {
      states.append(Processes.state(node));
    }
    return states.toString();
  }

  @Test
  void pausedNodeCanBeStopped() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.start(options(1), Sleeper.GOOD)) {
      cluster.act(NodeAction.PAUSE, N1);
      cluster.act(NodeAction.STOP, N1);

      assertThat(cluster.state(N1)).isEqualTo(NodeState.STOPPED);
    }
  }

  @Test
  void stoppedNodeShutsDownGracefully() throws IOException {
    Sleeper graceful =
        new Sleeper("trap 'kill $!; echo goodbye; exit' TERM; sleep 1000 & echo READY; wait");
    try (ProcessCluster cluster = ProcessCluster.start(options(1), graceful)) {
      cluster.act(NodeAction.STOP, N1);

      assertThat(cluster.log(N1).orElseThrow()).hasContent("READY\ngoodbye");
    }
  }

  @Test
  void distinguishesExitFromKill() throws IOException {
    Sleeper brief =
        new Sleeper("[ -p gate ] || mkfifo gate; echo READY; read word <gate; echo $word; exit 2");
    try (ProcessCluster cluster = ProcessCluster.start(options(1), brief)) {
      cluster.act(NodeAction.KILL, N1);
      cluster.act(NodeAction.START, N1);
      cluster.act(NodeAction.STOP, N1);
      cluster.act(NodeAction.START, N1);
      assertThat(cluster.takeUnexpectedExits(N1)).isEmpty();

      Files.writeString(folder.resolve("run/n1/gate"), "panic\n");
      while (cluster.state(N1) != NodeState.STOPPED) {
        Thread.onSpinWait();
      }
      // The exit is reported even if nobody queries it before the restart.
      cluster.act(NodeAction.START, N1);

      assertThat(cluster.takeUnexpectedExits(N1))
          .containsExactly(new UnexpectedExit(OptionalInt.of(2), false, "READY\npanic", 3));
      assertThat(cluster.takeUnexpectedExits(N1)).isEmpty();
    }
  }

  @Test
  void exitsBeforeANodeServesAreNumberedByTheirStart() throws IOException {
    Sleeper once = new Sleeper("[ -f vote ] && exit 1; touch vote; echo READY; exec sleep 60");
    try (ProcessCluster cluster = ProcessCluster.start(options(1), once)) {
      cluster.act(NodeAction.KILL, N1);

      assertThatThrownBy(() -> cluster.act(NodeAction.START, N1)).isInstanceOf(IOException.class);
      cluster.act(NodeAction.KILL, N1);
      assertThatThrownBy(() -> cluster.act(NodeAction.START, N1)).isInstanceOf(IOException.class);

      assertThat(cluster.takeUnexpectedExits(N1))
          .extracting(UnexpectedExit::start)
          .containsExactly(2L, 3L);
    }
  }

  @Test
  void reportsFailedNodeWithLastOutput() throws IOException {
    Sleeper broken = new Sleeper("echo no disk space; exit 3");

    assertThatThrownBy(() -> ProcessCluster.start(options(2), broken))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("n1 exited with code 3")
        .hasMessageContaining("no disk space");
    assertThat(Processes.below(folder)).isEmpty();
  }

  @Test
  void nodeThatNeverBecomesReadyTimesOut() throws IOException {
    Sleeper silent = new Sleeper("echo hello; exec sleep 1000");
    ProcessOptions shortTimeout =
        with(options(1).cluster().withStartTimeout(Duration.ofMillis(50)));

    assertThatThrownBy(() -> ProcessCluster.start(shortTimeout, silent))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("did not start within 50ms");
    assertThat(Processes.below(folder)).isEmpty();
  }

  @Test
  void toleratesLongOutputBeforeReadiness() throws IOException {
    Sleeper verbose =
        new Sleeper("head -c 3000000 /dev/zero | tr '\\0' x; echo READY; exec sleep 1000");
    try (ProcessCluster cluster = ProcessCluster.start(options(1), verbose)) {
      assertThat(cluster.state(N1)).isEqualTo(NodeState.RUNNING);
    }
  }

  @Test
  void waitForReadinessIsInterruptible() throws IOException {
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> ProcessCluster.start(options(2), new NeverServing()))
          .isInstanceOf(InterruptedIOException.class)
          .hasMessageContaining("n1");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(Processes.below(folder)).isEmpty();
  }

  /// A program that never opens its port.
  private record NeverServing() implements Program {
    @Override
    public String name() {
      return "silence";
    }

    @Override
    public List<String> ports() {
      return List.of(PEER_PORT, CLIENT_PORT);
    }

    @Override
    public Launch launch(NodeSetup site) {
      return new Launch(List.of("sleep", "1000"), new TreeMap<>(), new Readiness.Port(CLIENT_PORT));
    }
  }

  @Test
  void closeContinuesAfterFailure() throws IOException {
    ProcessCluster cluster = ProcessCluster.start(options(2), Sleeper.GOOD);
    List<ProcessIdentity> nodes =
        Processes.below(folder).stream().map(ProcessIdentity::of).toList();
    // The last trim of each log fails, because nobody may write to a running program.
    Path program = folder.resolve("sh");
    ExternalCommand.run(
        "sh", "-c", "cp /bin/sh $0 && truncate -s +$1 $0", "" + program, "" + NodeLog.MAX_BYTES);
    Process running = new ProcessBuilder(program.toString()).start();
    for (NodeId node : cluster.nodes()) {
      Path log = cluster.log(node).orElseThrow();
      Files.delete(log);
      Files.createSymbolicLink(log, program);
    }

    assertThatThrownBy(cluster::close)
        .isInstanceOf(FileSystemException.class)
        .satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(1));
    running.destroyForcibly();
    assertThat(nodes).hasSize(2).allMatch(ProcessIdentity::isGone);
  }

  @Test
  void addressesAreDistinctAndStable() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.start(options(3), Sleeper.GOOD)) {
      Address before = cluster.address(N1, new Party.Clients());
      cluster.act(NodeAction.KILL, N1);
      cluster.act(NodeAction.START, N1);

      assertThat(cluster.address(N1, new Party.Clients())).isEqualTo(before);
      assertThat(cluster.nodes()).hasSize(3);
      assertThat(
              cluster.nodes().stream()
                  .flatMap(node ->
                      Stream.of(
                          cluster.address(node, new Party.Clients()),
                          cluster.directAddress(node, Program.PEER_PORT))))
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void rejectsMissingCapabilityWithReason() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.start(options(1), Sleeper.GOOD)) {
      assertThat(cluster.capabilities().has(Capability.PAUSE)).isTrue();
      assertThat(cluster.capabilities().unsupportedReason(Capability.SHIFT_CLOCK)).isPresent();
      assertThat(cluster.capabilities().unsupportedReason(Capability.CUT_LINKS).orElseThrow())
          .contains("no proxies");
      assertThatThrownBy(() -> cluster.state(NodeId.numbered(9)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("n9");
    }
  }
}
