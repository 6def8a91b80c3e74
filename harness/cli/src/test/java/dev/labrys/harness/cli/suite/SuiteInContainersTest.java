package dev.labrys.harness.cli.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("gate")
@Isolated("Other tests can stall the JVM that it shares with them, and make it inconclusive.")
final class SuiteInContainersTest {
  @Test
  void smallSuitePasses(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("nightly.yaml"),
        """
        suite: nightly
        time: 8s
        deploy: containers
        nodes: [3]
        canaries: no
        systems: [labrys-raft]
        workloads: [register]
        faults: ["isolate:target=leader,direction=both,interval=1s,duration=3s"]
        """);

    CommandLineResult result =
        CommandLineResult.in(folder, "suite", "run", "nightly.yaml", "--seed", "1");

    assertThat(result.exitCode()).as("%s", result).isZero();
    Path nights = folder.resolve("runs/nightly");
    assertThat(nights.resolve(FileTrees.names(nights).getLast()).resolve("junit.xml"))
        .isNotEmptyFile();
  }
}
