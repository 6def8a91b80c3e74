package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.cli.terminal.ExitCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LabrysTest {
  private static final Path HERE = Path.of("");

  @Test
  void versionShowsProductAndJava() {
    CommandLineResult result = CommandLineResult.in(HERE, "--version");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out()).matches("labrys \\S+ \\(Java \\S+\\)\n");
  }

  @Test
  void helpListsEveryCommandInAGroup() {
    // The usage error names all visible commands.
    String error = CommandLineResult.in(HERE).err().lines().findFirst().orElseThrow();
    List<String> commands = List.of(error.substring(error.lastIndexOf(": ") + 2).split(", ", -1));
    CommandLineResult result = CommandLineResult.in(HERE, "--help");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out())
        .containsSubsequence("Test a system:", "  hunt ", "Work with results:", "  check ");
    assertThat(commands)
        .contains("hunt")
        .allMatch(name -> result.out().contains("\n  " + name + " "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run", "check", "convert", "hunt", "clean", "shrink", "suite", "systems", "doctor"
      })
  void everyCommandHasHelp(String command) {
    CommandLineResult result = CommandLineResult.in(HERE, command, "--help");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out())
        .contains("Usage: labrys " + command, "Examples:", "  labrys " + command);
    for (ExitCode code : ExitCode.values()) {
      assertThat(result.out()).containsPattern(" " + code.code() + " +" + code.meaning());
    }
    assertThat(result.out())
        .contains(" " + ExitCode.INTERRUPTED + " ", " " + ExitCode.TERMINATED + " ");
    assertThat(result.out().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThan(101));
  }

  @Test
  void groupsRunOptions() {
    assertThat(CommandLineResult.in(HERE, "run", "--help").out())
        .containsSubsequence(
            "--faults",
            "Cluster:",
            "--deploy",
            "Workload and bound:",
            "--workload",
            "Seed and output:",
            "--seed",
            "Exit codes:",
            "Examples:");
  }

  @Test
  void missingCommandIsUsageError() {
    CommandLineResult result = CommandLineResult.in(HERE);

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("run, replay", "labrys --help");
    assertThat(result.out()).isEmpty();
  }

  @Test
  void suggestsSimilarCommand() {
    CommandLineResult result = CommandLineResult.in(HERE, "chekc");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("unknown command 'chekc'", "did you mean check?");
  }

  @Test
  void suggestsSimilarOption() {
    CommandLineResult result = CommandLineResult.in(HERE, "check", "x", "--modle", "register");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err())
        .contains("'--modle'", "did you mean --model?", "'labrys check --help'");
  }

  @Test
  void escapesControlCharactersInArguments() {
    assertThat(CommandLineResult.in(HERE, "\u001b[2J").err()).doesNotContain("\u001b");
    assertThat(CommandLineResult.in(HERE, "check", "\u001b[2J", "-m", "queue").err())
        .doesNotContain("\u001b");
  }

  @Test
  void rejectsRepeatedOption() {
    CommandLineResult result =
        CommandLineResult.in(
            HERE, "run", "--set", "reads=local", "-n", "5", "--nodes", "3", "--list");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("'--nodes' should be specified only once");
  }
}
