package dev.labrys.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.LocalHost;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.ProcessStat;
import dev.labrys.cluster.machine.NodeHostLocation;
import dev.labrys.cluster.machine.ProcessCommands;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that actions on a node apply to all of its descendants.
@Timeout(60)
final class ProcessGroupTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);

  /// A launcher script that does not `exec` its program.
  private static final Sleeper LAUNCHER =
      new Sleeper("sleep 1000 & echo $! >program; echo READY; wait; echo over");

  @TempDir private Path folder;

  private ProcessCluster start(Sleeper program) throws IOException {
    return ProcessCluster.start(ProcessOptions.of(folder.resolve("run"), 1), program);
  }

  private ProcessHandle program() throws IOException {
    String pid = Files.readString(folder.resolve("run/n1/program")).strip();
    return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
  }

  @Test
  void killingNodeKillsChildren() throws IOException {
    try (ProcessCluster cluster = start(LAUNCHER)) {
      ProcessHandle program = program();

      cluster.act(NodeAction.KILL, N1);

      assertThat(program.onExit()).succeedsWithin(EXIT_TIMEOUT);
      assertThat(cluster.state(N1)).isEqualTo(NodeState.STOPPED);
      assertThat(cluster.log(N1).orElseThrow()).hasContent("READY");
    }
  }

  @Test
  void closingClusterKillsChildren() throws IOException {
    ProcessHandle program;
    try (ProcessCluster _ = start(LAUNCHER)) {
      program = program();
    }

    assertThat(program.onExit()).succeedsWithin(EXIT_TIMEOUT);
  }

  @Test
  void stoppingLauncherStopsChildGracefully() throws IOException {
    Sleeper graceful =
        new Sleeper(
            "sh -c 'trap \"echo goodbye; exit\" TERM; echo READY;"
                + " while true; do sleep 1000 & wait; done'; echo over");
    try (ProcessCluster cluster = start(graceful)) {
      cluster.act(NodeAction.STOP, N1);

      assertThat(cluster.log(N1).orElseThrow()).hasContent("READY\ngoodbye");
    }
  }

  @Test
  void launcherExitKillsChild() throws IOException {
    Sleeper brief =
        new Sleeper("sleep 1000 & echo $! >program; mkfifo gate; echo READY; read word <gate");
    try (ProcessCluster cluster = start(brief)) {
      ProcessHandle program = program();

      Files.writeString(folder.resolve("run/n1/gate"), "go\n");

      assertThat(program.onExit()).succeedsWithin(EXIT_TIMEOUT);
      assertThat(cluster.state(N1)).isEqualTo(NodeState.STOPPED);
    }
  }

  @Test
  void pausingNodePausesChildren() throws IOException {
    try (ProcessCluster cluster = start(LAUNCHER)) {
      cluster.act(NodeAction.PAUSE, N1);
      assertThat(statesOfAll()).hasSize(2).allMatch(state -> state.startsWith("T"));

      cluster.act(NodeAction.RESUME, N1);
      assertThat(statesOfAll()).hasSize(2).noneMatch(state -> state.startsWith("T"));
    }
  }

  @Test
  @Tag("night-clusters")
  void starvedProcessIsStoppedOncePaused() throws IOException {
    Sleeper patient =
        new Sleeper(
            """
            renice -n 19 -p $$ >renice.log
            for each in 1 2 3 4 5 6 7; do
              (while :; do :; done) &
            done
            echo READY
            wait\
            """);
    List<Process> cpuHogs = new ArrayList<>();
    try (ProcessCluster cluster = start(patient)) {
      String untilThisEnds = "while kill -0 $PPID 2>/dev/null; do :; done";
      for (int each = 0; each < 3 * Runtime.getRuntime().availableProcessors(); each++) {
        cpuHogs.add(new ProcessBuilder("/bin/sh", "-c", untilThisEnds).start());
      }

      for (int round = 0; round < 5; round++) {
        cluster.act(NodeAction.PAUSE, N1);
        assertThat(statesOfAll()).hasSize(8).allMatch(state -> state.startsWith("T"));
        cluster.act(NodeAction.RESUME, N1);
      }
    } finally {
      cpuHogs.forEach(Process::destroyForcibly);
    }
  }

  /// Returns the kernel's state codes for the node and its descendants.
  private List<String> statesOfAll() {
    return Processes.below(folder).stream().map(Processes::state).toList();
  }

  @Test
  void killingRunnerKillsAllDescendants() throws IOException {
    Process runner =
        KillableRunner.start(folder.resolve("run"), ProcessOptions.Network.LOOPBACK, LAUNCHER);
    ProcessHandle program = program();

    assertThat(runner.destroyForcibly().onExit()).succeedsWithin(EXIT_TIMEOUT);

    assertThat(program.onExit()).succeedsWithin(EXIT_TIMEOUT);
  }

  /// A guard that is paused with its node would never end it.
  @RepeatedTest(10)
  void pauseRightAfterTheStartSparesTheGuard() throws IOException {
    NodeProcess process =
        new NodeProcess(
            N1,
            new NodeHostLocation(HostLease.local(), folder),
            new NodeLog(folder.resolve("log"), List.of()),
            OwnerTag.next(),
            command -> command);
    process.start(
        new Launch(List.of("sleep", "1000"), new TreeMap<>(), new Readiness.Line("READY")));
    ProcessHandle node = ProcessHandle.of(process.hostPid().orElseThrow()).orElseThrow();
    process.pause();

    process.cleanUp();

    assertThat(node.onExit()).succeedsWithin(EXIT_TIMEOUT);
  }

  /// `kill` interprets -1 as all processes. The test uses a harmless signal.
  @ParameterizedTest
  @ValueSource(longs = {-1, 0, 1})
  void neverSignalsAllProcesses(long pid) {
    assertThatIOException()
        .isThrownBy(() -> LocalHost.INSTANCE.run(ProcessCommands.Action.CHECK.on(List.of(pid))))
        .withMessageContaining("is not the ID of a server");
  }

  @ParameterizedTest
  @ValueSource(strings = {"timeout 1000", "setsid"})
  void faultsReachAChildInAnotherProcessGroup(String wrapper) throws IOException {
    try (ProcessCluster cluster =
        start(
            new Sleeper(
                wrapper + " sh -c 'echo $$ >program; echo READY; exec sleep 1000'; echo over"))) {
      ProcessHandle program = program();

      cluster.act(NodeAction.PAUSE, N1);
      assertThat(ProcessStat.read(Path.of("/proc/" + program.pid())).map(ProcessStat::state))
          .contains("T");
      cluster.act(NodeAction.KILL, N1);
      assertThat(program.onExit()).succeedsWithin(EXIT_TIMEOUT);
    }
  }
}
