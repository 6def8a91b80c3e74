package dev.labrys.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.machine.KernelLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests kernel-level partitions between nodes. Skipped where they are unsupported.
@Tag("night-clusters")
@Timeout(300)
final class KernelCutTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);
  private static final NodeId N3 = NodeId.numbered(3);
  private static final Map<DirectedLink, LinkState> FIRST_FROM_SECOND =
      Map.of(
          DirectedLink.between(N1, N2),
          LinkState.Blocked.HELD,
          DirectedLink.between(N2, N1),
          LinkState.Blocked.HELD);

  @TempDir private Path folder;

  @BeforeAll
  static void assumeKernelDropsPackets() {
    Namespaces.unavailableReason()
        .or(() -> KernelLinks.probe().unsupportedReason(Capability.CUT_LINKS))
        .ifPresent(Assumptions::abort);
  }

  private ProcessOptions options() {
    return ProcessOptions.of(folder.resolve("run"), 3);
  }

  @Test
  void cutBlocksAllDataUntilHealed() throws IOException {
    try (KernelLinks links = KernelLinks.begin();
        ProcessCluster cluster =
            ProcessCluster.start(
                options().withLinks(links).in(ProcessOptions.Network.NAMESPACES),
                new PingProgram())) {
      PingProgram.awaitHeard(cluster, N1, N2);
      PingProgram.awaitHeard(cluster, N1, N3);

      cluster.network(FIRST_FROM_SECOND);

      assertThat(PingProgram.hears(cluster, N1, N2)).isFalse();
      assertThat(PingProgram.hears(cluster, N2, N1)).isFalse();

      PingProgram.awaitHeard(cluster, N1, N3);
      PingProgram.awaitHeard(cluster, N2, N3);

      cluster.network(Map.of());

      PingProgram.awaitHeard(cluster, N1, N2);
      assertThat(links.used()).hasValue(FIRST_FROM_SECOND.keySet());
    }
  }

  @Test
  void rejectsUnsupportedFaultWithReason() throws IOException {
    try (KernelLinks links = KernelLinks.begin();
        ProcessCluster cluster =
            ProcessCluster.start(
                options().withLinks(links).in(ProcessOptions.Network.NAMESPACES),
                new PingProgram())) {
      assertThat(cluster.capabilities().has(Capability.CUT_LINKS)).isTrue();
      assertThat(cluster.capabilities().unsupportedReason(Capability.CUT_ONE_WAY).orElseThrow())
          .contains("stalls TCP in both");
      assertThat(cluster.capabilities().unsupportedReason(Capability.DROP_MESSAGES).orElseThrow())
          .contains("retransmits");
      assertThatThrownBy(
              () -> cluster.network(Map.of(DirectedLink.between(N1, N2), LinkState.Blocked.HELD)))
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContaining("stalls TCP in both");
    }
  }

  @Test
  void cannotDistinguishNodesWithSameAddress() throws IOException {
    try (KernelLinks links = KernelLinks.begin()) {
      assertThatThrownBy(() -> ProcessCluster.start(options().withLinks(links), new PingProgram()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("each node to have its own address");
    }
  }
}
