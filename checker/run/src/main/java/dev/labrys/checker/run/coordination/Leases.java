package dev.labrys.checker.run.coordination;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.checker.run.liveness.Health;
import dev.labrys.checker.run.liveness.Window;
import dev.labrys.history.Operation;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Checks that the keys of a lease exist until it is revoked or its time to live (TTL) has passed,
/// and are then deleted together.
///
/// A TTL is counted from the call that requested it to the reply that shows the lease to be gone,
/// so no delay or stall can make an expiry look early. Renewals need not be linearizable, so a
/// refused one proves nothing.
public final class Leases {
  public static final String MODEL = "lease";

  /// The part of a TTL that a server's faster clock may take off.
  private static final double MAX_DRIFT = 0.01;

  private final RunEvents events;
  private final List<Window> windows;
  private final List<NodePeriod> leaderships;
  private final HostStalls stalls;
  private final Contradictions found;
  private long granted;
  private long ended;

  private Leases(RunRecord record) {
    events = record.events();
    windows =
        new Health(events)
            .windows(0, events.endNanos(), events.setup().recoveryNanos()).stream()
                .filter(window -> window.isWhole() && window.hasClients())
                .toList();
    leaderships = events.leaderships();
    stalls = new HostStalls(events);
    found = new Contradictions(MODEL, record);
  }

  public static List<CheckResult> check(RunRecord record) {
    Leases leases = new Leases(record);
    record.history().of(MODEL).operations().stream()
        .filter(Operation::mayHaveHappened)
        .collect(Collectors.groupingBy(Operation::key, LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(operations -> leases.checkLease(new Lease(operations)));
    return leases.found.orElse(
        Status.VALID,
        "%s granted, of which %,d were seen to end"
            .formatted(CheckResult.count(leases.granted, "lease"), leases.ended));
  }

  private void checkLease(Lease lease) {
    if (lease.promises().findAny().isEmpty()) {
      return;
    }
    Optional<Fact> end = lease.end();
    granted++;
    if (end.isPresent()) {
      ended++;
      checkNotEarly(lease, end.get());
    }
    for (Fact alive : lease.signsOfLife()) {
      lease
          .missingKey(alive.operation())
          .ifPresent(missing -> found.add(Violation.Kind.INCONSISTENT_HISTORY, alive, missing));
      end.filter(fact -> Lease.precedes(fact.operation(), alive.operation()))
          .ifPresent(fact -> found.add(Violation.Kind.LATE_EXPIRY, alive, fact));
      checkNotLate(lease, alive);
    }
  }

  private void checkNotEarly(Lease lease, Fact end) {
    if (lease.mayBeRevokedBy(end.operation())) {
      return;
    }
    lease
        .promises()
        .filter(promise -> Lease.precedes(promise.operation(), end.operation()))
        .filter(promise ->
            end.nanos() - promise.operation().callTime() < promise.ttlNanos() * (1 - MAX_DRIFT))
        .reduce((_, later) -> later)
        .ifPresent(promise -> found.add(Violation.Kind.EARLY_EXPIRY, end, promise.fact()));
  }

  /// Checks that a lease that was seen alive should not yet have expired. A new leader may restart
  /// every TTL, and add an election timeout. Only time under one leader and without faults
  /// therefore counts, and the recovery bound is added to it.
  private void checkNotLate(Lease lease, Fact alive) {
    long now = alive.operation().callTime();
    Optional<Window> window =
        Timed.since(windows, Window::toNanos, alive.nanos()).stream().findFirst();
    long since = Math.max(lease.lastRenewalNanos(), window.map(Window::fromNanos).orElse(now));
    if (since >= now) {
      return;
    }
    Lease.Promise last = lease.promises().toList().getLast();
    for (NodePeriod leader : leaderships) {
      long due =
          Math.max(since, leader.interval().fromNanos())
              + last.ttlNanos()
              + events.setup().electionNanos();
      if (stalls.leaveBound(due, Math.min(now, leader.interval().toNanos()))) {
        found.add(
            Violation.Kind.LATE_EXPIRY,
            alive,
            new Fact(last.operation(), last.fact().clause() + " for the last time"));
      }
    }
  }
}
