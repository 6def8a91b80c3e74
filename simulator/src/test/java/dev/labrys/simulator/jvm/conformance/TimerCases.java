package dev.labrys.simulator.jvm.conformance;

import static dev.labrys.simulator.jvm.conformance.Expect.expect;
import static dev.labrys.simulator.jvm.conformance.Expect.expectAtLeast;
import static dev.labrys.simulator.jvm.conformance.Expect.expectDelay;
import static dev.labrys.simulator.jvm.conformance.Expect.expectThrows;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/// Clocks and timeouts. Only lower bounds of time hold on a loaded machine.
final class TimerCases {
  private TimerCases() {}

  @Case
  static void sleepLastsItsDuration(Path folder) throws Exception {
    // Even a loaded machine never ends a sleep early.
    expectDelay(10, () -> Thread.sleep(10));
  }

  @Case
  static void virtualThreadSleeps(Path folder) throws Exception {
    // A virtual thread sleeps on a timer of its scheduler.
    expectDelay(10, () -> Task.start(Thread.ofVirtual(), () -> Thread.sleep(10)).join());
  }

  @Case
  static void interruptEndsLongestSleep(Path folder) throws Exception {
    // The deadline must not overflow.
    Action sleep = () -> Thread.sleep(Long.MAX_VALUE);
    Task task = Task.start(() -> expectThrows(InterruptedException.class, sleep));
    task.await(Thread.State.TIMED_WAITING);
    task.interruptAndJoin();
  }

  @Case
  static void permitDoesNotShortenSleep(Path folder) throws Exception {
    LockSupport.unpark(Thread.currentThread());
    // Sleeping is independent of parking.
    expectDelay(10, () -> Thread.sleep(10));
  }

  @Case
  static void parkReturnsOnPermitDeadlineOrInterrupt(Path folder) throws Exception {
    Task.start(
            () -> {
              LockSupport.unpark(Thread.currentThread());
              LockSupport.park();
              LockSupport.parkNanos(1_000_000);
              LockSupport.parkUntil(System.currentTimeMillis() + 2);
              Thread.currentThread().interrupt();
              LockSupport.park();
              LockSupport.park();
              expect(true, Thread.interrupted());
            })
        .join();
  }

  @Case
  static void timedWaitsExpire(Path folder) throws Exception {
    expectDelay(10, () -> expect(false, new CountDownLatch(1).await(10, MILLISECONDS)));
    expectDelay(10, () -> expect(null, new LinkedBlockingQueue<>().poll(10, MILLISECONDS)));
    expectDelay(10, () -> Thread.currentThread().join(10));
  }

  @Case
  static void timerRunsTaskAfterDelay(Path folder) throws Exception {
    var timer = new Timer("timer");
    var fired = new CompletableFuture<Long>();
    long start = System.currentTimeMillis();
    try {
      timer.schedule(
          new TimerTask() {
            @Override
            public void run() {
              fired.complete(System.currentTimeMillis());
            }
          },
          10);
      expectAtLeast(start + 10, fired.get());
    } finally {
      timer.cancel();
    }
  }

  @Case
  static void earlierTaskOvertakesScheduledOne(Path folder) throws Exception {
    try (var executor = new ScheduledThreadPoolExecutor(1)) {
      Future<?> late = executor.schedule(() -> 1, 3600, SECONDS);
      executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
      expectDelay(10, () -> expect(2, executor.schedule(() -> 2, 10, MILLISECONDS).get()));
      expect(true, late.cancel(false));
    }
  }

  @Case
  static void periodicTaskRepeats(Path folder) throws Exception {
    var ticks = new CountDownLatch(3);
    try (var executor = new ScheduledThreadPoolExecutor(1)) {
      expectDelay(
          10,
          () -> {
            Future<?> task = executor.scheduleAtFixedRate(ticks::countDown, 0, 5, MILLISECONDS);
            ticks.await();
            expect(true, task.cancel(false));
          });
    }
  }

  @Case
  static void futureTimesOut(Path folder) throws Exception {
    var future = new CompletableFuture<String>();
    expectDelay(10, () -> expectThrows(TimeoutException.class, () -> future.get(10, MILLISECONDS)));
    expectDelay(10, () -> expect("late", future.completeOnTimeout("late", 10, MILLISECONDS).get()));
  }

  @Case
  static void wallClocksAgreeAndAdvance(Path folder) throws Exception {
    long start = System.currentTimeMillis();
    // Every clock must reflect this delay.
    Thread.sleep(10);
    for (long millis :
        List.of(Instant.now().toEpochMilli(), Clock.systemUTC().millis(), new Date().getTime())) {
      expectAtLeast(start + 10, millis);
      expectAtLeast(millis, System.currentTimeMillis());
    }
  }

  @Case
  static void clockAdvancesDuringBusyLoop(Path folder) throws Exception {
    Task.start(
            () -> {
              long start = System.nanoTime();
              long last = start;
              while (last - start < 1_000_000) {
                long now = System.nanoTime();
                expectAtLeast(0, now - last);
                last = now;
              }
            })
        .join();
  }
}
