package dev.labrys.checker.run.liveness;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.List;
import java.util.Optional;

/// Describes where a cluster has stalled, from the statuses of its healthy members. No verdict
/// depends on this diagnosis.
final class StallDiagnosis {
  private record Report(String node, NodeStatus status) {}

  private StallDiagnosis() {}

  /// Returns why nothing was committed in the second half of an interval; empty if the statuses
  /// don't show that.
  static Optional<String> of(RunEvents events, HealthyWindow window, long fromNanos, long toNanos) {
    List<Report> reports =
        Timed.since(events.all(Entry.Polled.class), Timed::nanos, (fromNanos + toNanos) / 2)
            .stream()
            .takeWhile(poll -> poll.nanos() <= toNanos)
            .map(Timed::entry)
            .filter(poll -> window.isWhole() || window.core().contains(poll.node()))
            .flatMap(poll -> poll.status().map(status -> new Report(poll.node(), status)).stream())
            .toList();
    List<Report> leaders = reports.stream().filter(report -> report.status().isLeader()).toList();
    if (leaders.isEmpty()) {
      return reports.stream()
          .map(report -> report.status().term())
          .max(Long::compare)
          .map(term ->
              "no leader was seen"
                  + (term == NodeStatus.NO_TERM ? "" : "; the highest term is " + term));
    }
    long terms = leaders.stream().mapToLong(report -> report.status().term()).distinct().count();
    if (terms > 1) {
      return Optional.of(
          "leaders of %d terms were seen in the second half of that time".formatted(terms));
    }
    NodeStatus last = leaders.getLast().status();
    NodeStatus.Log log = last.log();
    if (!last.hasTerm()
        || !log.isKnown()
        || log.committed() >= leaders.getFirst().status().log().last()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s leads term %d with entries up to %d, committed up to %d%s"
            .formatted(
                leaders.getLast().node(),
                last.term(),
                log.last(),
                log.committed(),
                log.lastTerm() >= 0 && log.lastTerm() < last.term()
                    ? "; none of them is from its own term (missing no-op)"
                    : ""));
  }

  /// Describes a node that has not reached the entry `target`.
  static String describeLag(NodeStatus.Log log, long target) {
    return "entry %d is due, but it has only %s up to entry %d%s"
        .formatted(
            target,
            log.applied() < 0 ? "committed" : "applied",
            log.progress(),
            log.isKnown()
                ? "; its log ends at entry %d, and its commit index is %d"
                    .formatted(log.last(), log.committed())
                : "");
  }
}
