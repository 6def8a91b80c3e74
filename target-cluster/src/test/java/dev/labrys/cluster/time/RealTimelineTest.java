package dev.labrys.cluster.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RealTimelineTest {
  private static final long TIMEOUT = 60_000_000_000L;
  private static final long MILLI = 1_000_000;

  private final BlockingQueue<Object> told = new LinkedBlockingQueue<>();
  private final RealTimeline timeline = new RealTimeline(System.nanoTime(), told::add);

  @AfterEach
  void close() {
    timeline.close();
  }

  private Object next() throws InterruptedException {
    Object next = told.poll(TIMEOUT, TimeUnit.NANOSECONDS);
    return next == null ? "nothing" : next;
  }

  @Test
  void runsTasksInTimeOrderAndNeverEarly() throws InterruptedException {
    long start = timeline.nowNanos();
    // Overdue tasks run in submission order, so only the distant task is submitted out of order.
    timeline.at(start + TimeUnit.HOURS.toNanos(1), () -> told.add("much later"));
    timeline.at(start - MILLI, () -> told.add("at once"));
    timeline.at(start + 40 * MILLI, () -> told.add(timeline.nowNanos()));

    assertThat(next()).isEqualTo("at once");

    assertThat((Long) next()).isGreaterThanOrEqualTo(start + 40 * MILLI);
  }

  @Test
  void runsCallbacksOnOneThread() throws InterruptedException {
    timeline.at(0, () -> told.add(Thread.currentThread()));
    timeline.perform("lane", TIMEOUT, () -> {}, _ -> told.add(Thread.currentThread()));

    assertThat(next()).isEqualTo(next());
  }

  @Test
  void laneIsOrderedAndDoesNotBlockOthers() throws InterruptedException {
    CountDownLatch latch = new CountDownLatch(1);
    timeline.perform("slow", TIMEOUT, () -> await(latch), _ -> told.add("slow"));
    timeline.perform("slow", TIMEOUT, () -> {}, _ -> told.add("after it"));
    timeline.perform("other", TIMEOUT, () -> {}, _ -> told.add("other"));

    assertThat(next()).isEqualTo("other");
    latch.countDown();
    assertThat(List.of(next(), next())).containsExactly("slow", "after it");
  }

  private static void await(CountDownLatch latch) throws IOException {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IOException("interrupted", e);
    }
  }

  @Test
  void reportsFailures() throws InterruptedException {
    IOException failure = new IOException("no such node");
    timeline.perform(
        "lane",
        TIMEOUT,
        () -> {
          throw failure;
        },
        told::add);

    assertThat(next()).isEqualTo(Optional.of(failure));
  }

  @Test
  void doesNotWaitForeverForStuckLane() throws InterruptedException {
    CountDownLatch never = new CountDownLatch(1);
    timeline.perform("lane", TIMEOUT, () -> awaitUninterruptibly(never), told::add);
    timeline.perform("lane", MILLI, () -> told.add("this is not to happen"), told::add);

    assertThat((Optional<?>) next())
        .hasValueSatisfying(failure -> assertThat(failure).isInstanceOf(TimeoutException.class));
    never.countDown();
    assertThat(next()).isEqualTo(Optional.empty());
    timeline.perform("lane", TIMEOUT, () -> {}, _ -> told.add("and on it goes"));
    assertThat(next()).isEqualTo("and on it goes");
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    boolean isOpen = false;
    while (!isOpen) {
      try {
        isOpen = latch.await(TIMEOUT, TimeUnit.NANOSECONDS);
      } catch (InterruptedException _) {
        // Deliberately ignores the interrupt.
      }
    }
  }

  @Test
  void bugsAreReported() throws InterruptedException {
    IllegalStateException bug = new IllegalStateException("a bug");
    timeline.at(
        0,
        () -> {
          throw bug;
        });

    assertThat(next()).isEqualTo(bug);
  }

  @Test
  void runsNothingAfterClose() {
    timeline.close();
    timeline.at(0, () -> told.add("too late"));
    timeline.close();

    assertThat(told).isEmpty();
  }
}
