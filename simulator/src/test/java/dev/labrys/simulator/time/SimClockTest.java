package dev.labrys.simulator.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Seed;
import dev.labrys.simulator.Randoms;
import dev.labrys.simulator.SimRandom;
import org.junit.jupiter.api.Test;

final class SimClockTest {
  private static final long SECOND = 1_000_000_000L;

  private final EventQueue queue = new EventQueue();
  private final SimClock clock = new SimClock(queue, 500, () -> {});

  @Test
  void startsAtInitialTime() {
    queue.waitUntil(70);

    assertThat(clock.nowNanos()).isEqualTo(570);
  }

  @Test
  void fastClockGainsTime() {
    clock.drift(1_000);
    queue.waitUntil(10 * SECOND);

    assertThat(clock.nowNanos()).isEqualTo(500 + 10 * SECOND + SECOND / 100);
  }

  @Test
  void slowClockLosesTime() {
    clock.drift(-100_000);
    queue.waitUntil(10 * SECOND);

    assertThat(clock.nowNanos()).isEqualTo(500 + 9 * SECOND);
  }

  @Test
  void driftAppliesOnlyFromNowOn() {
    queue.waitUntil(SECOND);
    clock.drift(10_000);
    queue.waitUntil(2 * SECOND);
    clock.drift(0);
    queue.waitUntil(3 * SECOND);

    assertThat(clock.nowNanos()).isEqualTo(500 + 3 * SECOND + SECOND / 100);
  }

  /// Compares the result with a naive search for the earliest such time.
  @Test
  void invertsTimeExactly() {
    SimRandom random = SimRandom.of(new Seed(3), "clock");
    for (int run = 0; run < 300; run++) {
      clock.drift((int) Randoms.between(random, -400_000, 400_000));
      queue.waitUntil(queue.now() + Randoms.below(random, 1_000));
      long shown = clock.nowNanos() + Randoms.below(random, 200);

      long found = clock.timeOf(shown);

      assertThat(found).isGreaterThanOrEqualTo(queue.now());
      while (clock.nowNanos() < shown) {
        queue.waitUntil(queue.now() + 1);
      }
      assertThat(found).isEqualTo(queue.now());
    }
  }

  @Test
  void staysExactAfterOneDay() {
    clock.drift(-333);
    long day = 86_400 * SECOND;

    long found = clock.timeOf(500 + 10 * day);
    queue.waitUntil(found - 1);
    long before = clock.nowNanos();
    queue.waitUntil(found);

    assertThat(before).isLessThan(500 + 10 * day);
    assertThat(clock.nowNanos()).isEqualTo(500 + 10 * day);
  }

  @Test
  void unreachableTimeIsFarInTheFuture() {
    assertThat(clock.timeOf(Long.MAX_VALUE)).isGreaterThan(1_000_000 * SECOND);
  }
}
