package dev.labrys.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Typed;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LabrysTest {
  private static final Path HERE = Path.of("");

  @Test
  void versionShowsProductAndJava() {
    Typed typed = Typed.in(HERE, "--version");

    assertThat(typed.exitCode()).isZero();
    assertThat(typed.out()).matches("labrys \\S+ \\(Java \\S+\\)\n");
  }

  @Test
  void helpListsEveryCommandInAGroup() {
    // The usage error names all commands, including the hidden one.
    String error = Typed.in(HERE).err().lines().findFirst().orElseThrow();
    List<String> commands = List.of(error.substring(error.lastIndexOf(": ") + 2).split(", ", -1));
    Typed typed = Typed.in(HERE, "--help");

    assertThat(typed.exitCode()).isZero();
    assertThat(typed.out())
        .containsSubsequence("Test a cluster:", "  hunt ", "Work with histories:", "  check ");
    assertThat(commands)
        .hasSizeLessThanOrEqualTo(20)
        .filteredOn(name -> !typed.out().contains("\n  " + name + " "))
        .containsExactly("manual");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run",
        "check",
        "gen",
        "convert",
        "models",
        "hunt",
        "faults",
        "clean",
        "shrink",
        "suite",
        "systems",
        "runs",
        "doctor",
        "toxiproxy"
      })
  void everyCommandHasHelp(String command) {
    Typed typed = Typed.in(HERE, command, "--help");

    assertThat(typed.exitCode()).isZero();
    assertThat(typed.out())
        .contains("Usage: labrys " + command, "Examples:", "  labrys " + command);
    for (ExitCode code : ExitCode.values()) {
      assertThat(typed.out()).containsPattern(" " + code.code() + " +" + code.meaning());
    }
    assertThat(typed.out())
        .contains(" " + ExitCode.INTERRUPTED + " ", " " + ExitCode.TERMINATED + " ");
    assertThat(typed.out().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThan(101));
  }

  @Test
  void groupsRunOptions() {
    assertThat(Typed.in(HERE, "run", "--help").out())
        .containsSubsequence(
            "Cluster:",
            "--deploy",
            "Workload:",
            "--workload",
            "Faults:",
            "--faults",
            "Seed and output:",
            "--seed",
            "Exit codes:",
            "Examples:");
  }

  @Test
  void missingCommandIsUsageError() {
    Typed typed = Typed.in(HERE);

    assertThat(typed.exitCode()).isEqualTo(64);
    assertThat(typed.err()).contains("check, gen, convert, models", "labrys --help");
    assertThat(typed.out()).isEmpty();
  }

  @Test
  void suggestsSimilarCommand() {
    Typed typed = Typed.in(HERE, "chekc");

    assertThat(typed.exitCode()).isEqualTo(64);
    assertThat(typed.err()).contains("unknown command 'chekc'", "did you mean check?");
  }

  @Test
  void suggestsSimilarOption() {
    Typed typed = Typed.in(HERE, "check", "x", "--modle", "register");

    assertThat(typed.exitCode()).isEqualTo(64);
    assertThat(typed.err()).contains("'--modle'", "did you mean --model?", "'labrys check --help'");
  }

  @Test
  void escapesControlCharactersInArguments() {
    assertThat(Typed.in(HERE, "\u001b[2J").err()).doesNotContain("\u001b");
    assertThat(Typed.in(HERE, "check", "\u001b[2J", "-m", "queue").err()).doesNotContain("\u001b");
  }
}
