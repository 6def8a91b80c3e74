package dev.labrys.repro;

import dev.labrys.cluster.NodeId;
import dev.labrys.experiment.events.ClusterSnapshot;
import dev.labrys.record.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The faults, client actions and node state changes of one round of the sleep stall scenario.
///
/// @param rows the rows in chronological order
public record StallTimeline(List<NodeId> nodes, List<Row> rows) {
  private static final double NANOS_PER_SECOND = 1e9;

  static final String LEGEND =
      "* leader; t2: in term 2; log 4@1: last entry 4, of term 1; c3: committed up to 3; a3:"
          + " applied up to 3";

  /// A row of the timeline.
  ///
  /// @param seconds the time since the start of the faults
  /// @param event the fault or client action; empty for a state change
  /// @param seen the state of the nodes; empty for an event
  record Row(double seconds, String event, ClusterSnapshot seen) {}

  public static StallTimeline of(StallOutcome outcome) {
    List<Row> rows = new ArrayList<>();
    for (StallOutcome.Moment moment : outcome.moments()) {
      rows.add(row(outcome, moment.text(), new ClusterSnapshot(moment.nanos(), new TreeMap<>())));
    }
    SortedSet<NodeId> nodes = new TreeSet<>();
    ClusterSnapshot last = new ClusterSnapshot(0, new TreeMap<>());
    for (ClusterSnapshot snapshot : outcome.snapshots()) {
      nodes.addAll(snapshot.nodes().keySet());
      if (!snapshot.nodes().equals(last.nodes())) {
        rows.add(row(outcome, "", snapshot));
        last = snapshot;
      }
    }
    rows.sort(Comparator.comparingDouble(Row::seconds));
    return new StallTimeline(List.copyOf(nodes), rows);
  }

  private static Row row(StallOutcome outcome, String event, ClusterSnapshot seen) {
    return new Row((seen.nanos() - outcome.startNanos()) / NANOS_PER_SECOND, event, seen);
  }

  /// Returns the lines for a terminal.
  public List<String> lines() {
    return rows.stream()
        .map(row ->
            String.format(
                Locale.ROOT,
                "%+6.2f s  %s",
                row.seconds(),
                row.event().isEmpty() ? "  " + statuses(row.seen()) : row.event()))
        .toList();
  }

  private String statuses(ClusterSnapshot seen) {
    return nodes.stream()
        .map(node ->
            "%-26s".formatted(node + seen.of(node).map(StallTimeline::status).orElse("  –")))
        .collect(Collectors.joining())
        .stripTrailing();
  }

  private static String status(NodeStatus status) {
    NodeStatus.Log log = status.log();
    return "%s t%d log %d@%d c%d a%d"
        .formatted(
            status.isLeader() ? "*" : " ",
            status.term(),
            log.last(),
            log.lastTerm(),
            log.committed(),
            log.applied());
  }
}
