package dev.labrys.record.node;

import java.util.List;

/// Ends a simulation in which a node has crashed or violated an invariant.
public final class ViolationException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// The property that a crash violates.
  public static final String NO_CRASH = "No Crash";

  private final String property;
  private final transient List<Integer> nodes;
  private final transient List<Long> indexes;
  private final String evidence;
  private final boolean isCrash;

  /// Creates the violation of an invariant.
  ///
  /// @param nodes the nodes involved, the one at fault first
  public ViolationException(String property, List<Integer> nodes, String evidence) {
    this(property, nodes, List.of(), evidence, false);
  }

  private ViolationException(
      String property, List<Integer> nodes, List<Long> indexes, String evidence, boolean isCrash) {
    super(property + " is violated: " + evidence);
    this.property = property;
    this.nodes = List.copyOf(nodes);
    this.indexes = indexes;
    this.evidence = evidence;
    this.isCrash = isCrash;
  }

  public static ViolationException crash(int node, String reason) {
    return new ViolationException(
        NO_CRASH, List.of(node), List.of(), "n%d crashed: %s".formatted(node, reason), true);
  }

  /// Returns this violation with the code that has caused it.
  public ViolationException at(String source) {
    return source.isEmpty()
        ? this
        : new ViolationException(
            property, nodes, indexes, evidence + "; sent by " + source, isCrash);
  }

  /// Returns this violation with the indexes of the entries that it concerns.
  public ViolationException about(Long... entries) {
    return new ViolationException(property, nodes, List.of(entries), evidence, isCrash);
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

  public boolean isCrash() {
    return isCrash;
  }
}
