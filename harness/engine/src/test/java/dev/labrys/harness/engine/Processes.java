package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Finds processes by their working directory, independently of the cleanup code.
public final class Processes {
  private Processes() {}

  /// Asserts that the nodes below `folder` and their guards exit.
  public static void awaitNoneBelow(Path folder) throws IOException {
    assertThat(
            Await.until(
                Duration.ofSeconds(30),
                () -> ProcessHandle.allProcesses().noneMatch(process -> isBelow(process, folder))))
        .as("all processes below %s have exited", folder)
        .isTrue();
  }

  private static boolean isBelow(ProcessHandle process, Path folder) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
          .startsWith(folder.toRealPath());
    } catch (IOException _) {
      // The process has exited.
      return false;
    }
  }
}
