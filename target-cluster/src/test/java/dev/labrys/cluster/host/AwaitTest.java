package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class AwaitTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final AtomicInteger polls = new AtomicInteger();

  @AfterEach
  void clearInterrupt() {
    Thread.interrupted();
  }

  @Test
  void pollsUntilTheConditionIsMet() throws Exception {
    assertThat(Await.until(LONG, () -> polls.incrementAndGet() == 3)).isTrue();
    assertThat(Await.until(Duration.ZERO, () -> true)).isTrue();
  }

  @Test
  void timesOut() throws Exception {
    assertThat(Await.until(Duration.ofMillis(5), () -> false)).isFalse();
    assertThat(Await.untilUninterruptibly(Duration.ofMillis(5), () -> false)).isFalse();
  }

  @Test
  void interruptAbortsWaitAndStaysSet() {
    Thread.currentThread().interrupt();

    assertThat(Await.sleep(LONG)).isFalse();
    assertThatThrownBy(() -> Await.until(LONG, () -> false))
        .isInstanceOf(InterruptedIOException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void cleanupCompletesDespiteAnInterrupt() {
    Thread.currentThread().interrupt();

    boolean met =
        Await.untilUninterruptibly(
            LONG, () -> polls.incrementAndGet() == 3 && !Thread.currentThread().isInterrupted());

    assertThat(met).isTrue();
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void retryThrowsTheLastFailure() throws Exception {
    Await.retry(
        LONG,
        () -> {
          if (polls.incrementAndGet() < 3) {
            throw new IOException("busy");
          }
        });
    assertThat(polls).hasValue(3);

    assertThatThrownBy(() ->
            Await.retry(
                Duration.ofMillis(5),
                () -> {
                  throw new IOException("attempt " + polls.incrementAndGet());
                }))
        .hasMessage("attempt " + polls.get());
  }
}
