package dev.labrys.checker.run.crash;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.FailureExcuses;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import dev.labrys.history.record.UnexpectedExit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Finds nodes that can't restart: after a fault has stopped them, they fail to start twice in a
/// row, and no fault [excuses][FailureExcuses] that.
///
/// A startup timeout is not recorded as an exit, so it is never reported here.
final class FailedRestarts {
  /// The exit codes of a shell that can't find or execute the program.
  private static final Set<Integer> EXEC_FAILURE_CODES = Set.of(126, 127);

  private final RunEvents events;
  private final Map<String, Failure> byNode = new TreeMap<>();

  /// @param fromNanos the time from which the node has not served
  /// @param exits the exits of consecutive starts
  private record Failure(RecordedFault cause, long fromNanos, List<Timed<Entry.Exited>> exits) {}

  FailedRestarts(RunEvents events, List<Timed<Entry.Exited>> exits) {
    this.events = events;
    for (List<Timed<Entry.Exited>> series : consecutive(exits)) {
      // An excused fault may have caused the earlier exits.
      if (series.size() >= 2 && series.reversed().stream().limit(2).allMatch(this::isNodeFailure)) {
        failure(series)
            .ifPresent(found -> byNode.putIfAbsent(series.getFirst().entry().node(), found));
      }
    }
  }

  /// Returns at most one violation per node.
  List<CheckResult> checkResults() {
    return byNode.values().stream().map(this::result).toList();
  }

  /// Returns whether a crash of `node` is part of a failed restart, and so not a second bug.
  boolean covers(String node, long nanos) {
    Failure failure = byNode.get(node);
    return failure != null && nanos >= failure.fromNanos();
  }

  /// Returns whether an exit has ended a restart, and the node has not served since, so that one
  /// more makes it a failed restart.
  boolean mayBegin(Timed<Entry.Exited> exited) {
    String node = exited.entry().node();
    return !covers(node, exited.nanos())
        && lastRestart(node, exited.nanos())
            .filter(cause -> !hasServed(node, restartNanos(cause, node), Long.MAX_VALUE))
            .isPresent();
  }

  private static List<List<Timed<Entry.Exited>>> consecutive(List<Timed<Entry.Exited>> exits) {
    List<List<Timed<Entry.Exited>>> all = new ArrayList<>();
    Map<String, List<Timed<Entry.Exited>>> current = new HashMap<>();
    for (Timed<Entry.Exited> exited : exits) {
      List<Timed<Entry.Exited>> series = current.get(exited.entry().node());
      if (series == null || !exited.entry().exit().follows(series.getLast().entry().exit())) {
        series = new ArrayList<>();
        current.put(exited.entry().node(), series);
        all.add(series);
      }
      series.add(exited);
    }
    return all;
  }

  private boolean isNodeFailure(Timed<Entry.Exited> exited) {
    UnexpectedExit exit = exited.entry().exit();
    return CrashCheck.isCrash(exit)
        && !EXEC_FAILURE_CODES.contains(exit.code().orElse(0))
        && new FailureExcuses(events)
            .forCrash(exited.entry().node(), exited.nanos(), exited.nanos())
            .isEmpty();
  }

  private Optional<Failure> failure(List<Timed<Entry.Exited>> series) {
    String node = series.getFirst().entry().node();
    long firstNanos = series.getFirst().nanos();
    return lastRestart(node, firstNanos)
        .map(cause -> {
          long restartNanos = restartNanos(cause, node);
          // If the node served after its restart, its first exit is a crash of its own.
          long fromNanos =
              hasServed(node, restartNanos, firstNanos) ? series.get(1).nanos() : restartNanos;
          return new Failure(cause, fromNanos, series);
        });
  }

  private Optional<RecordedFault> lastRestart(String node, long nanos) {
    return events.faults().stream()
        .filter(fault ->
            fault.wasStarted() && fault.targets(node) && restartNanos(fault, node) <= nanos)
        .max(Comparator.comparingLong(fault -> restartNanos(fault, node)));
  }

  /// Returns the time at which `fault` restarted `node`, or [RecordedFault#NEVER].
  private long restartNanos(RecordedFault fault, String node) {
    if (fault.has(FaultEffect.MAY_RESTART_PROCESS)) {
      // The trigger is recorded after the restart, so it may follow the exits.
      return events.hasFired(fault, node) ? fault.startNanos() : RecordedFault.NEVER;
    }
    return fault.has(FaultEffect.STOPS_PROCESS)
            || (fault.has(FaultEffect.MAY_CRASH) && CrashCheck.hasCausedExit(events, fault))
        ? fault.healingNanos()
        : RecordedFault.NEVER;
  }

  private boolean hasServed(String node, long fromNanos, long toNanos) {
    return events.periods().stream()
        .filter(period -> period.node().equals(node) && period.hasStatus())
        .map(period -> period.interval().fromNanos())
        .anyMatch(start -> start > fromNanos && start < toNanos);
  }

  /// Dates the violation at the first start that failed. The next may come many faults later.
  private CheckResult result(Failure failure) {
    Timed<Entry.Exited> last = failure.exits().getLast();
    Timed<Entry.Exited> first =
        failure.exits().stream()
            .filter(exited -> exited.nanos() >= failure.fromNanos() && isNodeFailure(exited))
            .findFirst()
            .orElse(last);
    String node = last.entry().node();
    String output = last.entry().exit().output();
    return new CheckResult.Violated(
        "restart",
        new Violation(
            "restart",
            Violation.Kind.FAILED_RESTART,
            List.of(node),
            first.nanos(),
            "%s exited on %d consecutive starts after %s; its last output: %s"
                    .formatted(
                        node,
                        failure.exits().size(),
                        failure.cause().fault(),
                        CrashCheck.lastWords(output))
                + CrashCheck.causes(output),
            CrashPlace.ofOutput(output)));
  }
}
