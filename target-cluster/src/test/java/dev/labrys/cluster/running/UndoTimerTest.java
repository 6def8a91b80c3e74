package dev.labrys.cluster.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.RunTag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UndoTimerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final UndoTimer timer =
      new UndoTimer(Shell.LOCAL, "test", new NodeId("n1"), RunTag.next(), Duration.ofSeconds(4));

  @TempDir private Path folder;

  @Test
  void undoesFaultThatTakesEffectAfterTimerHasFired() throws Exception {
    timer.arm("slow", "cd %s; rm -f fault; touch fired".formatted(folder));
    String script = "cd %s; touch started; until [ -f fired ]; do sleep 0.1; done; touch fault";
    FutureTask<String> injection =
        new FutureTask<>(() -> Shell.LOCAL.run(timer.whileArmed("slow", script.formatted(folder))));
    Thread.ofPlatform().start(injection);
    assertThat(Await.until(TIMEOUT, () -> timer.renew() && exists("started"))).isTrue();

    injection.get();

    assertThat(Await.until(TIMEOUT, () -> !exists("fault"))).isTrue();
  }

  @Test
  void refusesFaultThatArrivesAfterTimerHasFired() throws Exception {
    timer.arm("late", "touch %s/fired".formatted(folder));
    assertThat(Await.until(TIMEOUT, () -> exists("fired"))).isTrue();

    assertThatIOException()
        .isThrownBy(
            () -> Shell.LOCAL.run(timer.whileArmed("late", "touch %s/fault".formatted(folder))))
        .withMessageEndingWith("the fault is no longer armed");
    assertThat(exists("fault")).isFalse();
  }

  private boolean exists(String name) {
    return Files.exists(folder.resolve(name));
  }
}
