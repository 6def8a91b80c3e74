package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.Excuses;
import dev.labrys.history.Interval;
import dev.labrys.record.Entry;
import dev.labrys.record.FaultEffect;
import dev.labrys.record.NodePeriod;
import dev.labrys.record.RecordedFault;
import dev.labrys.record.RunEvents;
import dev.labrys.record.Timed;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Finds a healthy cluster that keeps replacing its leader. [Recovery] misses this, because clients
/// are served between the elections.
///
/// Raft permits any single election, so only sustained churn is a violation. Real clusters are not
/// checked, because a slow disk or a GC pause that the harness can't observe may depose a leader.
final class LeaderStability {
  private static final String CHECKER = "leadership";

  /// The minimum number of leadership losses within a recovery bound that counts as churn.
  private static final int MIN_LOSSES = 5;

  /// A leader that lasts for this fraction of the bound is stable.
  private static final double STABLE_FRACTION = 0.25;

  private final RunEvents events;
  private final List<RecordedFault> faults;

  LeaderStability(RunEvents events) {
    this.events = events;
    this.faults =
        events.faults().stream()
            .filter(fault -> fault.wasStarted() && !fault.has(FaultEffect.CUTS_OFF_CLIENTS))
            .toList();
  }

  /// Checks the recovery bound that precedes each fault, the quiet period and the audit.
  Optional<CheckResult> check() {
    if (!events.setup().isSimulated()) {
      return Optional.empty();
    }
    return LongStream.concat(
            faults.stream().mapToLong(RecordedFault::startNanos),
            LongStream.concat(
                events.start(Entry.Phase.QUIET).stream(),
                events.start(Entry.Phase.FINAL_READS).stream()))
        .sorted()
        .mapToObj(end -> new Interval(end - events.setup().recoveryNanos(), end))
        .filter(this::isFaultFree)
        .flatMap(window -> check(window).stream())
        .findFirst();
  }

  private Optional<CheckResult> check(Interval window) {
    List<Interval> tenures =
        tenures().stream()
            .filter(tenure ->
                tenure.toNanos() > window.fromNanos() && tenure.fromNanos() < window.toNanos())
            .toList();
    long losses = tenures.stream().filter(tenure -> tenure.toNanos() < window.toNanos()).count();
    long longestNanos = tenures.stream().mapToLong(Interval::nanos).max().orElse(0);
    if (losses < MIN_LOSSES || longestNanos >= STABLE_FRACTION * window.nanos()) {
      return Optional.empty();
    }
    String evidence =
        "leadership was lost %d times between %s and %s, with no fault on the nodes or between them; the longest tenure was %s"
            .formatted(
                losses,
                Timed.seconds(window.fromNanos()),
                Timed.seconds(window.toNanos()),
                Timed.seconds(longestNanos));
    return Optional.of(
        new CheckResult.Violated(
            CHECKER,
            new Violation(
                CHECKER,
                Violation.Kind.UNSTABLE_LEADERSHIP,
                List.of(),
                window.toNanos(),
                evidence)));
  }

  /// Returns the interval in which each term had a leader. A missed status poll does not split it.
  private Collection<Interval> tenures() {
    return events.leaderships().stream()
        .collect(
            Collectors.toMap(
                NodePeriod::term,
                NodePeriod::interval,
                (first, last) -> new Interval(first.fromNanos(), last.toNanos())))
        .values();
  }

  private boolean isFaultFree(Interval window) {
    Excuses excuses = new Excuses(events);
    return window.fromNanos() >= events.start(Entry.Phase.LOAD).orElse(0)
        && faults.stream()
            .filter(fault -> fault.startNanos() < window.toNanos())
            .allMatch(fault -> !fault.isFailed() && excuses.endNanos(fault) <= window.fromNanos());
  }
}
