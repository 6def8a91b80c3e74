package dev.labrys.harness.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.report.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeLogsTest {
  @Test
  void keepsBothEndsOfALongLog(@TempDir Path folder) throws IOException {
    Path log =
        Files.writeString(
            folder.resolve("n1.log"), "started\n" + "working\n".repeat(150_000) + "panic\n");

    assertThat(NodeLogs.read(log, 0).stream().map(RunReport.LogLine::text).distinct())
        .containsExactly(
            "started", "working", "50,002 lines are omitted here; see n1.log", "panic");
  }
}
