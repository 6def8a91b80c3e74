package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// The broken controls of the adapters' own checks. Each case falsifies one value on its way from
/// the library to a check. The adapters in Go and Rust have unit tests instead.
@Tag("night-systems")
@Timeout(300)
final class LibraryContractsTest {
  private static final Path ROOT = Path.of("../..");
  private static final String FAULTS =
      """
      2s..5s kill:target=leader
      8s..11s remove:target=one
      """;

  @TempDir private Path folder;

  @ParameterizedTest(name = "{0}: {1}: {4}")
  @CsvFileSource(resources = "falsified-values.csv", delimiter = '|', quoteCharacter = '`')
  void reportsFalsifiedValue(
      String systemAndSettings, String file, String text, String replacement, String evidence)
      throws IOException {
    String[] words = systemAndSettings.split(" ");
    String system = words[0];
    copy("systems/_build", "systems/" + system, "sdk/c");
    Path source = folder.resolve("systems").resolve(system).resolve(file);
    assertThat(source).content().contains(text);
    Files.writeString(source, Files.readString(source).replace(text, replacement));
    Files.writeString(folder.resolve("faults"), FAULTS);
    String command =
        "run systems/%1$s/%1$s.yaml --deploy simulation --nodes 3 --workload register --rate 20"
                .formatted(system)
            + " --time 25s --seed 1 --faults ./faults"
            + systemAndSettings.substring(system.length());

    CommandLineResult result = CommandLineResult.in(folder, command.split(" "));

    assertThat(result.exitCode()).as("%s", result).isEqualTo(1);
    assertThat(result.out().replaceAll("\\s+", " ")).containsPattern(evidence);
  }

  private void copy(String... directories) throws IOException {
    for (String directory : directories) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(directory))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path copy = folder.resolve(ROOT.relativize(file));
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy);
        }
      }
    }
  }
}
