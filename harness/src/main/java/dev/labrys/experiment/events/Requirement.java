package dev.labrys.experiment.events;

import dev.labrys.cluster.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/// The progress required of a cluster: its healthy nodes must elect a leader and apply its entries
/// within a few election timeouts.
///
/// @param healthy a connected majority of nodes without faults; all other nodes are outsiders
/// @param fromNanos the time at which the last fault of the healthy nodes was healed
/// @param electionNanos the maximum election timeout
/// @param elections the number of election timeouts allowed
public record Requirement(Set<NodeId> healthy, long fromNanos, long electionNanos, int elections) {
  public Requirement {
    healthy = Collections.unmodifiableSortedSet(new TreeSet<>(healthy));
    if (healthy.isEmpty() || electionNanos <= 0 || elections < 1) {
      throw new IllegalArgumentException(
          "a requirement needs healthy nodes and a positive timeout");
    }
  }

  /// Returns how long a cluster must be observed before it can fail this requirement.
  public long nanos() {
    return electionNanos * elections;
  }
}
