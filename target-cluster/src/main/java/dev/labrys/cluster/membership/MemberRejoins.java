package dev.labrys.cluster.membership;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/// Changes the membership through a [Program], and restarts the nodes that can only [rejoin
/// empty][Program#rejoinsEmpty].
public final class MemberRejoins {
  /// The cluster operations that removing and adding a node require.
  public interface Members extends Cluster {
    /// Notes that a node may shut down. A crash is still reported.
    void expectShutdown(NodeId node);

    /// Deletes the data of a stopped node.
    void emptyData(NodeId node) throws IOException;
  }

  private final Program program;

  /// The nodes that are not full members, and how far each has come.
  private final Map<NodeId, Stage> absent = new ConcurrentSkipListMap<>();

  private enum Stage {
    LEAVING,
    REMOVED,
    ADDED,
    STARTED
  }

  public MemberRejoins(Program program) {
    this.program = program;
  }

  /// Returns whether the removed nodes of `program` exit, and rejoin without their data.
  public static boolean areNeeded(Program program) {
    return program.rejoinsEmpty();
  }

  /// Returns whether a node must not be started, because it has been removed or may have been.
  public boolean isAbsent(NodeId node) {
    return absent.get(node) == Stage.LEAVING || absent.get(node) == Stage.REMOVED;
  }

  /// See [Cluster#members]. A removal that has begun is completed even if the node is wanted again,
  /// because it is not known whether it has taken effect.
  public boolean change(Members cluster, SortedSet<NodeId> members, Set<NodeId> learners)
      throws IOException {
    cluster
        .capabilities()
        .require(learners.isEmpty() ? Capability.CHANGE_MEMBERS : Capability.DEMOTE_VOTERS);
    if (!areNeeded(program)) {
      return program.members(Runbook.nodesOf(cluster), members);
    }
    for (NodeId node : cluster.nodes()) {
      if (!members.contains(node) && !isAbsent(node)) {
        cluster.expectShutdown(node);
        absent.put(node, Stage.LEAVING);
      }
    }
    for (NodeId node : List.copyOf(absent.keySet())) {
      if (absent.get(node) == Stage.LEAVING) {
        if (!request(cluster, Set.of())) {
          return false;
        }
        cluster.act(NodeAction.KILL, node);
        cluster.emptyData(node);
        absent.put(node, Stage.REMOVED);
      }
    }
    for (NodeId node : members) {
      if (absent.get(node) == Stage.REMOVED) {
        if (!request(cluster, Set.of(node))) {
          return false;
        }
        absent.put(node, Stage.ADDED);
      }
      if (absent.get(node) == Stage.ADDED) {
        cluster.act(NodeAction.START, node);
        absent.put(node, Stage.STARTED);
      }
      if (absent.containsKey(node)) {
        program.promote(Runbook.nodesOf(cluster), node);
        absent.remove(node);
      }
    }
    return true;
  }

  private boolean request(Members cluster, Set<NodeId> joining) throws IOException {
    SortedSet<NodeId> members = new TreeSet<>(cluster.nodes());
    members.removeIf(node -> isAbsent(node) && !joining.contains(node));
    return program.members(Runbook.nodesOf(cluster), members);
  }
}
