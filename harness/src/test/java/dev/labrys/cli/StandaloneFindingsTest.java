package dev.labrys.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the standalone tests of the bug reports in `docs/findings`.
@Tag("full")
@Timeout(900)
final class StandaloneFindingsTest {
  @Test
  void bugsReproduceAndControlsPass(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("output");
    ProcessBuilder builder = new ProcessBuilder("../docs/findings/tests/run");
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      int exitCode = process.waitFor();
      assertThat(exitCode).as("%s", Files.readString(log)).isZero();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
