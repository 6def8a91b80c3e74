package dev.labrys.nemesis;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.InvalidInputException;
import java.util.List;

/// A link between two nodes, in one direction or in both: `n1>n2`, `n1<>n2`.
public record Link(NodeId from, NodeId to, boolean isMutual) {
  private static final String MUTUAL = "<>";
  private static final String ONE_WAY = ">";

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
