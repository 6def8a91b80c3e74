package dev.labrys.experiment.host;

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
  void sleepsAreCounted() {
    try (StallWatch watch = StallWatch.start()) {
      Await.untilUninterruptibly(
          Duration.ofMinutes(1), () -> watch.report().lateness().samples() >= 20);
      HostReport report = watch.report();

      assertThat(report.toNanos()).isGreaterThan(report.fromNanos());
      assertThat(report.lateness().longestNanos()).isPositive();
      assertThat(report.verdict(Long.MAX_VALUE))
          .startsWith("the host did not stall significantly: longest stall ");
    }
  }

  @Test
  void derivesQuantilesFromBuckets() {
    DelayHistogram.Counter counter = new DelayHistogram.Counter();
    for (int i = 0; i < 99; i++) {
      counter.add(100);
    }
    counter.add(1_400 * MILLI);
    DelayHistogram lateness = counter.snapshot();

    assertThat(lateness.samples()).isEqualTo(100);
    assertThat(lateness.quantileNanos(0.5)).isEqualTo(1_000);
    assertThat(lateness.quantileNanos(1)).isEqualTo(1_400 * MILLI);
    assertThat(lateness.longestNanos()).isEqualTo(1_400 * MILLI);
    assertThat(DelayHistogram.floorNanos(3)).isEqualTo(4_000);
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
    return new HostReport(
        0,
        10_000 * MILLI,
        new DelayHistogram(List.of(1L), stall.nanos()),
        List.of(stall),
        List.of());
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
