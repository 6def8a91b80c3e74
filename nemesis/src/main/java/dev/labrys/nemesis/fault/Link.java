package dev.labrys.nemesis.fault;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.InvalidInputException;
import java.util.List;
import java.util.stream.IntStream;

/// A link between two nodes, in one direction or in both: `n1>n2`, `n1<>n2`.
public record Link(NodeId from, NodeId to, boolean isMutual) {
  private static final String MUTUAL = "<>";
  private static final String ONE_WAY = ">";
  private static final int MAX_NODES = 100;

  public Link {
    if (from.equals(to)) {
      throw new InvalidInputException("%s has no link to itself".formatted(from));
    }
    if (isMutual && from.compareTo(to) > 0) {
      NodeId first = to;
      to = from;
      from = first;
    }
  }

  /// Returns whether a name stands for a node that is chosen when the fault begins: `leader`, or
  /// `follower1`, `follower2` and so on for the others in a random order.
  public static boolean isPlaceholder(NodeId end) {
    return end.name().matches("leader|follower[1-9]\\d?");
  }

  boolean hasPlaceholder() {
    return isPlaceholder(from) || isPlaceholder(to);
  }

  /// Replaces the placeholders.
  ///
  /// @param order the leader, and then its followers
  Link resolve(List<NodeId> order) throws FaultMissedException {
    NodeId start = resolve(from, order);
    NodeId end = resolve(to, order);
    if (start.equals(end)) {
      throw new FaultMissedException("both ends of %s are %s".formatted(this, start));
    }
    return new Link(start, end, isMutual);
  }

  private static NodeId resolve(NodeId end, List<NodeId> order) throws FaultMissedException {
    if (!isPlaceholder(end)) {
      return end;
    }
    int index = placeholders(MAX_NODES).indexOf(end);
    if (index >= order.size()) {
      throw new FaultMissedException("the cluster is too small to have a " + end);
    }
    return order.get(index);
  }

  /// Returns the placeholders for a cluster of a size, beginning with the leader.
  public static List<NodeId> placeholders(int nodes) {
    return IntStream.range(0, nodes)
        .mapToObj(index -> new NodeId(index == 0 ? "leader" : "follower" + index))
        .toList();
  }

  List<DirectedLink> directions() {
    DirectedLink forward = DirectedLink.between(from, to);
    return isMutual ? List.of(forward, DirectedLink.between(to, from)) : List.of(forward);
  }

  static Link parse(String text) {
    boolean isMutual = text.contains(MUTUAL);
    String[] ends = text.split(isMutual ? MUTUAL : ONE_WAY, -1);
    if (ends.length != 2) {
      throw new InvalidInputException(
          "expected links such as n1<>n2 or n1>n2, joined by +, not \"%s\"".formatted(text));
    }
    return new Link(new NodeId(ends[0]), new NodeId(ends[1]), isMutual);
  }

  @Override
  public String toString() {
    return from + (isMutual ? MUTUAL : ONE_WAY) + to;
  }
}
