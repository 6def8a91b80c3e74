package dev.labrys.checker.run.coverage;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.ServerMilestone;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What happened in one or more runs.
///
/// @param leaderChanges the number of terms with a leader after the first of each run
/// @param snapshots the number of snapshots that nodes were seen to take or install
/// @param faults how often each kind of fault was injected, by its name
/// @param skippedFaults the number of planned faults that were not injected
/// @param situations how often each situation was reached in simulation, by its name
/// @param milestones how often servers reached each milestone that could be observed
public record Coverage(
    long leaderChanges,
    long restarts,
    long snapshots,
    Map<String, Long> faults,
    long skippedFaults,
    Map<String, Long> situations,
    Map<ServerMilestone, Long> milestones) {
  public static final Coverage NONE = new Coverage(0, 0, 0, Map.of(), 0, Map.of(), Map.of());

  public static Coverage of(RunEvents events) {
    List<RecordedFault> injected =
        events.faults().stream().filter(RecordedFault::wasInjected).toList();
    long restarts =
        injected.stream()
            .filter(fault ->
                fault.outcome() == RecordedFault.Outcome.HEALED
                    && fault.has(FaultEffect.STOPS_PROCESS))
            .mapToLong(fault -> fault.fault().nodes().size())
            .sum();
    return new Coverage(
        termsWithLeader(events).values().stream().mapToLong(terms -> Math.max(0, terms - 1)).sum(),
        restarts + events.all(Entry.TriggerFired.class).size(),
        snapshots(events),
        injected.stream()
            .collect(
                Collectors.groupingBy(
                    fault -> fault.fault().kind(), TreeMap::new, Collectors.counting())),
        events.faults().size() - injected.size(),
        events.entries(Entry.Reached.class).reversed().stream()
            .<Map<String, Long>>map(Entry.Reached::situations)
            .findFirst()
            .orElse(Map.of()),
        events.setup().has(Guarantee.EXACT_RECORD)
                && events.all(Entry.MilestoneLogged.class).isEmpty()
            ? Map.of()
            : milestones(events));
  }

  private static Map<ServerMilestone, Long> milestones(RunEvents events) {
    Map<ServerMilestone, Long> counts = new TreeMap<>();
    for (Entry.MilestoneLogged logged : events.entries(Entry.MilestoneLogged.class)) {
      counts.merge(logged.milestone(), logged.count(), Long::sum);
    }
    counts.put(
        ServerMilestone.MEMBERSHIP_CHANGE,
        events.faults().stream().mapToLong(Coverage::membershipChanges).sum());
    return counts;
  }

  /// Counts a confirmed change, and the one that undoes it.
  private static long membershipChanges(RecordedFault fault) {
    if (!fault.has(FaultEffect.CHANGES_MEMBERSHIP) || fault.activeNanos() == RecordedFault.NEVER) {
      return 0;
    }
    return fault.outcome() == RecordedFault.Outcome.HEALED && !fault.has(FaultEffect.INSTANTANEOUS)
        ? 2
        : 1;
  }

  /// Counts the terms that had a leader in each group, except those that the audit has started. If
  /// terms are not reported, each node that has led counts once.
  static SortedMap<String, Long> termsWithLeader(RunEvents events) {
    long endNanos = events.start(Entry.Phase.REPLICA_AUDIT).orElse(Long.MAX_VALUE);
    SortedMap<String, Long> terms = new TreeMap<>();
    events
        .leadershipsByGroup()
        .forEach((group, periods) ->
            terms.put(
                group,
                periods.stream()
                    .filter(period -> period.interval().fromNanos() <= endNanos)
                    .map(period -> Map.entry(period.node(), period.term()))
                    .distinct()
                    .count()));
    return terms;
  }

  /// Counts the snapshots that events show, and those that the statuses of real nodes show.
  private static long snapshots(RunEvents events) {
    Stream<Entry.SnapshotSeen> polled =
        events.setup().has(Guarantee.EXACT_RECORD)
            ? Stream.empty()
            : events.entries(Entry.Polled.class).stream()
                .flatMap(poll ->
                    poll.status().stream()
                        .map(status ->
                            new Entry.SnapshotSeen(poll.node(), status.log().snapshot())));
    return Stream.concat(events.entries(Entry.SnapshotSeen.class).stream(), polled)
        .filter(snapshot -> snapshot.index() > 0)
        .distinct()
        .count();
  }

  public Coverage plus(Coverage other) {
    return new Coverage(
        leaderChanges + other.leaderChanges,
        restarts + other.restarts,
        snapshots + other.snapshots,
        sum(faults, other.faults),
        skippedFaults + other.skippedFaults,
        sum(situations, other.situations),
        sum(milestones, other.milestones));
  }

  private static <K extends Comparable<K>> Map<K, Long> sum(
      Map<K, Long> first, Map<K, Long> second) {
    Map<K, Long> sum = new TreeMap<>(first);
    second.forEach((name, count) -> sum.merge(name, count, Long::sum));
    return sum;
  }
}
