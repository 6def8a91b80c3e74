package dev.labrys.workload.lease;

import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Clue;
import dev.labrys.checker.run.review.Review;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import java.util.List;
import java.util.Optional;

/// Checks that the keys of a lease exist until it is revoked or its time to live (TTL) has passed,
/// and are then deleted together.
///
/// A TTL is counted from the call that requested it to the reply that shows the lease to be gone,
/// so no delay or stall can make an expiry look early. Renewals need not be linearizable, so a
/// refused one proves nothing.
final class LeaseCheck {

  /// The part of a TTL that a server's faster clock may take off.
  private static final double MAX_DRIFT = 0.01;

  private static final Rule EARLY_EXPIRY =
      Rule.of(
              "early expiry",
              "Unless it is revoked, a lease lasts for its time to live after each renewal.")
          .withHeadline("a lease expired too early");
  private static final Rule LATE_EXPIRY =
      Rule.of(
              "late expiry",
              "A lease ends when it is revoked or not renewed, and its keys are deleted with it.")
          .withHeadline("a lease or one of its keys still existed after it should have ended");

  private final List<Interval> healthyPeriods;
  private final List<Interval> leaderships;
  private final Review review;
  private long granted;
  private long ended;

  private LeaseCheck(Review review) {
    this.review = review;
    healthyPeriods = review.healthyPeriods();
    leaderships = review.leaderships();
  }

  static void check(Review review) {
    LeaseCheck leases = new LeaseCheck(review);
    for (List<Operation> operations : review.byKey()) {
      if (operations.stream().anyMatch(Operation::isOk)) {
        leases.checkLease(
            new LeaseHistory(operations.stream().filter(Operation::mayHaveHappened).toList()));
      }
    }
    review.summarize(
        "%,d leases were granted, of which %,d were seen to end"
            .formatted(leases.granted, leases.ended));
  }

  private void checkLease(LeaseHistory lease) {
    if (lease.promises().findAny().isEmpty()) {
      return;
    }
    Optional<Clue> end = lease.end();
    granted++;
    if (end.isPresent()) {
      ended++;
      checkNotEarly(lease, end.get());
    }
    for (Clue alive : lease.signsOfLife()) {
      lease
          .missingKey(alive.operation())
          .ifPresent(missing -> review.report(Rule.INCONSISTENT_HISTORY, alive, missing));
      end.filter(clue -> clue.operation().precedes(alive.operation()))
          .ifPresent(clue -> review.report(LATE_EXPIRY, alive, clue));
      checkNotLate(lease, alive);
    }
  }

  private void checkNotEarly(LeaseHistory lease, Clue end) {
    if (lease.mayBeRevokedBy(end.operation())) {
      return;
    }
    lease
        .promises()
        .filter(promise -> promise.operation().precedes(end.operation()))
        .filter(promise ->
            end.nanos() - promise.operation().callTime() < promise.ttlNanos() * (1 - MAX_DRIFT))
        .reduce((_, later) -> later)
        .ifPresent(promise -> review.report(EARLY_EXPIRY, end, promise.clue()));
  }

  /// Checks that a lease that was seen alive should not yet have expired. A new leader may restart
  /// every TTL, and add an election timeout. Only time under one leader and without faults
  /// therefore counts, and the recovery bound is added to it.
  private void checkNotLate(LeaseHistory lease, Clue alive) {
    long now = alive.operation().callTime();
    Optional<Interval> period =
        healthyPeriods.stream().filter(each -> each.toNanos() >= alive.nanos()).findFirst();
    long since = Math.max(lease.lastRenewalNanos(), period.map(Interval::fromNanos).orElse(now));
    if (since >= now) {
      return;
    }
    LeaseHistory.Promise last = lease.promises().toList().getLast();
    for (Interval leader : leaderships) {
      long due = Math.max(since, leader.fromNanos()) + last.ttlNanos() + review.electionNanos();
      if (review.lastsForBound(due, Math.min(now, leader.toNanos()))) {
        review.report(
            LATE_EXPIRY,
            alive,
            new Clue(last.operation(), last.clue().clause() + " for the last time"));
      }
    }
  }
}
