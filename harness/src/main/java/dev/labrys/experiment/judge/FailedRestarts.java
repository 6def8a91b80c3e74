package dev.labrys.experiment.judge;

import dev.labrys.checker.finding.Violation;
import dev.labrys.cluster.Hazard;
import dev.labrys.experiment.events.Notes.Note.Exited;
import dev.labrys.experiment.events.RecordedFault;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.record.UnexpectedExit;
import dev.labrys.report.RunReport;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Finds nodes that can't restart: after a kill, a stop or a power loss, they fail to start twice
/// in a row, although their disk is intact.
///
/// A startup timeout is not recorded as an exit, so it is never reported here.
record FailedRestarts(RunEvents events) {
  /// The faults after which a Raft node has to be able to restart.
  private static final Set<FaultKind> RESTART_REQUIRED_FAULTS =
      EnumSet.of(FaultKind.KILL, FaultKind.STOP, FaultKind.POWER_LOSS);

  /// The exit codes of a shell that can't find or execute the program.
  private static final Set<Integer> EXEC_FAILURE_CODES = Set.of(126, 127);

  /// Returns at most one violation per node.
  List<Violation> violations() {
    Map<String, Violation> byNode = new TreeMap<>();
    for (List<Exited> series : consecutiveExits()) {
      checkSeries(series).ifPresent(found -> byNode.putIfAbsent(series.getFirst().node(), found));
    }
    return List.copyOf(byNode.values());
  }

  /// Returns each sequence of two or more consecutive failed starts of a node.
  private List<List<Exited>> consecutiveExits() {
    List<List<Exited>> all = new ArrayList<>();
    Map<String, List<Exited>> current = new HashMap<>();
    for (Exited exited : events.exits()) {
      List<Exited> series = current.get(exited.node());
      if (series == null || !exited.exit().follows(series.getLast().exit())) {
        series = new ArrayList<>();
        current.put(exited.node(), series);
        all.add(series);
      }
      series.add(exited);
    }
    return all.stream().filter(series -> series.size() >= 2).toList();
  }

  /// Checks the last two starts of a series, because a disk fault may have caused the earlier
  /// exits.
  private Optional<Violation> checkSeries(List<Exited> series) {
    int size = series.size();
    Exited last = series.getLast();
    if (!isNodeFailure(last.exit()) || !isNodeFailure(series.get(size - 2).exit())) {
      return Optional.empty();
    }
    List<RecordedFault> faults =
        events.faults().stream().filter(RecordedFault::wasStarted).toList();
    return cause(faults, series.getFirst())
        .filter(cause -> {
          long fromNanos = size > 2 ? series.get(size - 3).nanos() : cause.healingNanos();
          return faults.stream().noneMatch(fault -> mayHaveCaused(fault, fromNanos, last));
        })
        .map(cause -> violation(cause, series));
  }

  private static boolean isNodeFailure(UnexpectedExit exit) {
    return Crashes.isCrash(exit) && !EXEC_FAILURE_CODES.contains(exit.code().orElse(0));
  }

  /// Returns the fault that stopped the node before its first exit, or empty if there is none or a
  /// later fault may have caused that exit.
  private Optional<RecordedFault> cause(List<RecordedFault> faults, Exited first) {
    return faults.stream()
        .filter(fault -> fault.targets(first.node()))
        .filter(fault -> fault.startNanos() <= first.nanos())
        .filter(fault ->
            RESTART_REQUIRED_FAULTS.contains(fault.kind()) || Crashes.excuses(fault.kind()))
        .reduce((_, later) -> later)
        .filter(fault -> requiresRestart(fault.kind()))
        .filter(fault -> fault.healingNanos() <= first.nanos());
  }

  /// Returns whether a node has to restart after a fault of this kind, given what the system has
  /// declared.
  private boolean requiresRestart(FaultKind kind) {
    return RESTART_REQUIRED_FAULTS.contains(kind)
        && !events.notTolerated().contains(Hazard.KILL)
        && !(kind == FaultKind.POWER_LOSS && events.notTolerated().contains(Hazard.POWER_LOSS));
  }

  /// Returns whether `fault` may have caused a startup failure between `fromNanos` and the exit.
  private static boolean mayHaveCaused(RecordedFault fault, long fromNanos, Exited exited) {

    if (fault.startNanos() > exited.nanos()) {
      return false;
    }
    if (StatusCheck.DATA_LOSS.contains(fault.kind())) {
      return true;
    }
    // Healing restores the disk and then starts the node, so it fails whenever that start does.
    long endNanos =
        fault.healedNanos() == RunReport.NEVER ? fault.healingNanos() : fault.healedNanos();
    return Crashes.excuses(fault.kind())
        && !RESTART_REQUIRED_FAULTS.contains(fault.kind())
        && fault.targets(exited.node())
        && endNanos > fromNanos;
  }

  private static Violation violation(RecordedFault cause, List<Exited> series) {
    Exited last = series.getLast();
    return new Violation(
        "restart",
        Violation.Kind.FAILED_RESTART,
        List.of(last.node()),
        last.nanos(),
        "%s exited on %d consecutive starts after %s at %s; its last output: %s"
            .formatted(
                last.node(),
                series.size(),
                cause.fault(),
                Findings.seconds(cause.startNanos()),
                Crashes.toSingleLine(last.exit().output())));
  }
}
