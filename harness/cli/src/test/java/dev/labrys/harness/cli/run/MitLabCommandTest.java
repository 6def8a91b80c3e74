package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// All tests share one tree, so that it is built only once.
@Tag("night-languages")
final class MitLabCommandTest {
  @TempDir private static Path tree;

  @BeforeAll
  static void copyTree() throws IOException {
    for (String name :
        List.of("raft/raft.go", "raft/raft_test.go", "raft/persister.go", "labrpc/labrpc.go")) {
      try (InputStream source = MitLabCommandTest.class.getResourceAsStream("/lab/" + name)) {
        Files.createDirectories(tree.resolve(name).getParent());
        Files.copy(source, tree.resolve(name));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3A, 1m, 0, VALID  2 of 2 runs passed",
    "TestDeadlock2C, 1m, 1, hangs: still running after 3m0s of virtual time",
    "Spin, 100ms, 4, reached the limit of 100ms of CPU time",
    "TestSkipped, 1m, 3, INCONCLUSIVE  0 of 2 runs passed",
    "TestMissing, 1m, 64, no test matches 'TestMissing'"
  })
  void eachOutcomeHasItsExitCode(String tests, String cpuLimit, int exitCode, String text) {
    CommandLineResult result =
        CommandLineResult.in(tree, "lab", ".", tests, "--runs", "2", "--cpu-limit", cpuLimit);

    assertThat(result.out() + result.err()).contains(text);
    assertThat(result.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void stalledHeartbeatStopsCommitsOnlyUntilTheNextCommand() {
    CommandLineResult result = CommandLineResult.in(tree, "repro", "sleep-stall", ".");

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(result.out()).contains("\nstalled: ", "\nAFFECTED");
  }

  @Test
  void printedCommandReplaysAFailure() {
    CommandLineResult result =
        CommandLineResult.in(tree, "lab", ".", "2B", "--runs", "20", "--seed", "1");
    MatchResult failure =
        Pattern.compile("(raft_test.go:\\d+: drew \\d+)\n +labrys (.*)")
            .matcher(result.out())
            .results()
            .toList()
            .getLast();

    CommandLineResult replay = CommandLineResult.in(tree, failure.group(2).split(" ", -1));

    assertThat(result.exitCode()).isOne();
    assertThat(result.out()).containsPattern("TestFlaky2B +[1-9]\\d* +[1-9]");
    assertThat(replay.exitCode()).isOne();
    assertThat(replay.out()).contains("TestFlaky2B\ndrawing\n    " + failure.group(1) + "\n");
  }
}
