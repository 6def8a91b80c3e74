package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExistingClusterInspectorTest {
  private static final String FILE =
      """
      name: staging
      system: labrys-raft
      set: {reads: local}
      nodes:
        a: {client: "127.0.0.1:1"}
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "nodes:, nodez:, unknown field 'nodez'",
    "labrys-raft, labrys-rafd, unknown system 'labrys-rafd'",
    "local, nearby, nearby"
  })
  void invalidFileIsUsageError(String right, String wrong, String message) throws IOException {
    Files.writeString(folder.resolve("bad.yaml"), FILE.replace(right, wrong));

    CommandLineResult checked = CommandLineResult.in(folder, "systems", "check", "bad.yaml");
    CommandLineResult cleaned = CommandLineResult.in(folder, "clean", "bad.yaml");

    for (CommandLineResult result : List.of(checked, cleaned)) {
      assertThat(result.exitCode()).as(result.err()).isEqualTo(64);
      assertThat(result.err()).contains(message).doesNotContain("internal error");
    }
  }
}
