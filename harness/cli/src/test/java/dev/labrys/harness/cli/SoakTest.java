package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.harness.cli.terminal.Soak;
import dev.labrys.nemesis.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs with one fault each, half of which are killed. Checks that `labrys clean` removes all
/// leftovers, and that the file system is intact.
///
/// By default, it performs three runs. The night tier performs 400, cycling through all faults,
/// which takes an hour.
@Tag("night-soak")
@Isolated("It looks for leftovers on the whole machine.")
final class SoakTest {
  private static final List<FaultKind> FEW =
      List.of(FaultKind.DISK_STALL, FaultKind.CLOCK_JUMP, FaultKind.LOSE_PACKETS);

  @TempDir private Path folder;

  @Test
  void leavesNothingBehindAndMachineIntact() throws IOException {
    Optional<String> message =
        NodeConditionInjector.probe().unsupportedReason(Capability.FILL_DISK);
    Assumptions.assumeTrue(message.isEmpty(), () -> message.orElse(""));
    Process soak = start();
    try {
      List<String> said = new ArrayList<>();
      soak.inputReader()
          .lines()
          .forEach(line -> {
            System.out.println(line);
            said.add(line);
          });

      assertThat(soak.onExit().join().exitValue()).as(String.join("\n", said)).isZero();
    } finally {
      soak.destroyForcibly().onExit().join();
    }
  }

  /// Uses separate PID and mount namespaces, which end with the process and hide other runs from
  /// it.
  private Process start() throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of("unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", "--"));
    // The first process of a PID namespace must reap orphans, which a shell does.
    command.addAll(List.of("/bin/sh", "-c", "\"$@\"; exit $?", "soak"));
    command.addAll(AbandonedRun.java(Soak.class, folder.toString()));
    faults().forEach(kind -> command.add(kind.name()));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private static List<FaultKind> faults() {
    List<FaultKind> all = List.of(FaultKind.values());
    int runs = Integer.getInteger("soak", 0);
    return runs == 0
        ? FEW
        : IntStream.range(0, runs).mapToObj(number -> all.get(number % all.size())).toList();
  }
}
