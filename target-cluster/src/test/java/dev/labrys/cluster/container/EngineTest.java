package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class EngineTest {
  @Test
  void givesUpOnARequestThatIsNeverAnswered() {
    CompletableFuture<String> reply = new CompletableFuture<>();
    try {
      assertThatIOException()
          .isThrownBy(() -> Engine.call("list networks", Duration.ofMillis(50), reply::join))
          .withMessage("can't list networks: the Docker engine did not respond within 50ms");
    } finally {
      reply.complete("");
    }
  }

  @Test
  void completesARequestOfAnInterruptedThread() throws IOException {
    Thread.currentThread().interrupt();

    boolean sawInterrupt = Engine.call("clean up", () -> Thread.currentThread().isInterrupted());

    assertThat(Thread.interrupted()).isTrue();
    assertThat(sawInterrupt).isFalse();
  }

  @Test
  void reportsTheMessageOfTheEngine() {
    assertThatIOException()
        .isThrownBy(() ->
            Engine.call(
                "start n1",
                () -> {
                  throw new IllegalStateException("Status 500: {\"message\": \"no space\"}");
                }))
        .withMessage("can't start n1: no space");
  }
}
