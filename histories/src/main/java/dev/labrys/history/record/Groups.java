package dev.labrys.history.record;

import dev.labrys.history.record.NodePeriod.Condition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The [groups][Topology] of a run so far. It shows each group as a cluster of its own, with polls
/// and leaders, so that the same checks apply to each. This class is thread-safe.
public final class Groups {
  /// The name under which a node's plain status appears beside those of its groups.
  public static final String MAIN = "";

  /// The maximum number of groups in a run.
  public static final int MAX_GROUPS = 1_000;

  private final Map<String, NavigableMap<Long, Entry.GroupsReported>> reports = new HashMap<>();
  private final Map<String, Set<String>> members = new TreeMap<>();

  /// The groups of each node that has answered, at each time at which they changed.
  private final Map<String, NavigableMap<Long, Set<String>>> replicas = new HashMap<>();

  /// The number of members that each group had under its latest leader, at each change.
  private final Map<String, NavigableMap<Long, Integer>> ledSizes = new HashMap<>();

  private final Map<String, NodePeriods> periods = new TreeMap<>();
  private Topology topology = Topology.NONE;

  Groups() {}

  synchronized void declare(Topology declared) {
    topology = declared;
  }

  /// @throws IllegalArgumentException if there are too many groups
  synchronized void add(long nanos, Entry.GroupsReported report) {
    String node = report.node();
    reports.computeIfAbsent(node, _ -> new TreeMap<>()).put(nanos, report);
    Map<String, NodeStatus> statuses = report.statuses().orElseGet(TreeMap::new);
    for (String group : statuses.keySet()) {
      if (!members.containsKey(group) && members.size() == MAX_GROUPS) {
        throw new IllegalArgumentException("a run has at most %d groups".formatted(MAX_GROUPS));
      }
      members.computeIfAbsent(group, _ -> new TreeSet<>()).add(node);
    }
    if (report.statuses().isPresent()) {
      update(replicas, node, nanos, Set.copyOf(statuses.keySet()));
    }
    for (String group : groupsOf(node)) {
      if (isLed(group)) {
        update(ledSizes, group, nanos, membersAt(group, nanos).size());
      }
      Optional<NodeStatus> status = Optional.ofNullable(statuses.get(group));
      periods
          .computeIfAbsent(group, _ -> new NodePeriods())
          .observe(
              nanos,
              node,
              status.map(each -> Condition.of(each.isLeader())).orElse(Condition.UNKNOWN),
              status.map(NodeStatus::term).orElse(0L));
    }
  }

  private static <T> void update(
      Map<String, NavigableMap<Long, T>> series, String key, long nanos, T value) {
    if (!valueAt(series, key, nanos).equals(Optional.of(value))) {
      series.computeIfAbsent(key, _ -> new TreeMap<>()).put(nanos, value);
    }
  }

  private static <T> Optional<T> valueAt(
      Map<String, NavigableMap<Long, T>> series, String key, long nanos) {
    return Optional.ofNullable(series.get(key))
        .map(byTime -> byTime.floorEntry(nanos))
        .map(Map.Entry::getValue);
  }

  private boolean isLed(String group) {
    return members.getOrDefault(group, Set.of()).stream()
        .anyMatch(node ->
            valueAt(reports, node, Long.MAX_VALUE)
                .flatMap(Entry.GroupsReported::statuses)
                .map(statuses -> statuses.get(group))
                .filter(NodeStatus::isLeader)
                .isPresent());
  }

  private List<String> groupsOf(String node) {
    List<String> groups = new ArrayList<>();
    members.forEach((group, nodes) -> {
      if (nodes.contains(node)) {
        groups.add(group);
      }
    });
    return groups;
  }

  public synchronized Topology topology() {
    return topology;
  }

  /// Returns all groups, including those of roles that report none.
  public synchronized List<Topology.Group> all() {
    return topology.groups(members);
  }

  /// Returns whether a node has ever reported a group.
  public synchronized boolean hasReported(String node) {
    return !groupsOf(node).isEmpty();
  }

  /// Returns whether a node has ever answered a request for its groups, even with none.
  public synchronized boolean hasAnswered(String node) {
    return replicas.containsKey(node);
  }

  /// Returns the nodes that had a replica of a group, according to their last answers before
  /// `nanos`. A node that was down then is still a member.
  public synchronized Set<String> membersAt(String group, long nanos) {
    Set<String> current = new TreeSet<>(members.getOrDefault(group, Set.of()));
    current.removeIf(node -> !valueAt(replicas, node, nanos).orElse(Set.of()).contains(group));
    return current;
  }

  /// Returns the times at which a node gained or lost a replica.
  public synchronized SortedSet<Long> membershipChanges() {
    SortedSet<Long> times = new TreeSet<>();
    replicas.values().forEach(byTime -> times.addAll(byTime.keySet()));
    return times;
  }

  /// Returns whether a group has lost half of its replicas since it last had a leader, as one does
  /// that is being deleted. A declared group is never deleted.
  public synchronized boolean isDissolved(String group, long nanos) {
    return !topology.declares(group)
        && valueAt(ledSizes, group, nanos)
            .filter(size -> 2 * membersAt(group, nanos).size() <= size)
            .isPresent();
  }

  /// Returns the groups that were reported before `nanos`, and that no node had a replica of then.
  public synchronized List<String> vanishedAt(long nanos) {
    return ledSizes.keySet().stream()
        .filter(group ->
            valueAt(ledSizes, group, nanos).isPresent() && membersAt(group, nanos).isEmpty())
        .sorted()
        .toList();
  }

  /// Returns whether a node answered the last request for its groups.
  synchronized boolean isAnswering(String node) {
    return valueAt(reports, node, Long.MAX_VALUE)
        .flatMap(Entry.GroupsReported::statuses)
        .isPresent();
  }

  /// Returns a poll as each group of its node sees it, and as [#MAIN]. A group that the node has
  /// left out of its answer is absent, because replicas may move.
  public synchronized SortedMap<String, Entry.Polled> split(long nanos, Entry.Polled poll) {
    SortedMap<String, Entry.Polled> polls = new TreeMap<>();
    polls.put(MAIN, poll);
    Optional<Entry.GroupsReported> report = valueAt(reports, poll.node(), nanos);
    if (report.isPresent()) {
      Optional<SortedMap<String, NodeStatus>> statuses = report.get().statuses();
      for (String group : statuses.isPresent() ? statuses.get().keySet() : groupsOf(poll.node())) {
        polls.put(
            group,
            new Entry.Polled(poll.node(), poll.state(), statuses.map(all -> all.get(group))));
      }
    }
    return polls;
  }

  /// Returns the periods in which a node claimed to lead each reported group.
  synchronized SortedMap<String, List<NodePeriod>> leaderships(long endNanos) {
    SortedMap<String, List<NodePeriod>> all = new TreeMap<>();
    periods.forEach((group, own) ->
        all.put(group, own.until(endNanos).stream().filter(NodePeriod::isLeader).toList()));
    return all;
  }
}
