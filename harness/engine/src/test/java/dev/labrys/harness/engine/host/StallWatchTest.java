package dev.labrys.harness.engine.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests how late wakeups are summarized.
@Timeout(600)
final class StallWatchTest {
  private static final long MILLI = 1_000_000;

  @Test
  void measuresWakeUpDelays() {
    try (StallWatch watch = StallWatch.start()) {
      Await.untilUninterruptibly(
          Duration.ofMinutes(1), () -> watch.report().longestDelayNanos() > 0);
      HostReport report = watch.report();

      assertThat(report.toNanos()).isGreaterThan(report.fromNanos());
      assertThat(report.longestDelayNanos()).isPositive();
      assertThat(report.verdict(Long.MAX_VALUE))
          .startsWith("the host did not stall significantly: longest stall ");
    }
  }

  @Test
  void reportsStallAboveThreshold() {
    HostReport report = report(new HostStall(5_000 * MILLI, 1_400 * MILLI, StallCause.STOLEN));

    assertThat(report.verdict(2_000 * MILLI)).startsWith("the host did not stall significantly");
    assertThat(report.verdict(100 * MILLI))
        .isEqualTo(
            "the host stalled for 1400 ms, from 5.000 s to 6.400 s"
                + " (CPU time stolen by the hypervisor)");
  }

  private static HostReport report(HostStall stall) {
    return new HostReport(0, 10_000 * MILLI, stall.nanos(), List.of(stall), List.of());
  }

  @Test
  void attributesStallToCauseOfHalfItsDuration() {
    Counters before = new Counters(0, 0, 0, 0);

    assertThat(new Counters(60, 0, 0, 60).explain(before, 100))
        .isEqualTo(StallCause.GARBAGE_COLLECTION);
    assertThat(new Counters(40, 0, 60, 60).explain(before, 100)).isEqualTo(StallCause.THROTTLED);
    assertThat(new Counters(40, 60, 40, 60).explain(before, 100)).isEqualTo(StallCause.STOLEN);
    assertThat(new Counters(0, 0, 0, 60).explain(before, 100)).isEqualTo(StallCause.PRESSURE);
    assertThat(new Counters(0, 0, 0, 40).explain(before, 100)).isEqualTo(StallCause.UNKNOWN);
  }
}
