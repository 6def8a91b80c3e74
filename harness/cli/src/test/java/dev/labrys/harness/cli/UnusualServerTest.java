package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.Operation;
import dev.labrys.history.record.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Variants of the starter system on one node: slow ones that must pass, and their broken controls.
@Tag("night-clusters")
@Isolated("A host that stalls makes the broken controls inconclusive.")
@Timeout(300)
final class UnusualServerTest {
  private static final String FILE = "mystore/mystore.yaml";

  @TempDir private Path folder;

  @BeforeEach
  void create() {
    CommandLineResult result =
        CommandLineResult.in(folder, "systems", "new", "mystore", "--language", "python");
    assertThat(result.exitCode()).as(result.err()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0.4, 0, VALID", "600, 1, Stuck replica"})
  void aStatusMayBeSlowButMustArrive(double seconds, int exitCode, String text) throws IOException {
    edit(FILE, "status: false", "status: true");
    edit("mystore/node.py", "import threading\n", "import threading\nimport time\n");
    beforeEachReply(
        """
        if line.startswith(b"status"):
            time.sleep(%s if len(values) > 0 else 0)
            self.wfile.write(b"ok leader 1\\n")
            continue
        """
            .formatted(seconds));

    CommandLineResult result = run("--time 12s --rate 50");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
    assertThat(result.out()).contains(text);
  }

  /// The timeouts of the four clients are staggered down to 2.5 seconds.
  @Test
  void everyClientWaitsForAReplyWithinTheClientTimeout() throws IOException {
    edit("mystore/node.py", "import threading\n", "import threading\nimport time\n");
    beforeEachReply("time.sleep(2.6)\n");

    CommandLineResult result = run("--time 8s --clients 4 --client-timeout 4s --recovery 5s");

    try (Stream<Path> runs = Files.list(folder.resolve("runs"))) {
      RunFolder run = new RunFolder(runs.filter(Files::isDirectory).findFirst().orElseThrow());
      assertThat(RunRecord.read(run.files()).operations())
          .as(result.out())
          .isNotEmpty()
          .allMatch(Operation::isOk);
    }
  }

  @ParameterizedTest
  @CsvSource({"raise KeyError(node), 1", "sys.exit(2), 69"})
  void aCrashAtTheFirstStartIsAFindingAndAnErrorIsNot(String statement, int exitCode)
      throws IOException {
    edit("mystore/node.py", "values = {}\n", statement + "\n");

    CommandLineResult result = run("--time 2s");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
  }

  private void beforeEachReply(String code) throws IOException {
    String lock = "            with lock:\n";
    edit("mystore/node.py", lock, code.indent(12) + lock);
  }

  private void edit(String name, String before, String after) throws IOException {
    Path file = folder.resolve(name);
    String text = Files.readString(file);
    assertThat(text).contains(before);
    Files.writeString(file, text.replace(before, after));
  }

  private CommandLineResult run(String options) {
    String command = "run %s --faults none --nodes 1 --workload register %s";
    return CommandLineResult.in(folder, command.formatted(FILE, options).split(" ", -1));
  }
}
