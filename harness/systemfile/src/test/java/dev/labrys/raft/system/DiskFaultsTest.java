package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.record.FaultPhase;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests disk faults on real servers.
@Tag("night-clusters")
final class DiskFaultsTest {
  private static final long MILLI = 1_000_000;

  @Nested
  @ParameterizedClass
  @MethodSource("dev.labrys.raft.system.RealCluster#deployments")
  final class Traced extends DiskFaultsContract {
    @Override
    boolean hasDisks() {
      return false;
    }

    @Test
    void failedSyncStopsServersWithoutDataLoss() throws IOException {
      assertThatAllEnd("disk-error:target=all", "Input/output error", 0);
    }

    @Test
    void readOnlyDiskStopsServersWithoutDataLoss() throws IOException {
      assertThatAllEnd("disk-read-only:target=all", "Read-only file system", 0);
    }

    /// A stalled disk does not prevent killing or pausing a node.
    @Test
    void stallOverlapsWithOtherFaults() throws IOException {
      try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
        driver.play(
            "0s.. disk-stall:target=one",
            "100ms..1s pause:target=all",
            "1500ms..2s kill:target=all");
        driver.await(FaultPhase.HEALED, 2);
        driver.heal();
      }
      three.raft().write(nodes, 2);
      assertThatAllHave(2);
    }

    @Test
    void slowDiskDelaysWrites() throws IOException {
      try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
        // Short enough to allow elections, since a busy machine may depose the leader.
        driver.play("0s.. disk-slow:target=all,delay=100ms");
        driver.await(FaultPhase.IN_FORCE, 1);

        long start = System.nanoTime();
        three.raft().write(nodes, 2);
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(100 * MILLI);
        driver.heal();
      }
      assertThatAllHave(2);
    }
  }

  /// Skipped without root.
  @Nested
  @ParameterizedClass
  @MethodSource("deployments")
  final class OnDevices extends DiskFaultsContract {
    /// Containers, and at night also processes.
    static List<RealCluster.Deployment> deployments() {
      return RealCluster.isContainerNight()
          ? RealCluster.deployments()
          : List.of(RealCluster.Deployment.CONTAINERS);
    }

    @Override
    boolean hasDisks() {
      return true;
    }

    @Test
    void fullDiskStopsServersWithoutDataLoss() throws IOException {
      assertThatAllEnd("disk-full:target=all", "No space left on device", 10);
    }

    @Test
    void acknowledgedWritesSurviveAClusterWidePowerLoss() throws IOException {

      try (NemesisDriver driver = new NemesisDriver(three.cluster(), nodes, SEED)) {
        IntStream.rangeClosed(2, 50).forEach(value -> three.raft().write(nodes, value));
        driver.play("0s..1s power-loss:target=all");
        driver.await(FaultPhase.HEALED, 1);
        assertThatAllHave(50);

        driver.heal();
      }
      three.raft().write(nodes, 51);
      assertThatAllHave(51);
    }
  }
}
