package dev.labrys.nemesis.fault;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Tactic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The state that a cluster should have while a set of faults is in force.
///
/// It is a pure function of the faults, so it does not depend on the order in which they were
/// injected or healed.
///
/// @param nodes the state of each node
/// @param links the impaired links
/// @param members the voters of the cluster
public record DesiredState(
    SortedMap<NodeId, DesiredNode> nodes,
    Map<DirectedLink, LinkState> links,
    SortedSet<NodeId> members,
    SortedSet<NodeId> learners,
    List<Tactic> tactics) {

  /// The desired state of a node.
  public record DesiredNode(ProcessState process, NodeConditions conditions) {
    public static final DesiredNode DEFAULT =
        new DesiredNode(ProcessState.RUNNING, NodeConditions.DEFAULT);

    private DesiredNode and(DesiredNode other) {
      return new DesiredNode(
          process.compareTo(other.process) > 0 ? process : other.process,
          conditions.and(other.conditions));
    }
  }

  /// The state of a node's process. Later constants take precedence over earlier ones.
  public enum ProcessState {
    RUNNING,
    PAUSED,
    STOPPED,
    KILLED,
    POWERED_OFF,
    DELETED
  }

  public DesiredState {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    links = Collections.unmodifiableMap(new LinkedHashMap<>(links));
    members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
    tactics = List.copyOf(tactics);
  }

  /// Returns the state of a cluster of `nodes` under `faults`, whose targets must be resolved.
  public static DesiredState of(List<NodeId> nodes, Collection<Fault> faults) {
    Builder builder = new Builder(nodes);
    for (Fault fault : faults) {
      fault
          .kind()
          .definition()
          .state
          .orElseThrow(
              () -> new IllegalArgumentException(fault + " does not describe a cluster state"))
          .accept(fault, builder);
    }
    builder.learners.retainAll(builder.members);
    builder.members.removeAll(builder.learners);
    return new DesiredState(
        builder.nodes, builder.links, builder.members, builder.learners, builder.tactics);
  }

  public boolean hasSameMembership(DesiredState other) {
    return members.equals(other.members) && learners.equals(other.learners);
  }

  /// Returns the size of the largest fully connected group of healthy nodes.
  public int untouched(List<NodeId> among) {
    List<NodeId> healthy =
        nodes.entrySet().stream()
            .filter(node ->
                node.getValue().equals(DesiredNode.DEFAULT) && members.contains(node.getKey()))
            .map(Map.Entry::getKey)
            .filter(node -> among.contains(node) && !links.containsKey(DirectedLink.toNode(node)))
            .toList();
    return untouched(healthy, List.of());
  }

  /// @param candidates nodes that may be added to `group`
  private int untouched(List<NodeId> candidates, List<NodeId> group) {
    if (candidates.isEmpty()) {
      return group.size();
    }
    NodeId next = candidates.getFirst();
    List<NodeId> rest = candidates.subList(1, candidates.size());
    int without = untouched(rest, group);
    boolean isConnected =
        group.stream()
            .noneMatch(other ->
                links.containsKey(DirectedLink.between(next, other))
                    || links.containsKey(DirectedLink.between(other, next)));
    List<NodeId> larger = new ArrayList<>(group);
    larger.add(next);
    return isConnected ? Math.max(without, untouched(rest, larger)) : without;
  }

  /// Combines the effects of faults.
  static final class Builder {
    private final List<NodeId> all;
    private final TreeMap<NodeId, DesiredNode> nodes = new TreeMap<>();
    private final Map<DirectedLink, LinkState> links = new LinkedHashMap<>();
    private final TreeSet<NodeId> members;
    private final TreeSet<NodeId> learners = new TreeSet<>();
    private final List<Tactic> tactics = new ArrayList<>();

    private Builder(List<NodeId> all) {
      this.all = all;
      this.members = new TreeSet<>(all);
      all.forEach(node -> nodes.put(node, DesiredNode.DEFAULT));
    }

    void setProcess(SortedSet<NodeId> targets, ProcessState process) {
      change(targets, new DesiredNode(process, NodeConditions.DEFAULT));
    }

    void setConditions(SortedSet<NodeId> targets, NodeConditions conditions) {
      change(targets, new DesiredNode(ProcessState.RUNNING, conditions));
    }

    /// Damages the files of the nodes, which stay down until the fault is healed.
    void damage(SortedSet<NodeId> targets, NodeFiles files) {
      change(targets, new DesiredNode(ProcessState.KILLED, NodeConditions.DEFAULT.with(files)));
    }

    private void change(SortedSet<NodeId> targets, DesiredNode state) {
      requireNamed(targets).forEach(node -> nodes.merge(node, state, DesiredNode::and));
    }

    void cutClients(SortedSet<NodeId> targets) {
      for (NodeId node : requireNamed(targets)) {
        setLink(DirectedLink.toNode(node), LinkState.Blocked.HELD);
        setLink(DirectedLink.toClients(node), LinkState.Blocked.HELD);
      }
    }

    void delayRequests(SortedSet<NodeId> targets, TimeRange delay) {
      LinkState state =
          new LinkState.Unreliable(
              new LinkState.Chances(0, 0, 0), delay.minNanos(), delay.maxNanos());
      requireNamed(targets).forEach(node -> setLink(DirectedLink.toNode(node), state));
    }

    /// Cuts the links between `targets` and all other nodes, but none within either group.
    void cutOff(SortedSet<NodeId> targets, Fault.Direction direction, LinkState.Blocked cut) {
      for (NodeId node : requireNamed(targets)) {
        all.stream()
            .filter(other -> !targets.contains(other))
            .flatMap(other -> linksBetween(node, other, direction).stream())
            .forEach(link -> setLink(link, cut));
      }
    }

    /// Sets the state of the links that `fault` selects, by name or by target and direction.
    void link(Fault fault, LinkState state) {
      Set<DirectedLink> targets = new LinkedHashSet<>();
      if (fault.links().isEmpty()) {
        for (NodeId node : requireNamed(fault.nodes())) {
          all.stream()
              .filter(other -> !other.equals(node))
              .forEach(other ->
                  targets.addAll(linksBetween(node, other, fault.get(FaultOption.DIRECTION))));
        }
      } else {
        fault.links().forEach(link -> targets.addAll(link.directions()));
      }
      targets.forEach(link -> setLink(link, state));
    }

    private static List<DirectedLink> linksBetween(
        NodeId node, NodeId other, Fault.Direction direction) {
      return switch (direction) {
        case INBOUND -> List.of(DirectedLink.between(other, node));
        case OUTBOUND -> List.of(DirectedLink.between(node, other));
        case BOTH -> List.of(DirectedLink.between(other, node), DirectedLink.between(node, other));
      };
    }

    private void setLink(DirectedLink link, LinkState state) {
      links.merge(link, state, LinkState::and);
    }

    void use(Tactic tactic) {
      tactics.add(tactic);
    }

    void demote(SortedSet<NodeId> targets) {
      learners.addAll(requireNamed(targets));
    }

    void remove(SortedSet<NodeId> targets) {
      members.removeAll(requireNamed(targets));
    }

    private static SortedSet<NodeId> requireNamed(SortedSet<NodeId> targets) {
      if (targets.isEmpty()) {
        throw new IllegalArgumentException("the fault names no node");
      }
      return targets;
    }
  }
}
