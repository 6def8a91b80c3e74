package dev.labrys.checker.run.liveness;

import java.util.SortedSet;

/// A period in which no fault begins or ends, a majority is healthy and connected, and the other
/// nodes can't disturb it.
///
/// @param core the healthy members that have a healthy link to every possible leader; may be empty
/// @param leaders the nodes that can gather a majority
/// @param isWhole whether all nodes are healthy and connected, members or not
/// @param hasClients whether clients can reach the healthy nodes
/// @param isThrottled whether the bandwidth of some link is limited, though sufficient for the load
public record HealthyWindow(
    long fromNanos,
    long toNanos,
    SortedSet<String> core,
    SortedSet<String> leaders,
    boolean isWhole,
    boolean hasClients,
    boolean isThrottled) {
  public long nanos() {
    return toNanos - fromNanos;
  }

  /// Returns a window with the same nodes that begins at another time.
  HealthyWindow since(long nanos) {
    return new HealthyWindow(nanos, toNanos, core, leaders, isWhole, hasClients, isThrottled);
  }

  /// Returns a clause such as `while n1 and n2 were healthy and connected`.
  String describe() {
    if (isWhole) {
      return "while no injected fault %simpaired a node or link"
              .formatted(isThrottled ? "but the limit on bandwidth " : "")
          + (hasClients ? "" : " of the cluster, but no client could reach it");
    }
    return "while %s healthy and connected%s"
        .formatted(
            core.equals(leaders)
                ? String.join(", ", core).replaceFirst(", (?=[^,]*$)", " and ") + " were"
                : "a majority was",
            hasClients ? "" : ", and no client could reach them");
  }
}
