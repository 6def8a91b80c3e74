package dev.labrys.simulator.linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.history.Seed;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.NodeDevices;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs one suite of system calls on the real kernel and on its model.
@Tag("night-languages")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@Timeout(300)
final class LinuxConformanceTest {
  private static final String SUITE =
      Path.of("src/test/resources/dev/labrys/simulator/linux/conformance.py")
          .toAbsolutePath()
          .toString();
  private static final String PYTHON = "/usr/bin/python3";
  private static final long MILLI = 1_000_000;

  @Test
  void holdsOnLinux(@TempDir Path folder) throws IOException {
    assertThat(ExternalCommand.run("env", "-C", folder.toString(), PYTHON, SUITE))
        .isEqualTo("finished");
  }

  @Test
  void holdsOnTheModelAndRepeats(@TempDir Path stub) throws IOException {
    List<String> command = List.of("sh", Path.of("stub/build.sh").toAbsolutePath().toString());
    ProcessBuilder build =
        ExternalCommand.builder(command).directory(stub.toFile()).redirectErrorStream(true);
    assertThat(new ExternalCommand(build).output()).as("warnings of the compiler").isEmpty();

    assertThat(simulate(stub, 1)).isEqualTo(simulate(stub, 1)).isNotEqualTo(simulate(stub, 2));
  }

  /// Returns the time at which the suite has passed.
  private static long simulate(Path stub, long seed) {
    List<String> lines = new ArrayList<>();
    Queue<Output> outputs = new ArrayDeque<>();
    NodeDevices devices = new NodeDevices(outputs::add, _ -> {});
    try (ProcessorPin _ = new ProcessorPin();
        Machine machine =
            new Machine(
                1,
                new SharedMachineConfig(() -> stub, new LinkedHashMap<>(), List.of()),
                new Seed(seed).stream("machine"),
                0,
                devices)) {
      machine.volume.mount(List.of());
      SimProcess process =
          machine.start(List.of(PYTHON, SUITE), Map.of("PATH", "/usr/bin:/bin"), lines::add);
      process.preemptFor(MILLI);
      for (long millis = 0; millis < 60_000 && !process.onExit().isDone(); millis++) {
        machine.runUntil(millis * MILLI);
        while (!outputs.isEmpty()) {
          if (outputs.remove() instanceof Output.Sync) {
            devices.complete(new Input.Synced(0));
          }
        }
      }
      assertThat(String.join("\n", lines)).isEqualTo("finished");
      return machine.clock().nowNanos();
    }
  }
}
