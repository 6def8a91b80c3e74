package dev.labrys.nemesis.fault;

import static dev.labrys.nemesis.fault.FaultOption.TARGET;

import dev.labrys.cluster.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Resolves the target of a fault to node names at the time of injection.
public final class TargetResolver {
  private final List<NodeId> nodes;
  private final RandomGenerator random;

  public TargetResolver(List<NodeId> nodes, RandomGenerator random) {
    this.nodes = List.copyOf(nodes);
    this.random = random;
  }

  /// Returns a random node.
  public NodeId any() {
    return anyOf(nodes);
  }

  public <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// Returns whether the leader must be known to resolve `target`.
  public static boolean needsLeader(Target target) {
    return switch (target) {
      case Target.Role role ->
          switch (role) {
            case LEADER,
                FOLLOWERS,
                MINORITY_WITH_LEADER,
                MINORITY_WITHOUT_LEADER,
                MAJORITY_WITH_LEADER ->
                true;
            case ONE, MINORITY, MAJORITY, ALL, ACTOR, PEER -> false;
          };
      case Target.Scoped(Target.Role role, String _) -> needsLeader(role);
      case Target.Named _ -> false;
      case Target.Drawn(List<Target.Choice> choices) ->
          choices.stream().anyMatch(choice -> needsLeader(choice.target()));
    };
  }

  /// Returns the maximum number of nodes that `fault` can affect in a cluster of size `nodes`. A
  /// one-way cut counts only against its receiver.
  public static int maxAffected(Fault fault, int nodes) {
    return fault.links().isEmpty()
        ? maxAffected(fault.get(TARGET), nodes)
        : (int)
            fault.links().stream()
                .flatMap(link ->
                    link.isMutual() ? Stream.of(link.from(), link.to()) : Stream.of(link.to()))
                .distinct()
                .count();
  }

  private static int maxAffected(Target target, int nodes) {
    return switch (target) {
      case Target.Named(SortedSet<NodeId> named) -> named.size();
      case Target.Scoped(Target.Role role, String _) -> maxAffected(role, nodes);
      case Target.Drawn(List<Target.Choice> choices) ->
          choices.stream().mapToInt(choice -> maxAffected(choice.target(), nodes)).max().orElse(0);
      case Target.Role role ->
          switch (role) {
            case ONE, LEADER, ACTOR, PEER -> 1;
            case MINORITY, MINORITY_WITH_LEADER, MINORITY_WITHOUT_LEADER -> minority(nodes);
            case MAJORITY, MAJORITY_WITH_LEADER -> nodes / 2 + 1;
            case FOLLOWERS -> nodes - 1;
            case ALL -> nodes;
          };
    };
  }

  private static int minority(int nodes) {
    return Math.max(1, nodes - (nodes / 2 + 1));
  }

  /// Returns `fault` with its target resolved to node names.
  ///
  /// @throws FaultMissedException if no node matches the target
  public Fault resolve(Fault fault, Optional<NodeId> leader) throws FaultMissedException {
    return fault.kind().definition().resolution.resolve(this, fault, leader);
  }

  /// Resolves the target, if there is one.
  Fault anyNodes(Fault fault, Optional<NodeId> leader) throws FaultMissedException {
    if (fault.links().isEmpty()) {
      return fault.with(TARGET, Target.of(pick(fault.get(TARGET), leader)));
    }
    List<NodeId> order = fault.needsLeader() ? withFirst(requireLeader(leader)) : List.of();
    List<Link> links = new ArrayList<>();
    for (Link link : fault.links()) {
      links.add(link.resolve(order));
    }
    return fault.with(FaultOption.LINKS, new LinkSet(links));
  }

  /// Resolves the target to one of its nodes.
  Fault oneNode(Fault fault, Optional<NodeId> leader) throws FaultMissedException {
    return fault.with(
        TARGET, Target.of(List.of(anyOf(List.copyOf(pick(fault.get(TARGET), leader))))));
  }

  /// Resolves a fault that concerns the whole cluster, whatever its target.
  Fault allNodes(Fault fault, Optional<NodeId> leader) throws FaultMissedException {
    return anyNodes(fault.with(TARGET, Target.Role.ALL), leader);
  }

  /// Resolves a target that must spare at least one node.
  Fault notAllNodes(Fault fault, Optional<NodeId> leader) throws FaultMissedException {
    Fault resolved = anyNodes(fault, leader);
    if (resolved.nodes().containsAll(nodes)) {
      throw new FaultMissedException("the fault would affect every node");
    }
    return resolved;
  }

  private Collection<NodeId> pick(Target target, Optional<NodeId> leader)
      throws FaultMissedException {
    return switch (target) {
      case Target.Named(SortedSet<NodeId> named) -> named;
      case Target.Role role -> pick(role, leader);
      case Target.Scoped _ ->
          throw new FaultMissedException("this cluster reports no roles or groups");
      case Target.Drawn(List<Target.Choice> choices) -> pick(draw(choices), leader);
    };
  }

  public Target draw(List<Target.Choice> choices) {
    int drawn = random.nextInt(choices.stream().mapToInt(Target.Choice::weight).sum());
    int next = 0;
    while (drawn >= choices.get(next).weight()) {
      drawn -= choices.get(next).weight();
      next++;
    }
    return choices.get(next).target();
  }

  /// Returns a resolver for some of the nodes, which shares the random numbers of this one.
  public TargetResolver among(List<NodeId> members) {
    return new TargetResolver(members, random);
  }

  /// Returns the nodes of a role, the leader first if it includes the leader.
  public List<NodeId> pick(Target.Role role, Optional<NodeId> leader) throws FaultMissedException {
    int majority = nodes.size() / 2 + 1;
    return switch (role) {
      case ONE -> shuffled().subList(0, 1);
      case MINORITY -> shuffled().subList(0, minority(nodes.size()));
      case MAJORITY -> shuffled().subList(0, majority);
      case ACTOR, PEER ->
          throw new FaultMissedException("no enclosing step has waited for a step or a situation");
      case ALL -> nodes;
      case LEADER -> List.of(requireLeader(leader));
      case FOLLOWERS -> withFirst(requireLeader(leader)).subList(1, nodes.size());
      case MINORITY_WITH_LEADER ->
          withFirst(requireLeader(leader)).subList(0, minority(nodes.size()));
      case MINORITY_WITHOUT_LEADER ->
          withFirst(requireLeader(leader)).subList(1, 1 + minority(nodes.size()));
      case MAJORITY_WITH_LEADER -> withFirst(requireLeader(leader)).subList(0, majority);
    };
  }

  private static NodeId requireLeader(Optional<NodeId> leader) throws FaultMissedException {
    return leader.orElseThrow(() -> new FaultMissedException("there is no leader"));
  }

  private List<NodeId> withFirst(NodeId first) throws FaultMissedException {
    List<NodeId> order = shuffled();
    if (!order.remove(first) || order.isEmpty()) {
      throw new FaultMissedException("there is no node other than " + first);
    }
    order.addFirst(first);
    return order;
  }

  public List<NodeId> shuffled() {
    List<NodeId> shuffled = new ArrayList<>(nodes);
    Collections.shuffle(shuffled, random);
    return shuffled;
  }

  /// Resolves the target to a single node other than the leader.
  Fault follower(Fault fault, Optional<NodeId> leader) throws FaultMissedException {
    NodeId from = requireLeader(leader);
    Target drawn =
        fault.get(TARGET) instanceof Target.Drawn(List<Target.Choice> choices)
            ? draw(choices)
            : fault.get(TARGET);
    List<NodeId> others = shuffled();
    others.remove(from);
    // The leader can't be the target of a transfer, so `one` means any other node.
    others.retainAll(drawn == Target.Role.ONE ? nodes : pick(drawn, leader));
    if (others.isEmpty()) {
      throw new FaultMissedException(
          "the target contains only the current leader %s".formatted(from));
    }
    return fault.with(TARGET, Target.of(others.subList(0, 1)));
  }

  /// Assigns the nodes to `layout` at random, and returns the resulting cut.
  Fault split(SplitLayout layout) throws FaultMissedException {
    List<Link> cuts = layout.cuts(shuffled());
    if (cuts.isEmpty()) {
      throw new FaultMissedException(
          "this layout cuts no link in a cluster of size %d".formatted(nodes.size()));
    }
    return FaultKind.CUT.with(FaultOption.LINKS, new LinkSet(cuts));
  }
}
