package dev.labrys.harness.explain.stall;

import dev.labrys.cluster.NodeId;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.StallPage;
import dev.labrys.history.Interval;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// The faults of a run, and the statuses that its nodes reported.
///
/// @param polls the results of all polls, in chronological order
public record StallTimeline(
    List<NodeId> nodes, List<RunReport.Fault> faults, List<Timed<Entry.Polled>> polls) {
  /// The interval at which nodes are polled.
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private record Row(long nanos, String text) {}

  /// Returns the time at which the first fault began.
  long startNanos() {
    return faults.stream().mapToLong(RunReport.Fault::startNanos).min().orElseThrow();
  }

  /// Returns the time at which the stalled node began to return.
  long stallEndNanos() {
    return faults.stream().mapToLong(RunReport.Fault::healingNanos).min().orElseThrow();
  }

  /// Returns the time at which the clients began to return, which is when the last fault ended.
  long idleEndNanos() {
    return faults.stream().mapToLong(RunReport.Fault::healingNanos).max().orElseThrow();
  }

  /// Returns the time at which all other faults had been healed.
  long idleStartNanos() {
    return faults.stream()
        .filter(fault -> fault.healingNanos() < idleEndNanos())
        .mapToLong(RunReport.Fault::healedNanos)
        .max()
        .orElse(idleEndNanos());
  }

  /// Returns the middle of the time without faults and clients.
  long idleMiddleNanos() {
    return (idleStartNanos() + idleEndNanos()) / 2;
  }

  /// Returns the last entry that the leader is known to have at `nanos`. It has every committed
  /// entry, even if it does not report the end of its log.
  long dueIndexAt(long nanos) {
    return polls.stream()
        .takeWhile(poll -> poll.nanos() <= nanos)
        .flatMap(poll -> poll.entry().status().stream())
        .mapToLong(StallTimeline::committed)
        .reduce(leaderAt(nanos).map(it -> it.getValue().log().last()).orElse(-1L), Math::max);
  }

  /// Returns the statuses of the nodes that responded to their last poll before `nanos`.
  SortedMap<NodeId, NodeStatus> at(long nanos) {
    SortedMap<NodeId, NodeStatus> statuses = new TreeMap<>();
    polls.stream()
        .takeWhile(poll -> poll.nanos() <= nanos)
        .forEach(poll ->
            statuses.compute(
                new NodeId(poll.entry().node()), (_, _) -> poll.entry().status().orElse(null)));
    return statuses;
  }

  /// Returns the node that claimed to lead the highest term at `nanos`.
  Optional<Map.Entry<NodeId, NodeStatus>> leaderAt(long nanos) {
    return at(nanos).entrySet().stream()
        .filter(node -> node.getValue().isLeader())
        .max(Comparator.comparingLong(node -> node.getValue().term()));
  }

  /// Returns the highest index that a node knows to be committed, or -1 if it reports none.
  static long committed(NodeStatus status) {
    return Math.max(status.log().committed(), status.log().applied());
  }

  /// Returns the indexes of the nodes until the clients return; empty unless a leader was stalled.
  Optional<StallPage.Chart> chart() {
    if (!isComplete()) {
      return Optional.empty();
    }
    Interval time = new Interval(startNanos() - 5 * STEP_NANOS, idleEndNanos());
    return leaderAt(startNanos())
        .map(stalled ->
            new StallPage.Chart(
                time,
                new Interval(startNanos(), stallEndNanos()),
                stalled.getKey().name(),
                nodes.stream()
                    .map(node -> {
                      Set<Long> terms = new HashSet<>(Set.of(stalled.getValue().term()));
                      return new StallPage.Row(
                          node.name(),
                          points(node, time, status -> status.log().last()),
                          points(node, time, StallTimeline::committed),
                          points(
                              node,
                              time,
                              status ->
                                  status.isLeader() && terms.add(status.term())
                                      ? status.term()
                                      : -1));
                    })
                    .toList()));
  }

  /// Returns whether all faults were injected and healed.
  boolean isComplete() {
    return !faults.isEmpty()
        && faults.stream().allMatch(fault -> fault.outcome() == RunReport.FaultOutcome.HEALED);
  }

  /// Omits negative values.
  private List<RunReport.Point> points(
      NodeId node, Interval time, ToLongFunction<NodeStatus> value) {
    return Timed.since(polls, Timed::nanos, time.fromNanos()).stream()
        .filter(poll -> poll.nanos() <= time.toNanos() && poll.entry().node().equals(node.name()))
        .flatMap(poll ->
            poll
                .entry()
                .status()
                .map(status -> new RunReport.Point(poll.nanos(), value.applyAsLong(status)))
                .stream())
        .filter(point -> point.value() >= 0)
        .toList();
  }

  /// Returns whether nodes have answered, but none with a commit index or an applied index.
  public boolean lacksIndexes() {
    return polls.stream()
            .flatMap(poll -> poll.entry().status().stream())
            .mapToLong(StallTimeline::committed)
            .max()
            .orElse(0)
        < 0;
  }

  /// Returns a line for each fault and each change of a status, until the clients return.
  public List<String> lines() {
    List<Row> rows = new ArrayList<>();
    String previous = "";
    for (long nanos = startNanos(); nanos < idleEndNanos(); nanos += STEP_NANOS) {
      String text = describe(at(nanos));
      if (!text.equals(previous)) {
        rows.add(new Row(nanos, text));
      }
      previous = text;
    }
    for (RunReport.Fault fault : faults) {
      rows.add(new Row(fault.activeNanos(), fault.text()));
      rows.add(new Row(fault.healingNanos(), "healing " + fault.text()));
    }
    return rows.stream()
        .sorted(Comparator.comparingLong(Row::nanos))
        .map(row -> "%7s  %s".formatted(Seconds.format(row.nanos() - startNanos(), 1), row.text()))
        .toList();
  }

  private String describe(SortedMap<NodeId, NodeStatus> statuses) {
    return nodes.stream()
        .map(node -> node + (statuses.containsKey(node) ? describe(statuses.get(node)) : "  –"))
        .map("%-22s "::formatted)
        .collect(Collectors.joining())
        .stripTrailing();
  }

  private static String describe(NodeStatus status) {
    return (status.isLeader() ? "*" : " ")
        + " t"
        + status.term()
        + (committed(status) < 0
            ? ""
            : " commit "
                + committed(status)
                + (status.log().last() < 0 ? "" : "/" + status.log().last()));
  }
}
