package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("night-clusters")
@Timeout(300)
@Isolated("CPU contention from other tests would make the expected outage inconclusive.")
final class FullDiskRestartTest {
  private static final String FILE = "mystore/mystore.yaml";

  @TempDir private Path folder;

  /// Once its disk is full, the store refuses all requests until it is restarted.
  @ParameterizedTest
  @CsvSource({"FATAL, ^VALID", "other, '(?i)no recovery'"})
  void restartsNodeThatLogsDeclaredCrashOnFullDisk(String declared, String expected)
      throws IOException {
    Assumptions.assumeTrue(NodeConditionInjector.probe().has(Capability.LOSE_UNSYNCED_WRITES));
    assertThat(labrys("systems new mystore --language python").exitCode()).isZero();
    replace(FILE, "status: false", "crash-messages: [%s]".formatted(declared));
    replace(
        "mystore/node.py",
        "    if node != \"n1\":\n",
        """
            if "disabled" not in values and os.statvfs(path).f_bavail < 10:
                values["disabled"] = print("FATAL disk full", flush=True)
            if node != "n1" or "disabled" in values:
        """);
    Files.writeString(folder.resolve("faults"), "500ms..3s disk-full:target=n1\n");

    CommandLineResult result =
        labrys(
            "run "
                + FILE
                + " --faults ./faults --nodes 3 --workload register --time 6s --rate 100");

    assertThat(result.out()).as(result.err()).containsPattern(expected);
  }

  private void replace(String file, String text, String replacement) throws IOException {
    Path path = folder.resolve(file);
    String before = Files.readString(path);
    assertThat(before).contains(text);
    Files.writeString(path, before.replace(text, replacement));
  }

  private CommandLineResult labrys(String arguments) {
    return CommandLineResult.in(folder, arguments.split(" ", -1));
  }
}
