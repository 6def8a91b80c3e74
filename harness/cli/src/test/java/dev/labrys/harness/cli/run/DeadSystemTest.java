package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests hunts and suites of a Raft that cannot handle any message.
@Tag("night-clusters")
@Timeout(300)
final class DeadSystemTest {
  private static final String CRASH = "raise RuntimeError('broken')";

  @TempDir private Path folder;

  private CommandLineResult labrys(String arguments) {
    return CommandLineResult.in(folder, arguments.split(" "));
  }

  private void onMessage(String statement) throws IOException {
    labrys("systems new py --simulated --language python");
    Path node = folder.resolve("py/node.py");
    Files.writeString(
        node,
        Files.readString(node).replaceFirst("def on_message.*\n", "$0        " + statement + "\n"));
  }

  private CommandLineResult suite(String fields) throws IOException {
    Files.writeString(folder.resolve("suite.yaml"), "suite: s\nsystems: [py/py.yaml]\n" + fields);
    return labrys("suite run suite.yaml --seed 1");
  }

  @Test
  void knownCrashPassesNeitherACombinationNorTheCanary() throws IOException {
    onMessage(CRASH);

    CommandLineResult result = suite("time: 5s\nfaults: [partition, kill]\nknown: [crash]\n");

    assertThat(result.exitCode()).as("%s", result).isEqualTo(4);
    assertThat(result.out())
        .contains(
            "0 of 3 combinations valid; 0 of 1 expected violation found",
            "the expected stale-read");
  }

  @Test
  void knownCrashDoesNotPassAHunt() throws IOException {
    onMessage(CRASH);

    CommandLineResult result = labrys("hunt py/py.yaml --seed 1 --runs 40 --ignore crash");

    assertThat(result.exitCode()).as("%s", result).isEqualTo(3);
    assertThat(result.out()).contains("a run with a known finding is not valid", "placeholder");
  }

  /// Each run would take far longer than the timeout of this test.
  @Test
  void budgetEndsASimulatedRun() throws IOException {
    onMessage("import time; time.sleep(2)");

    CommandLineResult result = suite("time: 2s\nbudget: 3s\ncanaries: no\nfaults: [hunt]\n");

    assertThat(result.exitCode()).as("%s", result).isEqualTo(3);
    assertThat(result.out()).contains("no run has finished");
  }
}
