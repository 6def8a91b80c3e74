package dev.labrys.cluster.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeLogTest {
  private static final Readiness READY = new Readiness.Line("READY");
  private static final String FLOOD = "spam...\n".repeat(NodeLog.MAX_BYTES / 16);

  @TempDir private Path folder;

  private NodeLog log() {
    return new NodeLog(folder.resolve("n1.log"), List.of("panic:"));
  }

  private static void append(NodeLog log, String... texts) throws IOException {
    for (String text : texts) {
      Files.writeString(log.file(), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }

  @Test
  void lastLineIsCompleteAndFromTheCurrentProcess() throws IOException {
    Pattern role = Pattern.compile("became");
    NodeLog log = log();
    log.begin(READY);
    append(log, "became follower\nbecame leader\nother\nbecame fol");
    assertThat(log.lastLines(role, _ -> "").values()).containsExactly("became leader");

    append(log, "lower\n");
    assertThat(log.lastLines(role, _ -> "").values()).containsExactly("became follower");

    log.begin(READY);
    assertThat(log.lastLines(role, _ -> "")).isEmpty();
  }

  @Test
  void trimKeepsHeadTailAndMarkersFromMiddle() throws IOException {
    NodeLog log = log();
    log.begin(READY);
    append(log, "first\n", FLOOD, "READY\n12:00 panic: lost\n", FLOOD, "last\n");
    long written = Files.size(log.file());

    log.trim();

    String kept = Files.readString(log.file());
    assertThat(kept.lines().distinct())
        .startsWith("first")
        .endsWith("last")
        .anyMatch(line -> line.contains("output was removed here"))
        .doesNotContain("READY");
    assertThat(kept.length()).isLessThan(NodeLog.MAX_BYTES / 2);
    assertThat(log.removedBytes()).isEqualTo(written - kept.length());
    assertThat(log.hasReadyLine()).isTrue();
    assertThat(log.takeCrashLine()).contains("12:00 panic: lost");
  }

  @Test
  void findsOutputOfLastStartAfterTrim() throws IOException {
    NodeLog log = log();
    append(log, "READY\n", FLOOD, FLOOD, "READY\n");
    log.begin(READY);
    append(log, "again REA");

    log.trim();

    assertThat(log.tailWithStackTraces()).isEqualTo("again REA");
    assertThat(log.hasReadyLine()).isFalse();
    assertThat(log.takeCrashLine()).isEmpty();
    append(log, "DY\npanic: late\n");
    assertThat(log.hasReadyLine()).isTrue();
    assertThat(log.takeCrashLine()).contains("panic: late");
    assertThat(log.takeCrashLine()).isEmpty();
  }
}
