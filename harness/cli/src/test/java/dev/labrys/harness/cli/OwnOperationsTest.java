package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a server that has its own operations, and no get, put or compare-and-set.
@Tag("night-clusters")
@Timeout(300)
final class OwnOperationsTest {
  private static final Path SYSTEM =
      Path.of("src/test/resources/operations/server.yaml").toAbsolutePath();

  @TempDir private Path folder;

  @Test
  void runsItsFirstWorkloadByDefault() {
    assertThat(run("").out()).containsPattern(" valid +linearizable list-append");
  }

  @Test
  void refusesWorkloadThatNeedsKeys() {
    assertThat(run("-w register").err())
        .contains("lacks the operations of the workload 'register'");
  }

  @Test
  void replyThatDoesNotFitTheModelIsInconclusive() {
    CommandLineResult result = run("--set replies=short");

    assertThat(result.out())
        .as(result.err())
        .contains("INCONCLUSIVE", "the same steps as its input");
  }

  @Test
  void storyTellsWhatEachOperationShowed() {
    assertThat(run("-w lease").out())
        .contains("Early expiry: ", "Rule: Unless it is revoked")
        .containsPattern("read found the keys of lease \\d+ deleted");
  }

  private CommandLineResult run(String options) {
    String[] words = ("-n 1 -c 2 -r 200 -t 3s -s 1 -f none " + options).strip().split(" ", -1);
    return CommandLineResult.in(
        folder,
        Stream.concat(Stream.of("run", SYSTEM.toString()), Stream.of(words))
            .toArray(String[]::new));
  }
}
