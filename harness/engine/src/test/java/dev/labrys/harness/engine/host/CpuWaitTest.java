package dev.labrys.harness.engine.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.engine.host.CpuWait.Schedule;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the CPU time that threads lose to other processes, in one second on two processors.
final class CpuWaitTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;

  private static long denied(Schedule... threads) {
    return CpuWait.deniedNanos(List.of(threads), 2, SECOND);
  }

  @Test
  void countsStarvationByOtherProcesses() {
    Schedule starved = new Schedule(100 * MILLI, 800 * MILLI, 50);

    assertThat(denied(starved, starved)).isEqualTo(900 * MILLI);
  }

  @Test
  void ignoresManyShortWaits() {
    assertThat(denied(new Schedule(300 * MILLI, 600 * MILLI, 5_000))).isZero();
  }

  /// Three threads in an endless loop.
  @Test
  void ignoresSelfInflictedContention() {
    Schedule spinning = new Schedule(2 * SECOND / 3, SECOND / 3, 100);

    assertThat(denied(spinning, spinning, spinning)).isLessThan(MILLI);
  }

  @Test
  void parsesKernelStatistics() {
    assertThat(Schedule.parse("1480156 91505487 5\n"))
        .isEqualTo(new Schedule(1_480_156, 91_505_487, 5));
  }
}
