package dev.labrys.experiment;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;

/// How a permanently partitioned minority is connected to the majority.
public enum Minority {
  /// No connection.
  CUT_OFF,
  /// The minority receives messages, but cannot send any.
  UNHEARD,
  /// The minority sends messages, but receives none.
  DEAF,
  /// One node of the majority is connected to the whole minority.
  BRIDGED,
  /// The minority forms a chain, whose last node is connected to one node of the majority.
  CHAINED;

  /// Returns the links to cut.
  List<DirectedLink> ways(List<NodeId> minority, List<NodeId> majority) {
    return switch (this) {
      case CUT_OFF -> Scene.between(minority, majority);
      case UNHEARD -> oneWay(minority, majority);
      case DEAF -> oneWay(majority, minority);
      case BRIDGED -> Scene.between(minority, majority.subList(1, majority.size()));
      case CHAINED -> chained(minority, majority);
    };
  }

  private static List<DirectedLink> oneWay(List<NodeId> from, List<NodeId> to) {
    return from.stream()
        .flatMap(one -> to.stream().map(other -> DirectedLink.between(one, other)))
        .toList();
  }

  private static List<DirectedLink> chained(List<NodeId> minority, List<NodeId> majority) {
    List<NodeId> chain = new ArrayList<>(minority);
    chain.addAll(majority);
    List<DirectedLink> ways = new ArrayList<>();
    for (int i = 0; i < minority.size(); i++) {
      ways.addAll(Scene.between(List.of(chain.get(i)), chain.subList(i + 2, chain.size())));
    }
    return ways;
  }
}
