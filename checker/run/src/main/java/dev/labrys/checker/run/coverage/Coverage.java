package dev.labrys.checker.run.coverage;

import dev.labrys.record.Entry;
import dev.labrys.record.FaultEffect;
import dev.labrys.record.NodePeriod;
import dev.labrys.record.RecordedFault;
import dev.labrys.record.RunEvents;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What happened in one or more runs.
///
/// @param leaderChanges the number of terms with a leader after the first of each run
/// @param snapshots the number of snapshots that nodes were seen to take or install
/// @param faults how often each kind of fault was injected, by its name
public record Coverage(
    long leaderChanges, long restarts, long snapshots, Map<String, Long> faults) {
  public static final Coverage NONE = new Coverage(0, 0, 0, Map.of());

  public static Coverage of(RunEvents events) {
    List<RecordedFault> injected =
        events.faults().stream().filter(fault -> !fault.isMissed()).toList();
    long restarts =
        injected.stream()
            .filter(fault ->
                fault.outcome() == RecordedFault.Outcome.HEALED
                    && fault.has(FaultEffect.STOPS_PROCESS))
            .mapToLong(fault -> fault.fault().nodes().size())
            .sum();
    return new Coverage(
        Math.max(0, termsWithLeader(events) - 1),
        restarts + events.all(Entry.TriggerFired.class).size(),
        snapshots(events),
        injected.stream()
            .collect(
                Collectors.groupingBy(
                    fault -> fault.fault().kind(), TreeMap::new, Collectors.counting())));
  }

  static long termsWithLeader(RunEvents events) {
    return events.leaderships().stream().mapToLong(NodePeriod::term).distinct().count();
  }

  private static long snapshots(RunEvents events) {
    Map<String, Long> latest = new HashMap<>();
    long count = 0;
    for (Entry.Polled polled : events.entries(Entry.Polled.class)) {
      long index = polled.status().map(status -> status.log().snapshot()).orElse(0L);
      if (index > latest.getOrDefault(polled.node(), 0L)) {
        latest.put(polled.node(), index);
        count++;
      }
    }
    return count;
  }

  public Coverage plus(Coverage other) {
    Map<String, Long> sum = new TreeMap<>(faults);
    other.faults.forEach((kind, count) -> sum.merge(kind, count, Long::sum));
    return new Coverage(
        leaderChanges + other.leaderChanges,
        restarts + other.restarts,
        snapshots + other.snapshots,
        sum);
  }
}
