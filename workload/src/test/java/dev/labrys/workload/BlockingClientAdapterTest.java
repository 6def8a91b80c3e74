package dev.labrys.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A client with a 2 s timeout, whose calls advance a manual clock.
final class BlockingClientAdapterTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Action READ = new Action("register", "read", Value.of(1), Value.nil());
  private static final Reply DONE = new Reply(Outcome.ok(Value.nil()), "");

  private final ManualTimeline time = new ManualTimeline();
  private final List<Reply> replies = new ArrayList<>();
  private boolean isInterrupted;

  private void invoke(Runnable call) {
    new BlockingClientAdapter(new Busy(call), time)
        .invoke(READ, Duration.ofSeconds(2), replies::add);
  }

  private record Busy(Runnable call) implements Client {
    @Override
    public Reply invoke(Action action, Duration timeout) {
      call.run();
      return DONE;
    }

    @Override
    public void close() {}
  }

  @Test
  void interruptsClientThatExceedsTimeout() {
    invoke(() -> {
      time.runUntil(5 * SECOND / 2);
      assertThat(Thread.currentThread().isInterrupted()).isFalse();
      time.runUntil(3 * SECOND);
      isInterrupted = Thread.currentThread().isInterrupted();
    });

    assertThat(isInterrupted).isTrue();
    assertThat(replies).containsExactly(DONE);
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  @Test
  void abandonsClientThatIgnoresInterrupt() {
    invoke(() -> time.runUntil(4 * SECOND));

    assertThat(replies).singleElement().extracting(Reply::outcome).isEqualTo(Outcome.unknown());
  }

  @Test
  void doesNotBlameClientForHostStall() {
    invoke(() -> {
      time.standStill(3_600 * SECOND);
      time.runUntil(time.nowNanos() + SECOND / 2);
      isInterrupted = Thread.currentThread().isInterrupted();
    });

    assertThat(isInterrupted).isFalse();
    assertThat(replies).containsExactly(DONE);
  }
}
