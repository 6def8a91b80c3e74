package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.crash.Crashes;
import dev.labrys.checker.run.excuse.Excuses;
import dev.labrys.history.Interval;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds admin operations that keep failing for longer than the recovery bound on a healthy
/// cluster: no other fault is active, the target nodes respond, and clients are served.

final class AdminFailures {
  /// The minimum number of consecutive failures: a single request may lose a race with an election.
  private static final int MIN_FAILURES = 3;

  /// The minimum number of client requests that must succeed meanwhile.
  private static final int MIN_SUCCESSES = 4;

  private final RunEvents events;
  private final Availability availability;
  private final long boundNanos;
  private final HostStalls stalls;
  private final List<Timed<Entry.AdminRequest>> attempts;
  private final List<NodePeriod> periods;

  AdminFailures(RunEvents events, Availability availability, HostStalls stalls) {
    this.events = events;
    this.availability = availability;
    this.boundNanos = events.setup().recoveryNanos();
    this.stalls = stalls;
    this.attempts = events.all(Entry.AdminRequest.class);
    this.periods = events.periods();
  }

  /// Returns at most one violation per operation.
  List<CheckResult> checkResults() {
    return attempts.stream()
        .map(attempt -> attempt.entry().operation())
        .distinct()
        .sorted()
        .flatMap(kind -> checkSeries(kind).stream())
        .<CheckResult>map(violation -> new CheckResult.Violated("admin", violation))
        .toList();
  }

  private Optional<Violation> checkSeries(Entry.AdminOperation kind) {
    List<Interval> faultIntervals = faultIntervals(kind);
    List<Timed<Entry.AdminRequest>> series = new ArrayList<>();
    for (Timed<Entry.AdminRequest> attempt : attempts) {
      if (attempt.entry().operation() != kind) {
        continue;
      }
      if (!series.isEmpty() && !isSameSeries(series.getLast(), attempt, faultIntervals)) {
        series.clear();
      }
      if (attempt.entry().error().isPresent()
          && isHealthy(attempt, attempt.entry().fromNanos(), faultIntervals)
          && stalls.isStallFree(attempt.entry().fromNanos(), attempt.nanos())) {
        series.add(attempt);
        if (exceedsTimeout(series)) {
          return Optional.of(violation(series));
        }
      }
    }
    return Optional.empty();
  }

  /// Returns whether `next` is another failure of the same operation, with nothing in between that
  /// explains it. A membership change with a different target is a new operation with its own
  /// timeout.
  private boolean isSameSeries(
      Timed<Entry.AdminRequest> last,
      Timed<Entry.AdminRequest> next,
      List<Interval> faultIntervals) {
    return next.entry().error().isPresent()
        && (next.entry().operation() != Entry.AdminOperation.MEMBERSHIP_CHANGE
            || next.entry().nodes().equals(last.entry().nodes()))
        && isHealthy(next, Math.min(last.nanos(), next.entry().fromNanos()), faultIntervals);
  }

  /// Returns whether the cluster had no faults and the target nodes responded, from `fromNanos`
  /// until the end of `attempt`.
  private boolean isHealthy(
      Timed<Entry.AdminRequest> attempt, long fromNanos, List<Interval> faultIntervals) {
    long toNanos = attempt.nanos();
    return faultIntervals.stream().noneMatch(interval -> overlaps(interval, fromNanos, toNanos))
        && periods.stream()
            .filter(
                period -> !period.hasStatus() && attempt.entry().nodes().contains(period.node()))
            .filter(period -> overlaps(period.interval(), fromNanos, toNanos))
            .allMatch(period -> isPartlyRemoved(period, attempt));
  }

  /// A node may stop responding because of a change that never completes. That is part of the
  /// failure, and must not excuse it.
  private boolean isPartlyRemoved(NodePeriod period, Timed<Entry.AdminRequest> attempt) {
    return attempt.entry().operation() == Entry.AdminOperation.MEMBERSHIP_CHANGE
        && period.condition() == NodePeriod.Condition.UNRESPONSIVE
        && events.faults().stream()
            .anyMatch(fault ->
                fault.has(FaultEffect.CHANGES_MEMBERSHIP)
                    && fault.targets(period.node())
                    && fault.activeNanos() == RecordedFault.NEVER
                    && fault.overlaps(attempt.entry().fromNanos(), attempt.nanos()));
  }

  private static boolean overlaps(Interval interval, long fromNanos, long toNanos) {
    return interval.fromNanos() <= toNanos && interval.toNanos() >= fromNanos;
  }

  /// Returns the intervals in which faults other than the operation itself may have had an effect.
  private List<Interval> faultIntervals(Entry.AdminOperation kind) {
    FaultEffect own =
        switch (kind) {
          case MEMBERSHIP_CHANGE -> FaultEffect.CHANGES_MEMBERSHIP;
          case LEADERSHIP_TRANSFER -> FaultEffect.TRANSFERS_LEADERSHIP;
        };
    return events.faults().stream()
        .filter(fault -> fault.wasStarted() && !fault.has(own))
        .map(fault -> new Interval(fault.startNanos(), new Excuses(events).endNanos(fault)))
        .toList();
  }

  /// Returns whether the last request was sent after the recovery bound had elapsed, not counting
  /// outages. An outage is left to [Recovery].
  private boolean exceedsTimeout(List<Timed<Entry.AdminRequest>> series) {
    long fromNanos = series.getFirst().entry().fromNanos();
    long toNanos = series.getLast().entry().fromNanos();

    return series.size() >= MIN_FAILURES
        && stalls.hadEnoughTime(fromNanos, toNanos)
        && availability.servedNanos(fromNanos, toNanos, boundNanos / MIN_SUCCESSES) >= boundNanos;
  }

  private Violation violation(List<Timed<Entry.AdminRequest>> series) {
    Timed<Entry.AdminRequest> first = series.getFirst();
    Timed<Entry.AdminRequest> last = series.getLast();
    return new Violation(
        last.entry().operation().toString(),
        Violation.Kind.FAILED_ADMIN_OPERATION,
        List.of(),
        last.nanos(),
        "%s to %s kept failing for %s on a healthy cluster, from %s on (bound: %s); last error: %s"
            .formatted(
                last.entry().operation(),
                String.join("+", last.entry().nodes()),
                Timed.seconds(last.nanos() - first.entry().fromNanos()),
                Timed.seconds(first.entry().fromNanos()),
                Timed.seconds(boundNanos),
                Crashes.toSingleLine(last.entry().error().orElse(""))));
  }
}
