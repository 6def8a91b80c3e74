package dev.labrys.harness.engine;

import dev.labrys.checker.run.coverage.FailoverCoverage;
import dev.labrys.checker.run.coverage.FaultCoverage;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.Seed;
import dev.labrys.history.record.RunEvents;
import dev.labrys.nemesis.FaultIncident;
import dev.labrys.nemesis.Nemesis;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.plan.RandomFaults;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// Extends a run of random faults by what chance has left out: a kind of fault that has had no
/// effect, and a failover.
record FaultCoverageExtender(
    Nemesis nemesis,
    Timeline timeline,
    RunEvents events,
    BooleanSupplier shouldStop,
    Waiter waiter) {
  /// How often each kind of fault is tried.
  static final int MAX_INJECTIONS = 3;

  /// Lets the run go on until a condition holds.
  interface Waiter {
    void await(BooleanSupplier condition) throws InterruptedException;
  }

  void inject(FaultPlan plan, Seed seed) throws InterruptedException {
    RandomGenerator random = seed.stream("missing faults");
    for (RandomFaults selection : plan.selections()) {
      String name = selection.faults().getFirst().accountedAs(selection.name());
      for (int attempt = 0;
          attempt < MAX_INJECTIONS
              && !shouldStop.getAsBoolean()
              && FaultCoverage.missing(events).contains(name);
          attempt++) {
        int entry = begin(selection.faults().get(random.nextInt(selection.faults().size())));
        pause(selection.duration().minNanos());
        Future<List<String>> _ = nemesis.heal(entry);
        pause(events.setup().electionNanos());
      }
    }
    Optional<Fault> deposing = plan.deposing();
    if (deposing.isPresent() && needsFailover()) {
      deposeLeader(deposing.get());
    }
  }

  /// Keeps a fault on the leader until it is replaced, or for a recovery bound.
  private void deposeLeader(Fault fault) throws InterruptedException {
    int entry = begin(fault);
    long endNanos = timeline.nowNanos() + events.setup().recoveryNanos();
    while (timeline.nowNanos() < endNanos && needsFailover()) {
      pause(events.setup().electionNanos() / 4);
    }
    Future<List<String>> _ = nemesis.heal(entry);
  }

  private boolean needsFailover() {
    return !shouldStop.getAsBoolean() && FailoverCoverage.isMissing(events);
  }

  private int begin(Fault fault) throws InterruptedException {
    int entry = nemesis.newEntry();
    Future<FaultIncident> injection = nemesis.injectWhenReady(entry, fault);
    waiter.await(() -> shouldStop.getAsBoolean() || injection.isDone());
    return entry;
  }

  private void pause(long nanos) throws InterruptedException {
    long endNanos = timeline.nowNanos() + nanos;
    waiter.await(() -> shouldStop.getAsBoolean() || timeline.nowNanos() >= endNanos);
  }
}
