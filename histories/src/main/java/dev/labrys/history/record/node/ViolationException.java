package dev.labrys.history.record.node;

import java.util.List;

/// Thrown by an [Observer] that has detected a violation. It ends a simulation.
public final class ViolationException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String property;
  private final transient List<Integer> nodes;
  private final transient List<Long> indexes;
  private final String evidence;

  /// @param nodes the nodes involved, the one at fault first
  public ViolationException(String property, List<Integer> nodes, String evidence) {
    this(property, nodes, List.of(), evidence);
  }

  private ViolationException(
      String property, List<Integer> nodes, List<Long> indexes, String evidence) {
    super(property + " is violated: " + evidence);
    this.property = property;
    this.nodes = List.copyOf(nodes);
    this.indexes = indexes;
    this.evidence = evidence;
  }

  /// Returns this violation with the indexes of the entries that it concerns.
  public ViolationException about(Long... entries) {
    return new ViolationException(property, nodes, List.of(entries), evidence);
  }

  public List<Long> indexes() {
    return indexes;
  }

  public String property() {
    return property;
  }

  public List<Integer> nodes() {
    return nodes;
  }

  public String evidence() {
    return evidence;
  }
}
