package dev.labrys.system.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeState;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.Incident;
import dev.labrys.raft.store.Datum;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Real servers that are short of what the machine has. What is not possible here is skipped,
/// saying why.
@ParameterizedClass
@EnumSource(RealCluster.Deployment.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
final class LimitFaultsTest {
  private static final Seed SEED = new Seed(20_267);
  private static final int LETTERS = 500_000;

  @Parameter private RealCluster.Deployment deployment = RealCluster.Deployment.PROCESSES;

  @TempDir private static Path folder;
  private final List<Socket> newcomers = new ArrayList<>();
  private @Nullable RealCluster started;
  private List<NodeId> nodes = List.of();
  private NodeId first = NodeId.numbered(1);

  @BeforeParameterizedClassInvocation
  void start() throws IOException {
    RealCluster three =
        RealCluster.start(
            deployment,
            folder.resolve(deployment.name()),
            Links.direct(),
            Set.of(NodeProvision.LIMITS),
            List.of());
    nodes = three.members();
    started = three;
    first = nodes.getFirst();
    three.raft().write(nodes, 1);
  }

  @AfterParameterizedClassInvocation
  void end() throws IOException {
    for (Socket each : newcomers) {
      each.close();
    }
    if (started != null) {
      started.close();
    }
  }

  private RealCluster three() {
    return Objects.requireNonNull(started);
  }

  private void assertThatAllHave(int value) {
    three().raft().write(nodes, value);
    for (NodeId each : nodes) {
      assertThat(three().raft().read(each)).isEqualTo(RaftNodes.found(value));
    }
  }

  private ServerProcess server() {
    return ServerProcess.find(three().raft().ports().apply(first));
  }

  @Test
  void aNodeWithLittleTimeOfAProcessorIsThrottledUntilItIsHealed() throws IOException {
    three().assume(Capability.LIMIT_CPU);
    ServerProcess server = server();
    try (Ordeal ordeal = new Ordeal(three().cluster(), nodes, SEED)) {
      long before = server.throttled();
      ordeal.play("0s.. cpu-limit:target=n1,share=5%");
      ordeal.await(Incident.Phase.IN_FORCE, 1);

      RaftNodes.until(
          "n1 is throttled",
          () -> {
            three().raft().status(first);
            return server.throttled() > before + 5;
          });
      ordeal.heal();
      long healed = server.throttled();
      assertThatAllHave(2);
      assertThat(server.throttled()).isEqualTo(healed);
    }
  }

  @Test
  void aNodeThatTakesMoreMemoryThanItIsLeftIsEndedAndComesBack() throws IOException {
    three().assume(Capability.LIMIT_MEMORY);
    try (Ordeal ordeal = new Ordeal(three().cluster(), nodes, SEED)) {
      ordeal.play("0s.. memory-limit:target=n1,room=0B");
      ordeal.await(Incident.Phase.IN_FORCE, 1);

      for (int key = 0; three().cluster().state(first) == NodeState.RUNNING; key++) {
        three().raft().write(nodes, "key" + key, Datum.of("x".repeat(LETTERS)));
      }
      ordeal.heal();
      assertThat(ordeal.details(Incident.Phase.HEALED))
          .containsExactly("the kernel killed n1 for exceeding its memory limit");
      assertThatAllHave(3);
    }
  }

  @Test
  void aNodeThatMakesDoWithItsMemoryIsNotEndedEvenWhenItIsHealed() throws IOException {
    three().assume(Capability.LIMIT_MEMORY);
    ServerProcess server = server();
    try (Ordeal ordeal = new Ordeal(three().cluster(), nodes, SEED)) {
      ordeal.play("0s.. memory-limit:target=n1,room=256MiB");
      ordeal.await(Incident.Phase.IN_FORCE, 1);
      assertThatAllHave(6);
      ordeal.heal();
      assertThat(server()).isEqualTo(server);
    }
  }

  /// It may also have to open a file, and end.
  @Test
  void aNodeWithoutDescriptorsAcceptsNoConnectionsUntilHealed() throws IOException {
    three().assume(Capability.LIMIT_DESCRIPTORS);
    String defaults = server().maxFiles();
    try (Ordeal ordeal = new Ordeal(three().cluster(), nodes, SEED)) {
      ordeal.play("0s.. no-descriptors:target=n1");
      ordeal.await(Incident.Phase.IN_FORCE, 1);

      // What was being closed makes room for as many.
      RaftNodes.until(
          "n1 says so",
          () -> {
            knock();
            return log().contains("accept-failed") || log().contains("storage-failed");
          });
      assertThat(log()).contains("Too many open files");
      ordeal.heal();
      assertThat(three().raft().status(first)).isPresent();
      assertThat(server().maxFiles()).isEqualTo(defaults);
      assertThatAllHave(4);
    }
  }

  /// Connects to the first node, unless it has ended.
  private void knock() {
    Address clients = three().raft().ports().apply(first);
    try {
      newcomers.add(new Socket(clients.host(), clients.port()));
    } catch (IOException ended) {
      // As it may.
    }
  }

  private String log() {
    try {
      return Files.readString(three().cluster().log(first).orElseThrow());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /// Limits come and go with other faults, and a node that starts is not held back.
  @Test
  void limitsOverlapWithOtherFaults() throws IOException {
    three().assume(Capability.LIMIT_CPU);
    try (Ordeal ordeal = new Ordeal(three().cluster(), nodes, SEED)) {
      ordeal.play(
          "0s.. cpu-limit:target=all,share=10%",
          "0s..1s no-descriptors:target=n1",
          "200ms..800ms stall-timers:target=n1",
          "300ms..700ms pause:target=n2",
          "400ms..600ms kill:target=n3",
          "500ms.. memory-limit:target=n2,room=64MiB");
      ordeal.await(Incident.Phase.HEALED, 4);
      ordeal.heal();
    }
    assertThatAllHave(5);
  }
}
