package dev.labrys.history.record;

import dev.labrys.history.Interval;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Joins the observations of nodes into periods.
final class NodePeriods {
  private final List<NodePeriod> periods = new ArrayList<>();

  /// The position in [#periods] of each node's current period.
  private final Map<String, Integer> positions = new HashMap<>();

  void observe(long nanos, String node, NodePeriod.Condition condition, long term) {
    Integer position = positions.get(node);
    if (position != null) {
      NodePeriod current = periods.get(position);
      if (current.condition() == condition && current.term() == term) {
        return;
      }
      periods.set(position, current.until(nanos));
    }
    positions.put(node, periods.size());
    periods.add(new NodePeriod(node, condition, term, new Interval(nanos, nanos)));
  }

  /// Returns all periods in the order in which they started. The current ones end at `endNanos`.
  List<NodePeriod> until(long endNanos) {
    List<NodePeriod> all = new ArrayList<>(periods);
    positions.values().forEach(position -> all.set(position, all.get(position).until(endNanos)));
    return all;
  }

  Optional<NodePeriod> current(String node) {
    return Optional.ofNullable(positions.get(node)).map(periods::get);
  }
}
