package dev.labrys.checker.run.liveness;

import dev.labrys.history.Interval;
import dev.labrys.record.Entry;
import dev.labrys.record.RunHistory;
import dev.labrys.record.RunRecord;
import dev.labrys.record.Timed;
import java.util.List;
import java.util.function.Predicate;

/// The replies that clients could not use, because they were late or malformed. A cluster that
/// keeps sending them may not be down, although the history has no success.
public final class UnusableReplies {
  /// A cluster that is working off a backlog replies at least this often.
  private static final int MIN_LATE_REPLIES_PER_BOUND = 4;

  private final RunRecord record;
  private final long boundNanos;

  public UnusableReplies(RunRecord record) {
    this.record = record;
    this.boundNanos = record.setup().recoveryNanos();
  }

  /// Returns whether the cluster was only slower than its clients: late successes began within the
  /// bound, continued steadily until the end of `outage`, and included one of the failing kind in
  /// every bound.
  ///
  /// @param kind accepts the functions of the operations that failed
  public boolean showBacklog(Interval outage, Predicate<String> kind) {
    return span(lateSuccesses(_ -> true), boundNanos / MIN_LATE_REPLIES_PER_BOUND, outage)
        && span(lateSuccesses(kind), boundNanos, outage);
  }

  /// Returns whether malformed replies, which may have meant success, were frequent enough to
  /// explain `outage`.
  boolean mayHideSuccess(Interval outage) {
    return span(
        record.history().malformed().stream().map(RunHistory.MalformedReply::nanos).toList(),
        boundNanos,
        outage);
  }

  private List<Long> lateSuccesses(Predicate<String> kind) {
    return record.events().all(Entry.SucceededLate.class).stream()
        .filter(late -> kind.test(late.entry().function()))
        .map(Timed::nanos)
        .toList();
  }

  /// Returns whether replies arrived less than `gapNanos` apart, from the first bound of `outage`
  /// until its end.
  private boolean span(List<Long> replyTimes, long gapNanos, Interval outage) {
    long firstNanos = outage.toNanos();
    for (long nanos : replyTimes.reversed()) {
      if (nanos < firstNanos && firstNanos - nanos < gapNanos) {
        firstNanos = nanos;
      }
    }
    return firstNanos < outage.toNanos() && firstNanos - outage.fromNanos() <= boundNanos;
  }
}
