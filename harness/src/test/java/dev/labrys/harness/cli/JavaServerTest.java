package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.experiment.store.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One system file, the Java template, in simulation and on processes.
@Tag("night-languages")
@Timeout(300)
final class JavaServerTest {
  private static final String RUN =
      "run store/store.yaml --deploy simulation --nodes 3 --workload append --time 5s"
          + " --seed 1 -o simulated";

  @TempDir private Path folder;

  private CommandLineResult labrys(String command) {
    return CommandLineResult.in(folder, command.split(" "));
  }

  @BeforeEach
  void createSystem() {
    assertThat(labrys("systems new store --language java").exitCode()).isZero();
  }

  @Test
  void simulatedFindingIsConfirmedOnProcesses() throws IOException {
    Files.writeString(
        folder.resolve("faults"), "1s..2s stall-timers:target=n2\n2s..3s kill:target=all\n");

    CommandLineResult simulated = labrys(RUN + " --faults ./faults --set data-after-a-crash=lost");

    assertThat(simulated.exitCode()).as("%s", simulated).isEqualTo(1);
    assertThat(simulated.out()).contains("the file system does not matter");

    try (Stream<Path> runs = Files.list(folder.resolve("simulated"))) {
      Path saved = runs.filter(RunFolder::isRunFolder).findFirst().orElseThrow();
      CommandLineResult real =
          labrys("replay %s --trust --deploy processes".formatted(folder.relativize(saved)));

      assertThat(real.exitCode()).as("%s", real).isEqualTo(1);
      assertThat(real.out()).contains("as processes");
      assertThat(real.err()).contains("left out: stall-timers");
    }
  }

  @Test
  void unsupportedCommandIsRefusedWithTheWayOut() throws IOException {
    Path file = folder.resolve("store/store.yaml");
    Files.writeString(
        file, Files.readString(file).replace("-XX:+UseSerialGC", "-javaagent:agent.jar"));

    for (String command : List.of(RUN, "hunt store/store.yaml --deploy simulation")) {
      CommandLineResult result = labrys(command);

      assertThat(result.exitCode()).as("%s", result).isEqualTo(69);
      assertThat(result.err()).contains("-javaagent:agent.jar", "--deploy processes");
    }
  }
}
