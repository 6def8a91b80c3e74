package dev.labrys.history.record;

import java.util.HashMap;
import java.util.Map;

/// Remembers which statuses have had an index of the log. Some systems report none, some only on
/// their leader, and a witness never has one.
final class IndexReports {
  private final Map<Replica, Long> firstByReplica = new HashMap<>();
  private final Map<Role, Long> firstByRole = new HashMap<>();

  private record Replica(String group, String node) {}

  private record Role(String group, boolean isLeader) {}

  void add(long nanos, String group, Entry.Polled poll) {
    if (poll.status().isPresent() && poll.status().get().log().progress() >= 0) {
      firstByReplica.putIfAbsent(new Replica(group, poll.node()), nanos);
      firstByRole.putIfAbsent(new Role(group, poll.status().get().isLeader()), nanos);
    }
  }

  /// Returns whether, before `nanos`, this node has reported an index, and so has some node in its
  /// present role.
  boolean isExpected(String group, String node, boolean isLeader, long nanos) {
    return firstByReplica.getOrDefault(new Replica(group, node), nanos) < nanos
        && firstByRole.getOrDefault(new Role(group, isLeader), nanos) < nanos;
  }
}
