package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.HttpProbe;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.KernelLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests kernel packet faults between containers and their clients. Skipped where they are
/// unsupported.
@Tag("night-clusters")
@Timeout(300)
final class KernelLinksTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);
  private static final NodeId N3 = NodeId.numbered(3);
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final HttpProbe HTTP = new HttpProbe(Duration.ofSeconds(2));

  @TempDir private Path folder;

  /// Returns whether a client can reach `to` through `from`.
  private static boolean hears(ContainerCluster cluster, NodeId from, NodeId to) {
    return HTTP.succeeds(
        cluster.address(from, new Party.Clients()),
        "/ask/" + cluster.address(to, new Party.Member(from)));
  }

  private static void awaitHeard(ContainerCluster cluster, NodeId from, NodeId to) {
    long deadline = System.nanoTime() + TIMEOUT_NANOS;
    while (!hears(cluster, from, to)) {
      assertThat(System.nanoTime()).as("timeout").isLessThan(deadline);
    }
  }

  @Test
  void cutBlocksAllDataUntilHealed() throws IOException {
    KernelLinks.probe().unsupportedReason(Capability.CUT_LINKS).ifPresent(Assumptions::abort);
    Engine engine = Engine.find();
    try (KernelLinks links = KernelLinks.begin();
        ContainerCluster cluster =
            ContainerCluster.start(
                engine,
                TestImage.ensure(engine),
                ClusterOptions.of(folder, 3).withLinks(links),
                TestProgram.RECORDING_SERVER)) {
      awaitHeard(cluster, N1, N2);

      cluster.network(
          Map.of(
              DirectedLink.between(N1, N2),
              LinkState.Blocked.HELD,
              DirectedLink.between(N2, N1),
              LinkState.Blocked.HELD));

      assertThat(hears(cluster, N1, N2)).isFalse();

      // A node blocks until its request is answered, so n1 is busy now.
      awaitHeard(cluster, N3, N2);

      cluster.network(
          Map.of(
              DirectedLink.toNode(N3),
              LinkState.Blocked.HELD,
              DirectedLink.toClients(N3),
              LinkState.Blocked.HELD));

      assertThat(links.used().orElseThrow()).contains(DirectedLink.between(N1, N2));
      assertThat(HTTP.succeeds(cluster.address(N3, new Party.Clients()), "/starts")).isFalse();

      awaitHeard(cluster, N2, N3);

      cluster.network(Map.of());

      awaitHeard(cluster, N1, N2);
      awaitHeard(cluster, N3, N2);
    }
  }

  @Test
  void dropsPacketsUntilHealed() throws IOException {
    KernelLinks.probe().unsupportedReason(Capability.DROP_PACKETS).ifPresent(Assumptions::abort);
    Engine engine = Engine.find();
    try (KernelLinks links = KernelLinks.begin();
        ContainerCluster cluster =
            ContainerCluster.start(
                engine,
                TestImage.ensure(engine),
                ClusterOptions.of(folder, 2).withLinks(links),
                TestProgram.RECORDING_SERVER)) {
      awaitHeard(cluster, N1, N2);

      cluster.network(Map.of(DirectedLink.between(N1, N2), new LinkState.Lossy(999_999, 0, 0)));
      assertThat(hears(cluster, N1, N2)).isFalse();

      cluster.network(Map.of());
      awaitHeard(cluster, N1, N2);
    }
  }
}
