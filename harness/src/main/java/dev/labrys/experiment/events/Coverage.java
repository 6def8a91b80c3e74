package dev.labrys.experiment.events;

import dev.labrys.history.History;
import dev.labrys.nemesis.Evidence;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.record.FaultEffect;
import dev.labrys.report.RunReport;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What happened in one or more runs.
///
/// @param leaderChanges the number of leader terms after the first of each run
/// @param snapshots the number of snapshots that nodes were seen to take or install
/// @param faults how often each kind of fault was injected
public record Coverage(
    long leaderChanges, long restarts, long snapshots, Map<FaultKind, Long> faults) {
  public static final Coverage NONE = new Coverage(0, 0, 0, Map.of());

  public static Coverage of(History history, RunEvents events) {
    List<RecordedFault> injected =
        events.faults().stream().filter(fault -> !fault.isMissed()).toList();
    long restarts =
        injected.stream()
                .filter(fault ->
                    fault.outcome() == RunReport.FaultOutcome.HEALED
                        && fault.fault().has(FaultEffect.STOPS_PROCESS))
                .mapToLong(fault -> fault.fault().nodes().size())
                .sum()
            + Evidence.of(history).stream()
                .filter(Evidence.TriggeredCrash.class::isInstance)
                .count();
    return new Coverage(
        RunReport.LeaderTerm.changes(events.leaderTerms()),
        restarts,
        events.snapshots(),
        injected.stream()
            .collect(
                Collectors.groupingBy(RecordedFault::kind, TreeMap::new, Collectors.counting())));
  }

  public Coverage plus(Coverage other) {
    Map<FaultKind, Long> sum = new TreeMap<>(faults);
    other.faults.forEach((kind, count) -> sum.merge(kind, count, Long::sum));
    return new Coverage(
        leaderChanges + other.leaderChanges,
        restarts + other.restarts,
        snapshots + other.snapshots,
        sum);
  }
}
