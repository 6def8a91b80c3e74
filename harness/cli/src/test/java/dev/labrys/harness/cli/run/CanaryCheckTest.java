package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("night-clusters")
final class CanaryCheckTest {
  @ParameterizedTest
  @CsvSource({"stale-read, 0", "crash, 1"})
  void canaryCountsOnlyForItsViolation(String expected, int exitCode, @TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("raft.yaml"),
        """
        name: raft
        driver: built-in
        client: {class: dev.labrys.raft.system.RaftProgramFactory}
        election-timeout: 800ms
        settings: {reads: index}
        verify: [{set: {reads: local}, expect: [%s]}]
        """
            .formatted(expected));

    CommandLineResult result =
        CommandLineResult.in(folder, "systems", "check", "raft.yaml", "--simulated", "--verify");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
  }
}
