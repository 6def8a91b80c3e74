package dev.labrys.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.terminal.CommandLineResult;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.container.ContainersUnavailable;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.machine.MachineConditions;
import dev.labrys.nemesis.FaultKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class FaultsCommandTest {
  private static final Path HERE = Path.of("");

  @Test
  void listsEveryFaultByOptionName() {
    CommandLineResult result = CommandLineResult.in(HERE, "faults", "--deploy", "processes");

    assertThat(result.exitCode()).isZero();
    assertThat(result.err()).isEmpty();
    assertThat(result.out()).hasLineCount(FaultKind.values().length);
    for (FaultKind kind : List.of(FaultKind.ISOLATE, FaultKind.KILL, FaultKind.PAUSE)) {
      assertThat(result.out())
          .contains("processes   %-15s yes             %s".formatted(kind, kind.description()));
    }
    assertThat(result.out()).contains("processes   stall-timers    system support  Prevents");
    assertThat(result.out()).doesNotContain("clock-jump      yes");
  }

  /// A fault that needs root or a package is either available, or listed with the reason.
  @Test
  void explainsMachineDependentFaults() {
    Optional<String> reason =
        MachineConditions.probe().unsupportedReason(Capability.LOSE_UNSYNCED_WRITES);

    String out = CommandLineResult.in(HERE, "faults", "--deploy", "processes").out();

    assertThat(out)
        .contains(
            reason.isEmpty()
                ? "processes   power-loss      yes "
                : "processes   power-loss      no ");
  }

  @Test
  void simulationHasNoPacketOrWallClockFaults() {
    CommandLineResult result = CommandLineResult.in(HERE, "faults", "--deploy", "simulation");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out().lines().filter(line -> line.contains(" no  ")))
        .extracting(line -> line.split(" +")[1])
        .containsExactly("lose-packets", "clock-jump", "clock-drift", "clock-strobe");
  }

  @Test
  void explainsMissingEngine() {
    CommandLineResult result = CommandLineResult.in(HERE, "faults", "--deploy", "containers");

    try {
      Engine.find();
      assertThat(result.exitCode()).isZero();
    } catch (ContainersUnavailable missing) {
      assertThat(result.exitCode()).isEqualTo(69);
      assertThat(result.err()).contains(missing.getMessage());
    }
  }

  @Test
  @Tag("full")
  void doesNotListFaultThatSystemRejects() {
    CommandLineResult listed =
        CommandLineResult.in(HERE, "faults", "--system", "etcd", "--deploy", "processes");

    assertThat(listed.exitCode()).as(listed.err()).isZero();
    assertThat(listed.out())
        .contains("kill            yes ", "clock-jump      no ", "stall-timers    no ");
  }

  @Test
  void unknownSystemIsUsageError() {
    CommandLineResult result = CommandLineResult.in(HERE, "faults", "--system", "etdc");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("unknown system 'etdc'");
  }
}
