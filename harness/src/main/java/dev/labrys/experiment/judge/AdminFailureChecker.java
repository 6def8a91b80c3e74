package dev.labrys.experiment.judge;

import dev.labrys.checker.finding.Violation;
import dev.labrys.experiment.events.RecordedFault;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.history.Interval;
import dev.labrys.nemesis.AdminAttempt;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.report.RunReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Finds admin operations that keep failing for longer than the recovery bound on a healthy
/// cluster: no other fault is active, the target nodes respond, and clients are served.
///
/// As in [Recovery], only time in which the host did not stall counts against the system.
final class AdminFailureChecker {
  /// The minimum number of consecutive failures: a single request may lose a race with an election.
  private static final int MIN_FAILURES = 3;

  private final RunEvents events;
  private final AvailabilityAnalysis availability;
  private final long boundNanos;
  private final HostStalls stalls;

  AdminFailureChecker(RunEvents events, AvailabilityAnalysis availability, long boundNanos) {
    this.events = events;
    this.availability = availability;
    this.boundNanos = boundNanos;
    this.stalls = HostStalls.of(events.stalls());
  }

  /// Returns at most one violation per operation.
  List<Violation> violations() {
    if (events.adminAttempts().isEmpty()) {
      return List.of();
    }
    return Arrays.stream(AdminAttempt.Kind.values())
        .flatMap(kind -> checkSeries(kind).stream())
        .toList();
  }

  private Optional<Violation> checkSeries(AdminAttempt.Kind kind) {
    List<Interval> faultIntervals = faultIntervals(kind);
    List<AdminAttempt> series = new ArrayList<>();
    for (AdminAttempt attempt : events.adminAttempts()) {
      if (attempt.kind() != kind) {
        continue;
      }
      if (!series.isEmpty() && !isSameSeries(series.getLast(), attempt, faultIntervals)) {
        series.clear();
      }
      if (attempt.error().isPresent()
          && isHealthy(attempt, attempt.fromNanos(), faultIntervals)
          && stalls.hasStallFreeInterval(
              attempt.toNanos() - attempt.fromNanos(), attempt.fromNanos(), attempt.toNanos())) {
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
      AdminAttempt last, AdminAttempt next, List<Interval> faultIntervals) {
    return next.error().isPresent()
        && (next.kind() != AdminAttempt.Kind.MEMBERSHIP_CHANGE || next.nodes().equals(last.nodes()))
        && isHealthy(next, Math.min(last.toNanos(), next.fromNanos()), faultIntervals);
  }

  /// Returns whether the cluster had no faults and the target nodes responded, from `fromNanos`
  /// until the end of `attempt`.
  private boolean isHealthy(AdminAttempt attempt, long fromNanos, List<Interval> faultIntervals) {
    long toNanos = attempt.toNanos();
    return faultIntervals.stream().noneMatch(interval -> overlaps(interval, fromNanos, toNanos))
        && attempt.nodes().stream()
            .flatMap(node -> events.stretches().getOrDefault(node, List.of()).stream())
            .filter(period -> period.health() != RunReport.NodeHealth.SERVING)
            .noneMatch(period -> overlaps(period.interval(), fromNanos, toNanos));
  }

  private static boolean overlaps(Interval interval, long fromNanos, long toNanos) {
    return interval.fromNanos() <= toNanos && interval.toNanos() >= fromNanos;
  }

  /// Returns the intervals in which faults other than the operation itself may have had an effect.
  private List<Interval> faultIntervals(AdminAttempt.Kind kind) {
    return events.faults().stream()
        .filter(RecordedFault::wasStarted)
        .filter(fault -> !isRequestedBy(kind, fault.kind()))
        .map(fault -> new Interval(fault.startNanos(), effectEndNanos(fault)))
        .toList();
  }

  private static boolean isRequestedBy(AdminAttempt.Kind kind, FaultKind fault) {
    return switch (kind) {
      case MEMBERSHIP_CHANGE -> fault == FaultKind.ADD || fault == FaultKind.REMOVE;
      case LEADERSHIP_TRANSFER -> fault == FaultKind.TRANSFER;
    };
  }

  private static long effectEndNanos(RecordedFault fault) {
    long healedNanos = fault.healedNanos();
    if (healedNanos == RunReport.NEVER || StatusCheck.DATA_LOSS.contains(fault.kind())) {
      return RunReport.NEVER;
    }
    return healedNanos + fault.fault().longestDelayNanos();
  }

  /// Returns whether the last request was sent after the recovery bound had elapsed, not counting
  /// outages. An outage is left to [Recovery].
  private boolean exceedsTimeout(List<AdminAttempt> series) {
    long fromNanos = series.getFirst().fromNanos();
    long toNanos = series.getLast().fromNanos();
    boolean isMonitored = events.isComplete() || toNanos <= events.watched().untilNanos();
    return series.size() >= MIN_FAILURES
        && isMonitored
        && stalls.hasStallFreeInterval(boundNanos, fromNanos, toNanos)
        && isServing(fromNanos, toNanos);
  }

  private boolean isServing(long fromNanos, long toNanos) {
    long outageNanos =
        availability.outages(fromNanos, toNanos).stream().mapToLong(Interval::nanos).sum();
    return availability.hasSuccess(fromNanos, toNanos)
        && toNanos - fromNanos - outageNanos >= boundNanos;
  }

  private Violation violation(List<AdminAttempt> series) {
    AdminAttempt first = series.getFirst();
    AdminAttempt last = series.getLast();
    return new Violation(
        last.kind().toString(),
        Violation.Kind.FAILED_ADMIN_OPERATION,
        List.of(),
        last.toNanos(),
        "%s to %s kept failing for %s on a healthy cluster, from %s on (bound: %s); last error: %s"
            .formatted(
                last.kind(),
                String.join("+", last.nodes()),
                Findings.seconds(last.toNanos() - first.fromNanos()),
                Findings.seconds(first.fromNanos()),
                Findings.seconds(boundNanos),
                Crashes.toSingleLine(last.error().orElse(""))));
  }
}
