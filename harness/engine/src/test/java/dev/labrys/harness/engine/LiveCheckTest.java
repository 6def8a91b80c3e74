package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.Await;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.workload.WorkloadPlan;
import dev.labrys.workload.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the check that runs during the load.
@Timeout(300)
final class LiveCheckTest {
  private static final WorkloadPlan REGISTER = Workloads.BUILT_IN.named("register");
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);

  @TempDir private Path folder;

  private final Progress progress = new Progress();
  private final AtomicBoolean isViolated = new AtomicBoolean();
  private final AtomicLong clock = new AtomicLong();

  private Recorder recorder(LiveCheck check) throws IOException {
    return Recorder.toFile(
        folder.resolve("history.jsonl"),
        () -> clock.addAndGet(RecentKeyChecker.INTERVAL_NANOS),
        check);
  }

  private static void await(BooleanSupplier condition) {
    assertThat(Await.untilUninterruptibly(Duration.ofNanos(TIMEOUT_NANOS), condition::getAsBoolean))
        .as("condition met in time")
        .isTrue();
  }

  private void writeAndRead(Recorder recorder, long key, long read) {
    recorder.invoke(1, "write", Value.of(key), Value.of(1));
    recorder.ok(1, Value.nil());
    recorder.invoke(1, "read", Value.of(key), Value.nil());
    recorder.ok(1, Value.of(read));
  }

  @Test
  void detectsViolationWhileRecording() throws IOException {
    try (LiveCheck check = new LiveCheck(REGISTER, progress, () -> isViolated.set(true), false);
        Recorder recorder = recorder(check)) {
      writeAndRead(recorder, 1, 1);
      writeAndRead(recorder, 2, 7);

      await(isViolated::get);
    }
  }

  @Test
  void defersCheckThatWouldStarveCluster() throws IOException {
    try (LiveCheck check = new LiveCheck(REGISTER, progress, () -> {}, false, () -> true);
        Recorder recorder = recorder(check)) {
      for (long key = 0; key < 100; key++) {
        writeAndRead(recorder, key, 1);
      }

      await(() -> progress.snapshot().anomaly().contains("uses too much CPU time"));
    }
  }
}
