package dev.labrys.simulator.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Seed;
import dev.labrys.simulator.Randoms;
import dev.labrys.simulator.SimRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EventQueueTest {

  private final EventQueue queue = new EventQueue();
  private final List<Long> happened = new ArrayList<>();

  /// The time of a scheduled event, and its sequence number.
  private record Plan(long time, long number) {}

  @Test
  void ordersEventsByTimeThenInsertion() {
    SimRandom random = SimRandom.of(new Seed(7), "agenda");
    List<Plan> plans = new ArrayList<>();
    for (long number = 0; number < 5_000; number++) {
      Plan plan = new Plan(Randoms.below(random, 300), number);
      plans.add(plan);
      queue.schedule(plan.time(), () -> happened.add(plan.number()));
    }

    while (queue.handleNext(Long.MAX_VALUE)) {}

    plans.sort(Comparator.comparingLong(Plan::time).thenComparingLong(Plan::number));
    assertThat(happened).isEqualTo(plans.stream().map(Plan::number).toList());
  }

  @Test
  void eventsScheduledByHandlersRunInOrder() {
    SimRandom random = SimRandom.of(new Seed(8), "agenda");
    scheduleTree(random, 0, 10);
    while (queue.handleNext(Long.MAX_VALUE)) {}

    assertThat(happened).hasSize(2_047).isSorted();
  }

  private void scheduleTree(SimRandom random, long time, int depth) {
    queue.schedule(
        time,
        () -> {
          happened.add(queue.now());
          for (int i = 0; i < 2 && depth > 0; i++) {
            scheduleTree(random, queue.now() + Randoms.below(random, 50), depth - 1);
          }
        });
  }

  @Test
  void runsNoEventEarly() {
    queue.schedule(10, () -> {});

    assertThat(queue.handleNext(9)).isFalse();
    assertThat(queue.now()).isZero();
    assertThat(queue.handleNext(10)).isTrue();
    assertThat(queue.now()).isEqualTo(10);
  }

  @Test
  void overdueEventsRunImmediately() {
    queue.schedule(10, () -> queue.schedule(5, () -> happened.add(1L)));
    while (queue.handleNext(Long.MAX_VALUE)) {}

    assertThat(happened).containsExactly(1L);
    assertThat(queue.now()).isEqualTo(10);
  }
}
