package dev.labrys.tools.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("night-release")
final class PackagesTest {
  /// Staging the jars rebuilds this checkout, so only `dry-run.sh` covers Java.
  @ParameterizedTest
  @ValueSource(strings = {"go", "rust", "python"})
  void sampleProjectRunsWithThePackage(String language, @TempDir Path out) {
    String output = Shell.in(Path.of(".")).output("./package.sh \"$@\"", language, out);

    assertThat(output).endsWith("labrys 1 state members\n");
  }
}
