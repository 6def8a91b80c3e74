package dev.labrys.cluster.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.RunTag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("night-clusters")
final class UndoTimerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final String cluster = RunTag.next().toString();
  private final UndoTimer timer =
      new UndoTimer(Shell.LOCAL, cluster, new NodeId("n1"), RunTag.next(), Duration.ofSeconds(7));

  @TempDir private Path folder;

  @Test
  void undoesFaultThatTakesEffectAfterTimerHasFired() throws Exception {
    Process injection = startSlowInjection();
    await(() -> exists("undone"));

    // A second timer fires while the first one waits.
    timer.arm("other", "touch %s/other".formatted(folder));
    await(() -> exists("other"));

    assertIsUndoneAfter(injection);
  }

  @Test
  void staysArmedDuringInjection() throws Exception {
    Process injection = startSlowInjection();

    assertThatIOException()
        .isThrownBy(() -> timer.disarm("slow"))
        .withMessageEndingWith("still being injected");
    assertThatIOException()
        .isThrownBy(() -> UndoTimer.undoAll(Shell.LOCAL, cluster))
        .withMessageEndingWith("try again");

    assertIsUndoneAfter(injection);
  }

  @Test
  void undoesAgainOnlyAfterUnconfirmedInjection() throws Exception {
    UndoTimer patient =
        new UndoTimer(Shell.LOCAL, cluster, new NodeId("n1"), RunTag.next(), TIMEOUT);
    String undo = "touch %s/undone".formatted(folder);
    try {
      patient.arm("fault", undo);
      patient.inject("fault", "true");
      patient.disarm("fault");
      assertThat(exists("undone")).isFalse();

      patient.arm("fault", undo);
      assertThatIOException().isThrownBy(() -> patient.inject("fault", "false"));
      patient.disarm("fault");
      assertThat(exists("undone")).isTrue();
    } finally {
      patient.close();
    }
  }

  @Test
  void refusesFaultThatArrivesAfterTimerHasFired() throws Exception {
    timer.arm("late", "touch %s/undone".formatted(folder));
    await(() -> exists("undone"));

    assertThatIOException()
        .isThrownBy(
            () -> Shell.LOCAL.run(timer.whileArmed("late", "touch %s/fault".formatted(folder))))
        .withMessageEndingWith("the fault is no longer armed");
    assertThat(exists("fault")).isFalse();
  }

  private Process startSlowInjection() throws Exception {
    timer.arm("slow", "touch %1$s/undone; rm -f %1$s/fault".formatted(folder));
    String script = "touch %1$s/held; while [ -f %1$s/held ]; do sleep 0.1; done; touch %1$s/fault";
    Process injection =
        new ProcessBuilder("sh", "-c", timer.whileArmed("slow", script.formatted(folder))).start();
    await(() -> timer.renew() && exists("held"));
    return injection;
  }

  private void assertIsUndoneAfter(Process injection) throws Exception {
    Files.delete(folder.resolve("held"));
    assertThat(injection.waitFor()).isZero();
    await(() -> !exists("fault"));
  }

  private static void await(Await.Condition<IOException> condition) throws Exception {
    assertThat(Await.until(TIMEOUT, condition)).as("condition met in time").isTrue();
  }

  private boolean exists(String name) {
    return Files.exists(folder.resolve(name));
  }
}
