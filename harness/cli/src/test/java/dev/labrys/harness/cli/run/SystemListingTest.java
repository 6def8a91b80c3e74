package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.nemesis.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class SystemListingTest {
  private static final Path HERE = Path.of("");

  /// Returns the output before and after the heading of the impossible faults.
  private static List<String> list(String arguments) {
    CommandLineResult result = CommandLineResult.in(HERE, ("run --list " + arguments).split(" "));
    assertThat(result.exitCode()).as(result.err()).isZero();
    return List.of(result.out().split("Faults that are impossible", -1));
  }

  @Test
  void describesPossibleFaults() {
    assertThat(list("labrys-raft").getFirst())
        .contains(FaultKind.KILL.description() + " [stops-process", "  stall-timers ");
  }

  @Test
  void explainsMachineDependentFaults() throws IOException {
    Optional<String> reason =
        NodeConditionInjector.probe().unsupportedReason(Capability.LOSE_UNSYNCED_WRITES);

    assertThat(list("labrys-raft").get(reason.isEmpty() ? 0 : 1)).contains("  power-loss ");
  }

  @Test
  void simulationHasNoPacketOrWallClockFaults() {
    assertThat(list("--deploy simulation").getLast())
        .contains("  lose-packets ", "  clock-jump ")
        .doesNotContain("  kill ");
  }

  @Test
  @Tag("night-clusters")
  void dependsOnTheSystem() {
    List<String> parts = list("etcd");

    assertThat(parts.getFirst()).contains("  kill ", "  reads=", "  clock-jump ");
    assertThat(parts.getLast()).contains("  unreliable ", "  snapshot ");
  }
}
