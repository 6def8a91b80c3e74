package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.history.Interval;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.util.List;
import java.util.function.Predicate;

/// The replies that clients could not use, because they were late or malformed. A cluster that
/// keeps sending them may not be down, although the history has no success.
public final class UnusableReplies {
  private final RunRecord record;
  private final long boundNanos;

  public UnusableReplies(RunRecord record) {
    this.record = record;
    this.boundNanos = record.setup().recoveryNanos();
  }

  /// Returns whether late successes began within the bound, and continued until the end of `outage`
  /// without pausing for half a bound.
  public boolean suggestBacklog(Interval outage) {
    return suggestBacklog(outage, _ -> true);
  }

  /// Like [#suggestBacklog(Interval)], but counts only the replies of some nodes.
  public boolean suggestBacklog(Interval outage, Predicate<String> senders) {
    return span(
        record.events().all(Entry.SucceededLate.class).stream()
            .filter(late -> senders.test(late.entry().node()))
            .map(Timed::nanos)
            .toList(),
        boundNanos / 2,
        outage);
  }

  /// Returns the result for a problem that a backlog may explain. A node that withholds its replies
  /// looks the same, so other runs must not make up for this one.
  public static CheckResult backlog(String checker, String problem) {
    return CheckResult.StatusOnly.anomaly(
        checker,
        "late replies",
        problem
            + ", but successful replies kept arriving late: the cluster is overloaded or delays its"
            + " replies");
  }

  /// Returns whether malformed replies, which may have meant success, were frequent enough to
  /// explain `outage`.
  public boolean mayHideSuccess(Interval outage) {
    return span(
        record.history().malformed().stream().map(RunHistory.MalformedReply::nanos).toList(),
        boundNanos,
        outage);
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
