package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ExternalCommandTest {
  private static ExternalCommand shell(String script) {
    return new ExternalCommand(List.of("sh", "-c", script));
  }

  @Test
  void passesMoreDataThanPipesHold() throws IOException {
    String text = "x".repeat(1 << 20);

    assertThat(shell("head -c 200000 /dev/zero >&2; cat").input(text).output()).isEqualTo(text);
  }

  @Test
  void failureQuotesStandardErrorOnly() {
    assertThatIOException()
        .isThrownBy(() -> shell("cat; echo broken >&2; exit 3").input("secret").output())
        .withMessageEndingWith("exited with code 3: broken");
  }

  @Test
  void timesOutEvenIfInputIsNeverRead() {
    ExternalCommand command =
        shell("exec sleep 1000").input("x".repeat(1 << 20)).timeout(Duration.ofMillis(50));

    assertThatIOException()
        .isThrownBy(command::output)
        .withMessageEndingWith("timed out after 50ms");
  }

  @Test
  void doesNotWaitForDaemonThatHoldsItsOutput() throws IOException {
    long daemon = Long.parseLong(shell("sleep 1000 & echo $!").output());

    assertThat(ProcessHandle.of(daemon).orElseThrow().destroyForcibly()).isTrue();
  }

  @Test
  void interruptEndsOnlyInterruptibleCommand() throws IOException {
    Thread.currentThread().interrupt();
    try {
      assertThat(shell("sleep 0.05; echo done").output()).isEqualTo("done");
      assertThatThrownBy(() -> shell("exec sleep 1000").interruptible().output())
          .isInstanceOf(InterruptedIOException.class);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void processIsTaggedWithThisJvm() throws IOException {
    OwnerTag tag = new OwnerTag(shell("echo $" + OwnerTag.VARIABLE).output());

    assertThat(tag.runner()).contains(ProcessHandle.current());
  }
}
