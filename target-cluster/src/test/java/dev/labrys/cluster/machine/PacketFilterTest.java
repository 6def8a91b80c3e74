package dev.labrys.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.ExternalCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the packet filter of a runner in another process, in a dedicated network namespace.
/// Skipped where that is unsupported.
@Tag("night-clusters")
@Timeout(120)
final class PacketFilterTest {
  private Process keeper;
  private Path namespace;
  private Process runner;

  @BeforeEach
  void start() throws IOException {
    PacketFilter.unavailableReason().ifPresent(Assumptions::abort);
    keeper = new ProcessBuilder("unshare", "--net", "--", "sh", "-c", "echo ready; cat").start();
    assertThat(keeper.inputReader().readLine()).isEqualTo("ready");
    namespace = Path.of("/proc", "" + keeper.pid(), "ns", "net");
    runner = KillableRunner.start(PacketFilterRunner.class, namespace.toString());
  }

  @AfterEach
  void end() {
    for (Process each : new Process[] {runner, keeper}) {
      if (each != null) {
        each.destroyForcibly().onExit().join();
      }
    }
  }

  private String nft(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("nsenter", "--net=" + namespace, "--", "nft"));
    command.addAll(List.of(words));
    return new ExternalCommand(command).output();
  }

  @Test
  void survivesFlushByOtherProcess() throws IOException {
    nft("flush", "ruleset");

    assertThat(nft("list", "tables")).startsWith("table bridge labrys_").hasLineCount(1);
  }

  @Test
  void disappearsWithKilledRunner() throws IOException {
    List<ProcessHandle> owners = runner.descendants().toList();

    runner.destroyForcibly().onExit().join();

    assertThat(owners).isNotEmpty().allSatisfy(owner -> owner.onExit().join());
    assertThat(nft("list", "tables")).isEmpty();
  }
}
