package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.HttpProbe;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// All tests share one cluster, and each injects faults into a different node.
@Tag("night-clusters")
@Timeout(120)
final class ContainerClusterTest {
  private static final NodeId KILLED = NodeId.numbered(1);
  private static final NodeId PAUSED = NodeId.numbered(2);
  private static final NodeId ASKED_TO_STOP = NodeId.numbered(3);
  private static final NodeId FAILING = NodeId.numbered(4);
  private static final Party CLIENT = new Party.Clients();

  @TempDir private static Path folder;
  private static ContainerCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    Engine engine = Engine.find();
    cluster =
        ContainerCluster.start(
            engine,
            TestImage.ensure(engine),
            ClusterOptions.of(folder, 4),
            TestProgram.RECORDING_SERVER);
  }

  @AfterAll
  static void nothingIsLeftBehind() throws IOException {
    Engine engine = Engine.find();
    assertThat(RunResources.of(engine, cluster.run())).hasSizeGreaterThan(8);
    cluster.act(NodeAction.PAUSE, KILLED);

    cluster.close();
    cluster.close();

    assertThat(RunResources.of(engine, cluster.run())).isEmpty();
  }

  private static String ask(NodeId node, String path) throws IOException {
    return Http.get(cluster.address(node, CLIENT), path);
  }

  @Test
  void findsOutWhatTheEngineCanMountWithoutCreatingIt() throws IOException {
    Engine engine = Engine.find();
    Image image = TestImage.ensure(engine);
    ResourceLabels run = ResourceLabels.begin();
    Path missing = folder.resolve("missing");

    assertThat(NewContainer.canMount(engine, run, image, folder)).isTrue();
    assertThat(NewContainer.canMount(engine, run, image, missing)).isFalse();
    assertThat(missing).doesNotExist();
    assertThat(RunResources.of(engine, run.id())).isEmpty();
  }

  @Test
  void assignsDistinctAddresses() {
    assertThat(
            cluster.nodes().stream()
                .flatMap(node ->
                    Stream.of(
                        cluster.address(node, CLIENT),
                        cluster.directAddress(node, Program.PEER_PORT))))
        .doesNotHaveDuplicates()
        .hasSize(8);
  }

  @Test
  void killedNodeKeepsDataAndAddresses() throws IOException {
    Address client = cluster.address(KILLED, CLIENT);
    Address peer = cluster.address(KILLED, new Party.Member(ASKED_TO_STOP));
    assertThat(Http.get(client, "/starts")).isEqualTo("1");

    cluster.act(NodeAction.KILL, KILLED);
    assertThat(cluster.state(KILLED)).isEqualTo(NodeState.STOPPED);
    cluster.act(NodeAction.KILL, KILLED);
    cluster.act(NodeAction.START, KILLED);
    cluster.act(NodeAction.START, KILLED);

    assertThat(cluster.state(KILLED)).isEqualTo(NodeState.RUNNING);
    assertThat(cluster.address(KILLED, CLIENT)).isEqualTo(client);
    assertThat(Http.get(client, "/starts")).isEqualTo("2");
    assertThat(ask(KILLED, "/ask/" + peer)).isEqualTo("2");
    assertThat(cluster.data(KILLED).stream())
        .allSatisfy(data -> assertThat(data.resolve("starts")).hasContent("started\nstarted"));
    assertThat(cluster.log(KILLED).orElseThrow())
        .content()
        .containsSubsequence("READY", "READY")
        .contains("this is on standard error")
        .doesNotContain("BYE");
  }

  @Test
  void findsHostProcessesOfNode() throws IOException {
    cluster.capabilities().unsupportedReason(Capability.WIPE_FILES).ifPresent(Assumptions::abort);

    assertThat(cluster.node(KILLED).processes()).isNotEmpty().allMatch(ProcessHandle::isAlive);
  }

  @Test
  void pausedNodeDoesNotRespond() throws IOException {
    HttpProbe probe = new HttpProbe(Duration.ofSeconds(1));
    Address address = cluster.address(PAUSED, CLIENT);

    cluster.act(NodeAction.PAUSE, PAUSED);
    cluster.act(NodeAction.PAUSE, PAUSED);
    assertThat(cluster.state(PAUSED)).isEqualTo(NodeState.PAUSED);
    assertThat(probe.succeeds(address, "/starts")).isFalse();
    cluster.act(NodeAction.START, PAUSED);
    assertThat(cluster.state(PAUSED)).isEqualTo(NodeState.PAUSED);
    cluster.act(NodeAction.RESUME, PAUSED);
    cluster.act(NodeAction.RESUME, PAUSED);

    assertThat(cluster.state(PAUSED)).isEqualTo(NodeState.RUNNING);
    assertThat(Http.get(address, "/starts")).isEqualTo("1");
    cluster.act(NodeAction.PAUSE, PAUSED);
    cluster.act(NodeAction.KILL, PAUSED);
    assertThat(cluster.state(PAUSED)).isEqualTo(NodeState.STOPPED);
  }

  @Test
  void stopsNodeGracefully() throws IOException {
    cluster.act(NodeAction.PAUSE, ASKED_TO_STOP);
    cluster.act(NodeAction.STOP, ASKED_TO_STOP);

    assertThat(cluster.state(ASKED_TO_STOP)).isEqualTo(NodeState.STOPPED);
    assertThat(cluster.log(ASKED_TO_STOP).orElseThrow()).content().endsWith("BYE\n");
    cluster.act(NodeAction.STOP, ASKED_TO_STOP);
    cluster.act(NodeAction.PAUSE, ASKED_TO_STOP);
    assertThat(cluster.state(ASKED_TO_STOP)).isEqualTo(NodeState.STOPPED);
  }

  @Test
  void distinguishesExitFromKill() throws IOException {
    cluster.act(NodeAction.KILL, FAILING);
    cluster.act(NodeAction.START, FAILING);
    assertThat(cluster.takeUnexpectedExits(FAILING)).isEmpty();

    assertThatThrownBy(() -> ask(FAILING, "/fail")).isInstanceOf(IOException.class);
    while (cluster.state(FAILING) != NodeState.STOPPED) {
      Thread.onSpinWait();
    }
    cluster.act(NodeAction.START, FAILING);

    assertThat(cluster.takeUnexpectedExits(FAILING))
        .singleElement()
        .satisfies(exit -> {
          assertThat(exit.code()).hasValue(3);
          assertThat(exit.output()).contains("READY");
        });
  }

  @Test
  void rejectsMissingCapabilityWithReason() {
    assertThat(cluster.capabilities().has(Capability.PAUSE)).isTrue();
    assertThat(cluster.capabilities().unsupportedReason(Capability.SHIFT_CLOCK)).isPresent();
    assertThatThrownBy(() -> cluster.state(NodeId.numbered(9)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("n9");
    assertThatThrownBy(() -> cluster.directAddress(KILLED, "admin"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(List.of("client", "peer").toString());
  }
}
