package dev.labrys.checker.internal;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// An immutable directed graph, whose nodes are numbered from 0. It takes four bytes for each node
/// and each edge.
public final class Digraph {
  private static final int NONE = -1;

  private final int nodes;

  /// The successors of node `n` are at the positions from `first[n]` to `first[n + 1]`.
  private final int[] first;

  private final int[] successors;

  /// Receives the edges of a graph.
  @FunctionalInterface
  public interface Edges {
    void add(int from, int to);
  }

  /// The result of [#sort].
  ///
  /// @param nodes all nodes in topological order, or those of one cycle in the order of its edges
  // Safe: instances are never compared, and their arrays are never modified.
  @SuppressWarnings("ArrayRecordComponent")
  public record Sorted(int[] nodes, boolean isCycle) {}

  /// @param source adds the edges. It is called twice, so that they are stored only once
  public Digraph(int nodes, Consumer<Edges> source) {
    this.nodes = nodes;
    int[] ends = new int[nodes + 2];
    source.accept((from, to) -> ends[from + 2]++);
    for (int i = 1; i < ends.length; i++) {
      ends[i] = Math.addExact(ends[i], ends[i - 1]);
    }
    int[] targets = new int[ends[nodes + 1]];
    source.accept((from, to) -> targets[ends[from + 1]++] = to);
    first = ends;
    successors = targets;
  }

  public void forEachSuccessor(int node, IntConsumer action) {
    for (int edge = first[node]; edge < first[node + 1]; edge++) {
      action.accept(successors[edge]);
    }
  }

  /// Sorts the nodes in linear time. They keep the order of their numbers, except that a node waits
  /// until its predecessors are placed.
  public Sorted sort() {
    int[] waiting = new int[nodes];
    for (int successor : successors) {
      waiting[successor]++;
    }
    int[] order = new int[nodes];
    int placed = 0;
    int done = 0;
    for (int next = 0; next < nodes; next++) {
      if (waiting[next] == 0) {
        order[placed++] = next;
      }
      while (done < placed) {
        int node = order[done++];
        for (int edge = first[node]; edge < first[node + 1]; edge++) {
          int successor = successors[edge];
          if (--waiting[successor] == 0 && successor <= next) {
            order[placed++] = successor;
          }
        }
      }
    }
    return placed == nodes
        ? new Sorted(order, false)
        : new Sorted(shortestCycle(nodeOnCycle(waiting)), true);
  }

  /// Each node that is still waiting has a predecessor that is too, so following them leads into a
  /// cycle.
  private int nodeOnCycle(int[] waiting) {
    int[] predecessors = new int[nodes];
    int node = NONE;
    for (int from = nodes - 1; from >= 0; from--) {
      if (waiting[from] > 0) {
        node = from;
        for (int edge = first[from]; edge < first[from + 1]; edge++) {
          predecessors[successors[edge]] = from;
        }
      }
    }
    boolean[] isVisited = new boolean[nodes];
    while (!isVisited[node]) {
      isVisited[node] = true;
      node = predecessors[node];
    }
    return node;
  }

  /// Returns a shortest cycle through `start`, which it ends with.
  private int[] shortestCycle(int start) {
    int[] parents = new int[nodes];
    Arrays.fill(parents, NONE);
    IntList queue = new IntList();
    queue.add(start);
    for (int done = 0; parents[start] == NONE; done++) {
      int node = queue.get(done);
      for (int edge = first[node]; edge < first[node + 1]; edge++) {
        if (parents[successors[edge]] == NONE) {
          parents[successors[edge]] = node;
          queue.add(successors[edge]);
        }
      }
    }
    IntList backward = new IntList();
    for (int node = start; backward.size() == 0 || node != start; node = parents[node]) {
      backward.add(node);
    }
    int[] cycle = new int[backward.size()];
    Arrays.setAll(cycle, i -> backward.get(cycle.length - 1 - i));
    return cycle;
  }
}
