package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/// Tests the machine-readable log.
final class NodeLogTest {
  @Test
  void includesTimeAndNode() {
    List<String> lines =
        logged(log -> {
          log.setRole(3, "leader");
          log.event("role", "was", "candidate", "count", 5);
        });

    assertThat(lines)
        .singleElement()
        .asString()
        .matches(
            "\\{\"time\":\"[0-9T:.Z-]+\",\"nanos\":-?\\d+,\"node\":\"n1\",\"term\":3,"
                + "\"role\":\"leader\",\"event\":\"role\",\"was\":\"candidate\",\"count\":5}");
  }

  @Test
  void escapesStrings() {
    assertThat(NodeLog.json("why", "\"\\\n\u0000\uD800é"))
        .isEqualTo("\"why\":\"\\\"\\\\\\u000a\\u0000\\ud800é\"");
  }

  @Test
  void loggingNeverBlocksOnTheReader() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    OutputStream stuck =
        new OutputStream() {
          @Override
          public void write(int b) {
            try {
              never.await();
            } catch (InterruptedException _) {
              Thread.currentThread().interrupt();
            }
          }
        };
    NodeLog log = new NodeLog(new PrintStream(stuck, true, StandardCharsets.UTF_8), "n1");

    for (int i = 0; i < 20_000; i++) {
      log.event("event-" + i);
    }
    log.close();

    assertThat(never.getCount()).isEqualTo(1);
  }

  private interface Logging {
    void to(NodeLog log);
  }

  private static List<String> logged(Logging logging) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (NodeLog log = new NodeLog(new PrintStream(bytes, false, StandardCharsets.UTF_8), "n1")) {
      logging.to(log);
    }
    return bytes.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
