package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `labrys run` with nodes written for Maelstrom.
@Tag("night-systems")
@Timeout(300)
final class MaelstromRunTest {
  @TempDir private Path folder;

  private CommandLineResult run(String command) throws IOException {
    Files.writeString(
        folder.resolve("faults"),
        "500ms..5s unreliable:target=all,duplicate=0%\n1s..2s isolate:target=n2\n");
    return CommandLineResult.in(
        folder,
        "run",
        "maelstrom",
        "--set",
        "bin=" + command,
        "--faults",
        "./faults",
        "--nodes",
        "3",
        "--time",
        "11s",
        "--rate",
        "100");
  }

  @Test
  void correctNodeIsValid() throws IOException {
    CommandLineResult result = run("python3 {here}/single_copy.py");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out()).startsWith("VALID  register on 3 nodes of maelstrom");
    assertThat(result.out()).containsPattern("faults +verified: 1 isolate, 1 unreliable");
    assertThat(result.out()).contains("does not tolerate them: kill, power-loss, duplicates");
  }

  @Test
  void buggyNodeIsInvalid() throws IOException {
    CommandLineResult result = run("python3 {here}/single_copy.py stale-reads");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out()).contains("\nINVALID  ");
  }

  @Test
  void rejectsNodeWithoutCommand() {
    CommandLineResult result = CommandLineResult.in(folder, "run", "maelstrom");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("maelstrom requires the setting 'bin'");
  }
}
