package dev.labrys.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.labrys.cluster.Bridge;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.LocalHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the packet filter in a dedicated network namespace. Skipped where that is unsupported.
@Tag("night-clusters")
@Timeout(120)
final class PacketFilterTest {
  private Process keeper;
  private Path namespace;

  @BeforeEach
  void start() throws IOException {
    PacketFilter.dropProblem(LocalHost.INSTANCE).ifPresent(Assumptions::abort);
    keeper = new ProcessBuilder("unshare", "--net", "--", "sh", "-c", "echo ready; cat").start();
    assertThat(keeper.inputReader().readLine()).isEqualTo("ready");
    namespace = Path.of("/proc", "" + keeper.pid(), "ns", "net");
  }

  @AfterEach
  void end() {
    if (keeper != null) {
      keeper.destroyForcibly().onExit().join();
    }
  }

  private String nft(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("nsenter", "--net=" + namespace, "--", "nft"));
    command.addAll(List.of(words));
    return new ExternalCommand(command).output();
  }

  static PacketFilter.Rule cut(String source) {
    return new PacketFilter.Rule(
        DirectedLink.between(NodeId.numbered(1), NodeId.numbered(2)),
        PacketFilter.match("saddr", source),
        PacketFilter.ALL,
        false);
  }

  private PacketFilter filter(HostLease lease) {
    return PacketFilter.on(new Bridge("unused", Optional.of(namespace)), lease);
  }

  @Test
  void aFailedChangeLeavesThePreviousRules() throws IOException {
    try (HostLease lease = HostLease.local()) {
      PacketFilter filter = filter(lease);
      filter.replace(List.of(cut("192.0.2.1")), new LinkedHashMap<>());

      assertThatIOException()
          .isThrownBy(
              () -> filter.replace(List.of(cut("192.0.2.2"), cut("/")), new LinkedHashMap<>()));

      assertThat(nft("list", "ruleset")).contains("192.0.2.1").doesNotContain("192.0.2.2");
    }
    assertThat(nft("list", "tables")).isEmpty();
  }

  @Test
  void noticesThatAnotherProgramHasFlushedTheRules() throws IOException {
    try (HostLease lease = HostLease.local()) {
      PacketFilter filter = filter(lease);
      filter.replace(List.of(cut("192.0.2.1")), new LinkedHashMap<>());
      nft("flush", "ruleset");

      assertThatIOException().isThrownBy(() -> filter.replace(List.of(), new LinkedHashMap<>()));
    }
  }

  @Test
  void disappearsWithKilledRunner() throws IOException {
    Process runner = KillableRunner.start(PacketFilterRunner.class, namespace.toString());
    try {
      assertThat(nft("list", "tables")).startsWith("table bridge labrys_");
    } finally {
      runner.destroyForcibly().onExit().join();
    }

    assertThat(Await.until(Duration.ofMinutes(1), () -> nft("list", "tables").isEmpty())).isTrue();
  }
}
