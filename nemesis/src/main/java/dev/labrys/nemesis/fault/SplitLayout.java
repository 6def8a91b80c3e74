package dev.labrys.nemesis.fault;

import dev.labrys.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;

/// The topology of a partitioned cluster.
public enum SplitLayout {
  /// Two disconnected halves. With an odd number of nodes, one half is a majority.
  HALVES,
  /// Two halves, and one node that is linked to both.
  BRIDGE,
  /// Each node is linked to a different majority.
  MAJORITIES_RING,
  /// The nodes form a line, and each is linked only to its neighbors.
  CHAIN,
  /// All nodes are linked only to a central node.
  STAR,
  /// The nodes form pairs, and only the link within each pair is cut.
  PAIRS;

  /// Returns the links to cut between `nodes`, which are in the order of the layout.
  List<Link> cuts(List<NodeId> nodes) {
    List<Link> cuts = new ArrayList<>();
    for (int one = 0; one < nodes.size(); one++) {
      for (int other = one + 1; other < nodes.size(); other++) {
        boolean outbound = receives(other, one, nodes.size());
        boolean inbound = receives(one, other, nodes.size());
        if (!outbound && !inbound) {
          cuts.add(new Link(nodes.get(one), nodes.get(other), true));
        } else if (!outbound) {
          cuts.add(new Link(nodes.get(one), nodes.get(other), false));
        } else if (!inbound) {
          cuts.add(new Link(nodes.get(other), nodes.get(one), false));
        }
      }
    }
    return cuts;
  }

  private boolean receives(int receiver, int sender, int count) {
    int middle = count / 2;
    int majority = count / 2 + 1;
    return switch (this) {
      case HALVES -> (receiver < middle) == (sender < middle);
      case BRIDGE ->
          receiver == middle || sender == middle || (receiver < middle) == (sender < middle);
      case MAJORITIES_RING -> Math.floorMod(sender - receiver + majority / 2, count) < majority;
      case CHAIN -> Math.abs(receiver - sender) == 1;
      case STAR -> receiver == 0 || sender == 0;
      case PAIRS -> (receiver ^ 1) != sender;
    };
  }
}
