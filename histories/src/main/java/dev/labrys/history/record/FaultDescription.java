package dev.labrys.history.record;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// What the record knows about a fault.
///
/// @param text its canonical text, from which it can be injected again
/// @param kind the name by which reports count it; checks use its effects instead
/// @param nodes the nodes that it targets
/// @param links the links that it impairs, such as `n1>n2`
/// @param delayNanos the longest delay that it adds to a message or a sync, by which its effect can
///   outlast its healing
/// @param driftMillionths by how much it speeds up or slows down timers
/// @param bytesPerSecond the speed to which it limits each of its links; 0 if it does not
public record FaultDescription(
    String text,
    String kind,
    List<String> nodes,
    List<String> links,
    Set<FaultEffect> effects,
    long delayNanos,
    long driftMillionths,
    long bytesPerSecond) {
  /// Describes a fault that leaves the speed of timers and links alone.
  public FaultDescription(
      String text,
      String kind,
      List<String> nodes,
      List<String> links,
      Set<FaultEffect> effects,
      long delayNanos) {
    this(text, kind, nodes, links, effects, delayNanos, 0, 0);
  }

  public FaultDescription {
    nodes = List.copyOf(nodes);
    links = List.copyOf(links);
    effects = Collections.unmodifiableSet(new TreeSet<>(effects));
  }

  @Override
  public String toString() {
    return text;
  }
}
