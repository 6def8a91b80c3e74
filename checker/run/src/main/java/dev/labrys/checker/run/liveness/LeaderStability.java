package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.Excuses;
import dev.labrys.history.Interval;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds a healthy cluster that keeps replacing its leader. [Recovery] misses this, because clients
/// are served between the elections.
///
/// Raft permits any single election, so only sustained churn is a violation. Real clusters are not
/// checked, because a slow disk or a GC pause that the harness can't observe may depose a leader.
record LeaderStability(RunEvents events) {
  private static final String CHECKER = "leadership";

  /// A leader that lasts for this many election timeouts is stable.
  private static final int STABLE_TIMEOUTS = 4;

  /// The number of consecutive unstable leaders that counts as churn.
  private static final int MIN_LEADERS = 6;

  /// The minimum duration of churn, in election timeouts. Nodes that rejoin with higher terms may
  /// depose several leaders in quick succession.
  private static final int MIN_TIMEOUTS = 10;

  Optional<CheckResult> check() {
    if (!events.setup().has(Guarantee.VIRTUAL_TIME)) {
      return Optional.empty();
    }
    long electionNanos = events.setup().electionNanos();
    // The audit transfers leadership.
    long endNanos = events.start(Entry.Phase.FINAL_READS).orElse(events.endNanos());
    List<Interval> streak = new ArrayList<>();
    for (Interval tenure : tenures()) {
      if (tenure.toNanos() >= endNanos || tenure.nanos() >= STABLE_TIMEOUTS * electionNanos) {
        streak.clear();
        continue;
      }
      streak.add(tenure);
      streak.removeIf(earlier -> hasFault(earlier.fromNanos(), tenure.toNanos()));
      if (streak.size() >= MIN_LEADERS
          && tenure.toNanos() - streak.getFirst().fromNanos() >= MIN_TIMEOUTS * electionNanos) {
        return Optional.of(new CheckResult.Violated(CHECKER, violation(streak)));
      }
    }
    return Optional.empty();
  }

  /// Returns the interval in which each term had a leader, in term order. A missed status poll does
  /// not split it.
  private Collection<Interval> tenures() {
    return events.leaderships().stream()
        .collect(
            Collectors.toMap(
                NodePeriod::term,
                NodePeriod::interval,
                (first, last) -> new Interval(first.fromNanos(), last.toNanos()),
                TreeMap::new))
        .values();
  }

  private boolean hasFault(long fromNanos, long toNanos) {
    Excuses excuses = new Excuses(events);
    return events.faults().stream()
        .filter(fault -> fault.wasStarted() && !fault.has(FaultEffect.CUTS_OFF_CLIENTS))
        .filter(fault -> fault.startNanos() <= toNanos)
        .filter(fault -> !keepsNodesDown(fault, fromNanos, toNanos))
        .anyMatch(fault -> leavesMembershipInDoubt(fault) || excuses.endNanos(fault) > fromNanos);
  }

  /// A node that is down for the whole interval can't depose a leader.
  private static boolean keepsNodesDown(RecordedFault fault, long fromNanos, long toNanos) {
    return fault.has(FaultEffect.STOPS_PROCESS)
        && fault.activeNanos() < fromNanos
        && fault.healingNanos() > toNanos;
  }

  /// A change that failed may still take effect, and a removed node may disrupt the others.
  private static boolean leavesMembershipInDoubt(RecordedFault fault) {
    return fault.isFailed() && fault.has(FaultEffect.CHANGES_MEMBERSHIP);
  }

  private static Violation violation(List<Interval> streak) {
    long endNanos = streak.getLast().toNanos();
    return new Violation(
        CHECKER,
        Violation.Kind.UNSTABLE_LEADERSHIP,
        List.of(),
        endNanos,
        "leadership was lost %d times between %s and %s, with no fault in the running nodes or the links between them; the longest tenure was %s"
            .formatted(
                streak.size(),
                Timed.seconds(streak.getFirst().fromNanos()),
                Timed.seconds(endNanos),
                Timed.seconds(streak.stream().mapToLong(Interval::nanos).max().orElseThrow())));
  }
}
