package dev.labrys.checker.run.liveness;

import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.history.record.RecordedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The consecutive failures of an [Obligation], until an attempt succeeds. This class decides
/// whether they are a violation, and knows neither faults nor what is owed.
final class LivenessDebt {
  /// The minimum number of failures that proves a violation. Fewer attempts may all fail by chance.
  private static final int MIN_FAILURES = 5;

  final Obligation obligation;
  final long fromNanos;

  /// Whether this debt was opened at the start of its window, which must show at least one success.
  final boolean isInitial;

  private final long boundNanos;
  private final List<Failure> failures = new ArrayList<>();
  private long settledNanos = RecordedFault.NEVER;
  private boolean isOverdue;

  /// An attempt that has failed.
  ///
  /// @param detail describes the failure, and is evaluated only for a report
  record Failure(long fromNanos, long toNanos, Supplier<String> detail) {}

  LivenessDebt(Obligation obligation, long fromNanos, boolean isInitial, long boundNanos) {
    this.obligation = obligation;
    this.fromNanos = fromNanos;
    this.isInitial = isInitial;
    this.boundNanos = boundNanos;
  }

  void add(Failure failure) {
    failures.add(failure);
    isOverdue |= failure.toNanos() - fromNanos >= boundNanos;
  }

  /// Ends this debt with an attempt that has succeeded.
  void settle(long attemptNanos, long nanos) {
    settledNanos = nanos;
    isOverdue |= nanos - Math.max(fromNanos, attemptNanos) >= boundNanos;
  }

  /// Returns the time of the success, or [RecordedFault#NEVER].
  long settledNanos() {
    return settledNanos;
  }

  /// Returns the last time at which the obligation is known not to have been met.
  long lastNanos() {
    return failures.isEmpty() ? fromNanos : failures.getLast().toNanos();
  }

  /// Returns whether more attempts had failed by `nanos` than chance explains.
  boolean hasFailedRepeatedlyBy(long nanos) {
    return failures.stream().filter(failure -> failure.toNanos() < nanos).count() >= MIN_FAILURES;
  }

  /// Returns whether attempts were still failing or waiting after a bound, host stalls included.
  boolean isOverdue() {
    return isOverdue;
  }

  /// Returns the failure with which attempts had kept failing for a bound, without host stalls.
  /// Each attempt is evidence only for a [limited time][LivenessCheck#patienceNanos] from its
  /// start, because the cluster may recover while a lost request is waiting, or while no request is
  /// made.
  Optional<Failure> proof(HostStalls stalls) {
    long limitNanos = LivenessCheck.patienceNanos(boundNanos);
    long provenNanos = 0;
    long latestNanos = fromNanos;
    int count = 0;
    for (Failure failure : failures) {
      // An attempt that waited while the host stalled has had less time than its timeout. One
      // that failed at once shows only what the cluster could do since the attempt before it.
      long sinceNanos = Math.min(latestNanos, failure.fromNanos());
      count += stalls.wasOverloaded(sinceNanos, failure.toNanos()) ? 0 : 1;
      provenNanos += Math.min(limitNanos, stalls.calmNanos(latestNanos, failure.fromNanos()));
      latestNanos = Math.max(latestNanos, failure.fromNanos());
      long waitedNanos = Math.min(limitNanos, stalls.calmNanos(latestNanos, failure.toNanos()));
      if (count >= MIN_FAILURES && provenNanos + waitedNanos >= boundNanos) {
        return Optional.of(failure);
      }
    }
    return Optional.empty();
  }
}
