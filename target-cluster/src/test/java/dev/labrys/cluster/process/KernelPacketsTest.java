package dev.labrys.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.machine.KernelLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests kernel-level packet loss and delay between nodes. Skipped where it is unsupported.
@Tag("night-clusters")
@Timeout(300)
final class KernelPacketsTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);
  private static final DirectedLink WAY = DirectedLink.between(N1, N2);
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  @TempDir private Path folder;

  @BeforeAll
  static void assumeKernelLinks() {
    Namespaces.unavailableReason()
        .or(() -> KernelLinks.probe().unsupportedReason(Capability.DROP_PACKETS))
        .ifPresent(Assumptions::abort);
  }

  private ProcessCluster start(KernelLinks links) throws IOException {
    return ProcessCluster.start(
        ProcessOptions.of(folder.resolve("run"), 2)
            .withLinks(links)
            .in(ProcessOptions.Network.NAMESPACES),
        new PingProgram());
  }

  @Test
  void losesPacketsAtTheGivenRate() throws IOException {
    try (KernelLinks links = KernelLinks.begin();
        ProcessCluster cluster = start(links)) {
      PingProgram.awaitHeard(cluster, N1, N2);

      cluster.network(Map.of(WAY, new LinkState.Lossy(999_999, 0, 0)));
      assertThat(PingProgram.hears(cluster, N1, N2)).isFalse();

      cluster.network(Map.of(WAY, new LinkState.Lossy(200_000, 0, 0)));
      PingProgram.awaitHeard(cluster, N1, N2);

      cluster.network(Map.of());
      assertThat(cluster.usedLinks()).hasValue(Set.of(WAY));
    }
  }

  @Test
  void delaysPacketsOfOpenConnectionUntilHealed() throws IOException {
    Duration delay = Duration.ofMillis(200);
    try (KernelLinks links = KernelLinks.begin();
        ProcessCluster cluster = start(links)) {
      PingProgram.awaitHeard(cluster, N1, N2);

      cluster.network(Map.of(WAY, new LinkState.Delayed(delay.toNanos(), 0)));
      assertThat(roundTrip(cluster)).isGreaterThanOrEqualTo(delay);

      cluster.network(Map.of());
      assertThat(cluster.usedLinks()).hasValue(Set.of(WAY));
      assertThat(
              Await.until(
                  Duration.ofNanos(TIMEOUT_NANOS), () -> roundTrip(cluster).compareTo(delay) < 0))
          .isTrue();
    }
  }

  @Test
  void throttlesPacketsAndCountsTheirBytes() throws IOException {
    try (KernelLinks links = KernelLinks.begin();
        ProcessCluster cluster = start(links)) {
      PingProgram.awaitHeard(cluster, N1, N2);
      long before = cluster.receivedBytes(N2).orElseThrow();

      // The headers of a packet alone take a tenth of a second.
      cluster.network(Map.of(WAY, new LinkState.Throttled(500, Optional.empty())));

      assertThat(roundTrip(cluster)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
      assertThat(cluster.receivedBytes(N2).orElseThrow()).isGreaterThan(before);
    }
  }

  private static Duration roundTrip(ProcessCluster cluster) throws IOException {
    long start = System.nanoTime();
    PingProgram.awaitHeard(cluster, N1, N2);
    return Duration.ofNanos(System.nanoTime() - start);
  }
}
