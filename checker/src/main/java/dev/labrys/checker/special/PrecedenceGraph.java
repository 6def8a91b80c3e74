package dev.labrys.checker.special;

import dev.labrys.checker.internal.Digraph;
import dev.labrys.checker.internal.IntList;
import dev.labrys.checker.internal.Partition;
import dev.labrys.checker.internal.SearchAnswer;
import java.util.Arrays;
import java.util.stream.IntStream;

/// Finds a linearization that satisfies a set of precedence constraints.
///
/// Each operation is assigned the earliest time that its call and its predecessors allow. If every
/// such time is before the operation's return, the times define a linearization. Otherwise, some
/// predecessor was called after its successor had returned, and no linearization exists.
final class PrecedenceGraph {
  private static final int NONE = -1;

  private final Partition partition;
  private final int nodes;
  private final IntList from = new IntList();
  private final IntList to = new IntList();

  /// @param extra additional nodes, numbered after the operations: they separate groups of
  ///   operations, so that not every pair needs an edge
  PrecedenceGraph(Partition partition, int extra) {
    this.partition = partition;
    nodes = partition.size() + extra;
  }

  void addEdge(int earlier, int later) {
    from.add(earlier);
    to.add(later);
  }

  /// Returns a linearization of the operations for which `isIncluded` is true, or the
  /// contradiction.
  SearchAnswer solve(boolean[] isIncluded) {
    Digraph graph =
        new Digraph(
            nodes,
            edges ->
                IntStream.range(0, from.size()).forEach(i -> edges.add(from.get(i), to.get(i))));
    Digraph.Sorted sorted = graph.sort();
    if (sorted.isCycle()) {
      return new SearchAnswer.Contradiction(
          "each of these operations must come before the next, and the last before the first",
          IntStream.of(sorted.nodes()).filter(node -> node < partition.size()).toArray());
    }
    int[] time = new int[nodes];
    int[] cause = new int[nodes];
    Arrays.fill(cause, NONE);
    Arrays.fill(time, -1);
    Placement placement = new Placement(partition.size());
    for (int node : sorted.nodes()) {
      if (node < partition.size() && isIncluded[node]) {
        if (partition.callAt(node) > time[node]) {
          time[node] = partition.callAt(node);
          cause[node] = node;
        }
        if (partition.returnAt(node) < time[node]) {
          return orderViolation(node, cause[node]);
        }
        placement.place(Placement.at(time[node]), node);
      }
      graph.forEachSuccessor(
          node,
          successor -> {
            if (time[node] > time[successor]) {
              time[successor] = time[node];
              cause[successor] = cause[node];
            }
          });
    }
    return new SearchAnswer.Linearizable(placement.order());
  }

  private SearchAnswer orderViolation(int operation, int predecessor) {
    return new SearchAnswer.Contradiction(
        "%s returned before %s was called, but their results require the reverse order"
            .formatted(partition.call(operation), partition.call(predecessor)),
        new int[] {operation, predecessor});
  }
}
