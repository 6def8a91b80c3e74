package dev.labrys.simulator.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimNode;
import dev.labrys.simulator.os.file.PowerLossPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests what the real JDK can't show: faults, determinism, and the limits of the simulation.
@Tag("night-languages")
final class OperatingSystemTest {
  private static final long SECOND = 1_000_000_000;

  private static TestCluster start(
      int size, long seed, PowerLossPolicy model, String program, String argument)
      throws IOException {
    TestCluster cluster =
        new TestCluster(size, seed, model, Programs.class.getName(), program, argument);
    cluster.simulation.after(0, cluster.simulation::start);
    return cluster;
  }

  private static TestCluster start(int size, String program) throws IOException {
    return start(size, 1, PowerLossPolicy.EXT4, program, "-");
  }

  /// Returns the files that survive in each of many runs.
  private static Set<String> survivors(PowerLossPolicy model) throws IOException {
    Set<String> always = new TreeSet<>(List.of("cut", "mapped", "synced", "unlinked", "unsynced"));
    for (int seed = 0; seed < 20; seed++) {
      try (TestCluster cluster = start(1, seed, model, "files", "-")) {
        String written = cluster.await("files");
        SimNode node = cluster.simulation.node(1);
        node.kill();
        node.start();
        assertThat(cluster.await("files")).as("after a kill").isEqualTo(written);
        node.losePower();
        node.start();
        String kept = cluster.await("files");
        node.losePower();
        node.start();
        assertThat(cluster.await("files")).as("after a second power loss").isEqualTo(kept);
        always.retainAll(List.of(kept.split(" ")));
      }
    }
    return always;
  }

  @Test
  void aSyncCoversOneFileOrDirectory() throws IOException {
    assertThat(survivors(PowerLossPolicy.POSIX)).containsExactly("synced");
  }

  @Test
  void aSyncOnExt4AlsoCoversDirectoryEntriesAndTruncatedPages() throws IOException {
    assertThat(survivors(PowerLossPolicy.EXT4)).containsExactly("cut", "synced", "unlinked");
  }

  @Test
  void aProcessSeesAFailedSyncAndMayThenExit() throws IOException {
    try (TestCluster cluster = start(1, "failed-sync")) {
      cluster.await("synced");
      cluster.simulation.node(1).disk().set(NodeConditions.Disk.FAILING, 0);

      assertThat(cluster.await("failed")).isEqualTo("Input/output error");
      assertThat(new SimCluster(cluster.simulation).mayHaveDisabledItself(NodeId.numbered(1)))
          .isTrue();
      cluster.simulation.run(5 * SECOND);
      assertThat(cluster.simulation.node(1).isUp()).isFalse();
      assertThat(cluster.lines).noneMatch(line -> line.startsWith("crash"));
    }
  }

  @Test
  void aFailedSyncExcusesNoUnsupportedCall() throws IOException {
    try (TestCluster cluster = start(1, "native-after-failed-sync")) {
      cluster.simulation.node(1).disk().set(NodeConditions.Disk.FAILING, 0);

      assertThatThrownBy(() -> cluster.simulation.run(10 * SECOND))
          .isInstanceOf(AdapterException.class)
          .hasMessageContaining("native code");
    }
  }

  @Test
  void aFailingDiskExcusesNoCrashBeforeASyncHasFailed() throws IOException {
    try (TestCluster cluster = start(1, "exception")) {
      cluster.simulation.node(1).disk().set(NodeConditions.Disk.FAILING, 0);

      assertThat(cluster.await("crash")).contains("broken");
    }
  }

  @Test
  void streamsSurviveLostRepeatedAndReorderedPackets() throws IOException {
    try (TestCluster cluster = start(2, "stream")) {
      Party first = new Party.Member(NodeId.numbered(1));
      Party second = new Party.Member(NodeId.numbered(2));
      LinkState lossy =
          new LinkState.Unreliable(
              new LinkState.Chances(300_000, 300_000, 300_000), 0, SECOND / 10);
      new SimCluster(cluster.simulation)
          .network(
              Map.of(
                  new DirectedLink(first, second), lossy, new DirectedLink(second, first), lossy));

      assertThat(cluster.await("complete")).isEqualTo("true");
    }
  }

  @Test
  void aKillClosesConnectionsAndRefusesNewOnes() throws IOException {
    try (TestCluster cluster = start(2, "stream")) {
      cluster.await("complete");
      cluster.simulation.node(1).kill();

      assertThat(cluster.await("end")).isEqualTo("-1");
      assertThat(cluster.await("crash")).contains("ConnectException");
    }
  }

  @Test
  void aPowerLossLeavesConnectionsOpen() throws IOException {
    try (TestCluster cluster = start(2, "stream")) {
      cluster.await("complete");
      cluster.simulation.node(1).losePower();
      cluster.simulation.run(60 * SECOND);

      assertThat(cluster.lines).isEmpty();
    }
  }

  @Test
  void aBlockedWriterLearnsOfARestart() throws IOException {
    try (TestCluster cluster = start(2, "flood")) {
      cluster.await("accepted");
      cluster.simulation.run(5 * SECOND);
      cluster.simulation.node(1).losePower();
      cluster.simulation.node(1).start();

      assertThat(cluster.await("crash")).contains("Broken pipe");
    }
  }

  @Test
  void aOneWayLinkEstablishesNoConnection() throws IOException {
    try (TestCluster cluster = start(2, "flood")) {
      DirectedLink replies =
          new DirectedLink(
              new Party.Member(NodeId.numbered(1)), new Party.Member(NodeId.numbered(2)));
      new SimCluster(cluster.simulation)
          .network(
              Map.of(
                  replies, new LinkState.Unreliable(new LinkState.Chances(1_000_000, 0, 0), 0, 0)));
      cluster.simulation.run(5 * SECOND);

      assertThat(cluster.lines).isEmpty();
    }
  }

  private static List<String> race(long seed) throws IOException {
    try (TestCluster cluster = start(1, seed, PowerLossPolicy.EXT4, "race", "-")) {
      return List.of(cluster.await("order"), cluster.await("values"));
    }
  }

  @Test
  void theSeedDeterminesTheScheduleInAnyJvm() throws IOException {
    List<List<String>> runs = List.of(race(1), race(2), race(3), race(4));
    TestCluster.stopJvms();

    assertThat(List.of(race(4), race(3), race(2), race(1))).isEqualTo(runs.reversed());
    assertThat(runs.stream().map(List::getFirst).distinct()).hasSizeGreaterThan(1);
  }

  @Test
  void reportsADeadlockWithItsThreadsAndLocks() throws IOException {
    try (TestCluster cluster = start(1, "deadlock")) {
      assertThat(cluster.await("No Deadlock"))
          .contains(
              "'main' waits for a java.lang.Object that is locked by 'other'",
              "ReentrantLock",
              "Programs.deadlock");
    }
  }

  @Test
  void reportsAnExceptionThatEndsTheProcess() throws IOException {
    try (TestCluster cluster = start(1, "exception")) {
      assertThat(cluster.await("crash"))
          .contains("IllegalStateException: broken", "Programs.main", "code 1");
    }
  }

  @Test
  void reportsAnExceptionThatOnlyResemblesARefusal() throws IOException {
    try (TestCluster cluster = start(1, "fallback")) {
      assertThat(cluster.await("crash")).contains("its own words");
    }
  }

  private static void assertAborts(String program, Path argument, String... texts)
      throws IOException {
    try (TestCluster cluster = start(1, 1, PowerLossPolicy.EXT4, program, argument.toString())) {
      assertThatThrownBy(() -> cluster.simulation.run(SECOND))
          .isInstanceOf(AdapterException.class)
          .hasMessageContainingAll(texts);
    }
  }

  @Test
  void nativeCodeIsNotAFinding() throws IOException {
    assertAborts("native", Path.of("-"), "native code", "rocksdbjni");
  }

  @Test
  void neverWritesARealFile(@TempDir Path folder) throws IOException {
    assertAborts("real-file", folder.resolve("file"), "outside its data directory");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void namesAThreadThatBlocksForReal(@TempDir Path folder) throws Exception {
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();

    assertAborts("real-block", pipe, "the thread 'main' is stuck", "Programs.main");
  }

  @Test
  void otherGapsInTheModelAreNotFindings() throws IOException {
    assertAborts("child", Path.of("-"), "code 1", "the child process [hostname]");
    assertAborts("foreign", Path.of("-"), "native code");
    assertAborts("log-file", Path.of("-"), "FileHandler");
  }

  @Test
  void aThreadThatJoinsItselfIsNotADeadlock() throws IOException {
    try (TestCluster cluster = start(1, "join-self")) {
      cluster.simulation.run(60 * SECOND);

      assertThat(cluster.lines).isEmpty();
    }
  }

  private static List<String> jvmState() throws IOException {
    try (TestCluster cluster = start(1, "jvm-state")) {
      cluster.await("done");
      return cluster.lines;
    }
  }

  @Test
  void aProcessSeesNothingOfEarlierOnes() throws IOException {
    List<String> first = jvmState();

    assertThat(jvmState()).isEqualTo(first);
  }

  @Test
  void idleThreadsDoNotKeepMissingTheirTimeouts() throws IOException {
    try (TestCluster cluster = start(1, "late-signals")) {
      assertThat(Integer.parseInt(cluster.await("timeouts"))).isGreaterThan(40);
    }
  }
}
