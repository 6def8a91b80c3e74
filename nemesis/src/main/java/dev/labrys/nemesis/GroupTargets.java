package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Topology;
import dev.labrys.nemesis.fault.DesiredState;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultMissedException;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TargetResolver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Resolves the targets that refer to a role or a group. If a cluster has no leader of its own, a
/// target such as `leader` or `minority` refers to a random group.
final class GroupTargets {
  private static final Set<Target.Role> MINORITIES =
      EnumSet.of(
          Target.Role.MINORITY,
          Target.Role.MINORITY_WITH_LEADER,
          Target.Role.MINORITY_WITHOUT_LEADER);

  private final Cluster cluster;
  private final Topology topology;
  private final TargetResolver targets;

  /// The groups in each node's last answer. A node that is down now is still a member of them.
  private final Map<String, Set<String>> reported = new ConcurrentHashMap<>();

  private volatile Map<String, NodeId> leaders = Map.of();

  GroupTargets(Cluster cluster, TargetResolver targets) {
    this.cluster = cluster;
    this.topology = cluster.topology();
    this.targets = targets;
  }

  /// Returns whether resolving `fault`, or [#requireQuorums] for it, depends on a [#refresh].
  boolean needsRefresh(Fault fault) {
    return concerns(fault)
        || (topology.reportsGroups() && cluster.constraints().minUntouched() > 0);
  }

  private boolean concerns(Fault fault) {
    return !topology.isSingleGroup()
        && fault.links().isEmpty()
        && fault
            .find(FaultOption.TARGET)
            .filter(target -> !(target instanceof Target.Named))
            .isPresent();
  }

  /// Asks all nodes for their groups. This method blocks, and is thread-safe.
  void refresh() {
    Map<String, NodeId> found = new HashMap<>();
    Map<String, Long> terms = new HashMap<>();
    for (NodeId node : topology.reportsGroups() ? cluster.nodes() : List.<NodeId>of()) {
      Optional<SortedMap<String, NodeStatus>> statuses =
          cluster.groups(node, Program.STATUS_TIMEOUT);
      statuses.ifPresent(answer -> reported.put(node.name(), answer.keySet()));
      statuses
          .orElseGet(TreeMap::new)
          .forEach((group, status) -> {
            if (status.isLeader() && status.term() > terms.getOrDefault(group, Long.MIN_VALUE)) {
              terms.put(group, status.term());
              found.put(group, node);
            }
          });
    }
    leaders = found;
  }

  /// Requires that `state` leaves a quorum of the cluster and of each group untouched, among the
  /// nodes that are `fit`.
  void requireQuorums(DesiredState state, List<NodeId> fit) throws FaultMissedException {
    int majority = cluster.constraints().minUntouched();
    if (state.untouched(fit) < majority) {
      throw new FaultMissedException(
          "together with the other faults, it would leave fewer than %d healthy nodes"
              .formatted(majority));
    }
    for (Topology.Group group : all()) {
      if (state.untouched(nodesOf(group).stream().filter(fit::contains).toList())
          < group.quorum()) {
        throw new FaultMissedException(
            "%s would lose its quorum, which needs 'allow-majority-loss'".formatted(group.name()));
      }
    }
  }

  private List<Topology.Group> all() {
    Map<String, List<String>> members = new HashMap<>();
    reported.forEach((node, groups) ->
        groups.forEach(group -> members.computeIfAbsent(group, _ -> new ArrayList<>()).add(node)));
    return topology.groups(members);
  }

  private boolean isReported(Topology.Group group) {
    return reported.values().stream().anyMatch(groups -> groups.contains(group.name()));
  }

  /// Returns whether `node` answers, and each of its groups has a leader. This method blocks, and
  /// is thread-safe.
  boolean hasLeadersFor(NodeId node) {
    if (!topology.reportsGroups(node.name())) {
      return true;
    }
    refresh();
    return cluster
        .groups(node, Program.STATUS_TIMEOUT)
        .filter(own -> !own.isEmpty() && leaders.keySet().containsAll(own.keySet()))
        .isPresent();
  }

  private static List<NodeId> nodesOf(Topology.Group group) {
    return group.members().stream().map(NodeId::new).toList();
  }

  /// Returns `fault` with the names of nodes as its target, if that refers to a group.
  ///
  /// @param hasOwnLeader whether the nodes report a status for the whole cluster
  Fault narrow(Fault fault, boolean hasOwnLeader) throws FaultMissedException {
    if (!concerns(fault)) {
      return fault;
    }
    Target target = fault.get(FaultOption.TARGET);
    if (target instanceof Target.Drawn(List<Target.Choice> choices)) {
      target = targets.draw(choices);
    }
    if (target instanceof Target.Scoped(Target.Role role, String scope)) {
      target = pick(role, select(role, scope));
    } else if (target instanceof Target.Role role
        && role != Target.Role.ONE
        && role != Target.Role.ALL
        && !hasOwnLeader
        && !all().isEmpty()) {
      target = pick(role, all());
    }
    return fault.with(FaultOption.TARGET, target);
  }

  /// Returns the groups that `scope` names. The leaders of a role are those of its groups.
  private List<Topology.Group> select(Target.Role role, String scope) throws FaultMissedException {
    List<Topology.Group> groups = all();
    List<Topology.Group> selected = new ArrayList<>(groups);
    selected.removeIf(group -> !group.isNamed(scope));
    Optional<Topology.Role> named =
        topology.roles().stream().filter(each -> each.name().equals(scope)).findFirst();
    if (selected.isEmpty() && named.isPresent()) {
      List<String> nodes = named.get().nodes();
      return TargetResolver.needsLeader(role)
          ? groups.stream().filter(group -> !Collections.disjoint(group.members(), nodes)).toList()
          : List.of(topology.group(scope, nodes));
    }
    if (selected.isEmpty()) {
      throw new FaultMissedException(
          "no node has reported a group %s; there are %s"
              .formatted(scope, groups.stream().map(Topology.Group::family).distinct().toList()));
    }
    return selected;
  }

  /// Draws a family first, so that one quorum of controllers weighs as much as all its shards.
  private Target pick(Target.Role role, List<Topology.Group> groups) throws FaultMissedException {
    boolean isMinority = MINORITIES.contains(role);
    List<Topology.Group> suitable =
        groups.stream()
            .filter(group -> !isMinority || group.spare() > 0)
            .filter(group -> !TargetResolver.needsLeader(role) || !isLeaderless(group))
            .toList();
    Map<String, List<Topology.Group>> families =
        (suitable.isEmpty() ? groups : suitable)
            .stream()
                .collect(
                    Collectors.groupingBy(
                        Topology.Group::family, TreeMap::new, Collectors.toList()));
    Topology.Group group = targets.anyOf(targets.anyOf(List.copyOf(families.values())));
    List<NodeId> nodes = nodesOf(group);
    // As for a system without statuses, a random node stands in for a leader that is not reported.
    Optional<NodeId> leader =
        isReported(group)
            ? Optional.ofNullable(leaders.get(group.name()))
            : Optional.of(targets.anyOf(nodes));
    if (isLeaderless(group) && TargetResolver.needsLeader(role)) {
      throw new FaultMissedException("the group %s has no leader".formatted(group.name()));
    }
    List<NodeId> picked = targets.among(nodes).pick(role, leader);
    return Target.of(
        isMinority ? picked.subList(0, Math.clamp(group.spare(), 1, picked.size())) : picked);
  }

  private boolean isLeaderless(Topology.Group group) {
    return isReported(group) && !leaders.containsKey(group.name());
  }
}
