package dev.labrys.checker.run.liveness;

import java.util.SortedSet;

/// A period in which no fault begins or ends, a majority is healthy and connected, and the other
/// nodes are silent.
///
/// @param core the healthy and connected nodes that are certainly members
/// @param isWhole whether all nodes are healthy and connected, members or not
/// @param hasClients whether clients can reach the healthy nodes
public record Window(
    long fromNanos, long toNanos, SortedSet<String> core, boolean isWhole, boolean hasClients) {
  public long nanos() {
    return toNanos - fromNanos;
  }

  /// Returns a clause such as `while n1 and n2 were healthy and connected`.
  String describe() {
    return "while %s were healthy and connected%s"
        .formatted(
            isWhole ? "all nodes" : String.join(", ", core).replaceFirst(", (?=[^,]*$)", " and "),
            hasClients ? "" : ", and no client could reach them");
  }
}
