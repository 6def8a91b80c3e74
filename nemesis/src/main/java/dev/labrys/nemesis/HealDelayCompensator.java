package dev.labrys.nemesis;

import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.nemesis.fault.Fault;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/// Counts the duration of a fault from the time at which it is in force, by delaying its healing
/// for as long as its start and its injection were late. All methods run on the timeline's thread.
final class HealDelayCompensator {
  private final Timeline timeline;
  private final Map<Integer, Injection> injections = new HashMap<>();
  private final PlanClock clock;
  private final AtomicInteger delayed = new AtomicInteger();

  private record Injection(long startNanos, CompletableFuture<Long> endNanos) {}

  HealDelayCompensator(Timeline timeline, PlanClock clock) {
    this.clock = clock;
    this.timeline = timeline;
  }

  /// Notes that the injection of a fault has begun. Instantaneous faults, membership changes and
  /// commands are ignored, because the cluster may never confirm them.
  ///
  /// @param plannedNanos the time for which it was planned, which on a busy host may be long past
  void begin(int entry, Fault fault, long plannedNanos) {
    if (!fault.isEvent() && !fault.changesMembers() && !fault.has(FaultEffect.RUNS_COMMAND)) {
      injections.put(
          entry,
          new Injection(Math.min(plannedNanos, timeline.nowNanos()), new CompletableFuture<>()));
    }
  }

  /// Notes that a fault is in force, was missed, or has failed.
  void injected(int entry) {
    Optional.ofNullable(injections.get(entry))
        .ifPresent(injection -> injection.endNanos().complete(timeline.nowNanos()));
  }

  /// Runs `heal` once the fault has been in force for as long as has passed since its planned
  /// start.
  void end(int entry, Runnable heal) {
    Injection injection = injections.get(entry);
    long nowNanos = timeline.nowNanos();
    if (injection == null || injection.endNanos().getNow(nowNanos) == injection.startNanos()) {
      injections.remove(entry);
      heal.run();
      return;
    }
    delayed.incrementAndGet();
    var _ =
        injection
            .endNanos()
            .thenAccept(activeNanos ->
                clock.whenReleased(
                    activeNanos + nowNanos - injection.startNanos(),
                    () -> {
                      delayed.decrementAndGet();
                      injections.remove(entry);
                      heal.run();
                    }));
  }

  /// Returns whether a fault has outlasted its planned end. This method is thread-safe.
  boolean isDelaying() {
    return delayed.get() > 0;
  }
}
