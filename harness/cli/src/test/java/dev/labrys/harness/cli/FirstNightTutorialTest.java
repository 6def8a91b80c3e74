package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Follows `docs/tutorials/first-night.md`, from the image to the verdict of its suite.
@Tag("night-pages")
@Timeout(600)
final class FirstNightTutorialTest {
  private static final Path EXAMPLE = Path.of("../../examples/server").toAbsolutePath();

  @Test
  @ResourceLock("container engine")
  void suiteIsValidAndFindsItsCanary(@TempDir Path folder) throws IOException {
    FileTrees.copy(EXAMPLE, folder);
    new ExternalCommand(
            List.of(
                "env",
                "CGO_ENABLED=0",
                "go",
                "build",
                "-C",
                EXAMPLE.toString(),
                "-buildvcs=false",
                "-o",
                folder.resolve("kv").toString()))
        .timeout(Duration.ofMinutes(5))
        .output();
    ExternalCommand.run("docker", "build", "-t", "localhost/kv:dev", folder.toString());
    try {
      CommandLineResult night = CommandLineResult.in(folder, "suite", "run", "nightly.yaml");

      assertThat(night.exitCode()).as("%s", night).isZero();
      assertThat(night.out()).contains("1 of 1 expected violation found");
    } finally {
      ExternalCommand.run("docker", "rmi", "localhost/kv:dev");
    }
  }
}
