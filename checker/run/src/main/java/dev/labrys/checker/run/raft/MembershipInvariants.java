package dev.labrys.checker.run.raft;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks that nodes use the configurations in their logs, and that leaders change them safely.
final class MembershipInvariants {
  private final Waivers waivers;
  private final Set<Feature> features;
  private final int nodes;
  private final CommittedLog committed;

  /// The configuration entries of all logs. If one holds only a difference, it has no voters until
  /// the first node uses it.
  private final TreeMap<Position, Event.Members> entries =
      new TreeMap<>(Comparator.comparingLong(Position::index).thenComparingLong(Position::term));

  private final Map<Position, Long> hashes = new HashMap<>();
  private final Map<Position, NodeView> firstUsers = new HashMap<>();

  /// The configuration that a node has created in its current step. It may report the commit of the
  /// previous one only afterwards.
  private final Map<NodeView, Position> created = new HashMap<>();

  private final Map<NodeView, Mismatch> mismatches = new HashMap<>();

  private long firstLedTerm = Long.MAX_VALUE;
  Event.Members initial;

  /// Voters that differ from those of the configuration entry that a node must use.
  ///
  /// @param lastIndex the end of its log when they were first seen
  private record Mismatch(Position entry, Event.Members used, long lastIndex) {}

  MembershipInvariants(
      Set<Feature> features,
      List<Integer> initialVoters,
      int nodes,
      CommittedLog committed,
      Waivers waivers) {
    this.waivers = waivers;
    this.features = features;
    this.initial = new Event.Members(initialVoters, List.of());
    this.nodes = nodes;
    this.committed = committed;
  }

  /// Forgets a configuration whose index and term are reused. A leader that resumes its term after
  /// a restart may do so if it has lost the only copy.
  void append(Event.Entry entry) {
    Position position = new Position(entry.index(), entry.term());
    if (hashes.getOrDefault(position, entry.hash()) != entry.hash()) {
      hashes.remove(position);
      entries.remove(position);
      firstUsers.remove(position);
    }
  }

  void append(NodeView node, Event.Config config) {
    Event.Entry entry = node.log.entry(config.index());
    if (entry == null) {
      throw new AdapterException(
          "%s reported a configuration at entry %d, which is not in its log"
              .formatted(node, config.index()));
    }
    Position position = node.log.at(config.index());
    if (!features.contains(Feature.UNORDERED)
        && entries.putIfAbsent(position, config.members()) == null) {
      created.put(node, position);
      hashes.put(position, entry.hash());
    }
  }

  /// Checks the voters of a node that starts or wins an election. At other times, it may still be
  /// replaying or updating them.
  void state(NodeView node, Event.State before) {
    if (node.isLeader()) {
      firstLedTerm = Math.min(firstLedTerm, node.state.term());
    }
    if (node.state.role() == Event.Role.FOLLOWER
        || (node.state.role() == before.role() && node.state.term() == before.term())) {
      return;
    }
    effectiveEntry(node)
        .ifPresent(used -> {
          requireVoters(node, used, "takes part in an election");
          if (node.isLeader()) {
            requireRecent(node, used);
          }
        });
  }

  void starting(NodeView node) {
    mismatches.remove(node);
  }

  /// Checks the voters of a node in any role. They are no longer being updated if they outlast both
  /// the arrival and the application of a later entry.
  void applied(NodeView node) {
    Position entry = effectiveEntry(node).orElse(Position.ZERO);
    Mismatch first = mismatches.get(node);
    if (entry.index() == 0 || !isDeclared(entry) || isSame(members(entry), node.members())) {
      mismatches.remove(node);
    } else if (first == null
        || !first.entry().equals(entry)
        || !first.used().equals(node.members())) {
      mismatches.put(node, new Mismatch(entry, node.members(), node.log.lastIndex()));
    } else if (node.applied > first.lastIndex()) {
      requireVoters(node, entry, "has applied entry %d and continues".formatted(node.applied));
    }
  }

  /// Returns whether the adapter says when a configuration takes effect.
  boolean declaresPoint(NodeView node) {
    return effectiveIndex(node).isPresent();
  }

  /// Returns the configuration entry that a node must use, if the adapter reports such entries and
  /// says when they take effect.
  private Optional<Position> effectiveEntry(NodeView node) {
    OptionalLong index = effectiveIndex(node);
    return entries.isEmpty() || index.isEmpty()
        ? Optional.empty()
        : Optional.of(latest(node, Math.max(index.getAsLong(), node.log.snapshot().index())));
  }

  private OptionalLong effectiveIndex(NodeView node) {
    if (features.contains(Feature.CONFIG_AT_APPEND)) {
      return OptionalLong.of(node.log.lastIndex());
    }
    if (features.contains(Feature.CONFIG_AT_COMMIT)
        && features.contains(Feature.STATE)
        && node.state.commitIndex() != Event.State.UNKNOWN_COMMIT) {
      return OptionalLong.of(node.state.commitIndex());
    }
    return features.contains(Feature.CONFIG_AT_APPLY)
        ? OptionalLong.of(node.applied)
        : OptionalLong.empty();
  }

  /// Checks that a leader was not elected under a configuration that is two or more committed
  /// changes old. Only the majorities of consecutive configurations are sure to overlap.
  private void requireRecent(NodeView leader, Position used) {
    Position last = latest(leader, committed.prefixOf(leader.log, leader.log.lastIndex()));
    if (latest(leader, last.index() - 1).index() > used.index()
        && (members(last).voters().isEmpty() || mayDisagree(leader.members(), members(last)))) {
      waivers.raise(
          Invariant.MEMBERSHIP_OVERLAP
              .violated(
                  "%s was elected under %s, although its log has at least two later ones that are committed, the last in entry %s"
                      .formatted(leader, name(used), last),
                  leader)
              .about(last.index()));
    }
  }

  private void requireVoters(NodeView node, Position entry, String action) {
    Event.Members expected = members(entry);
    if (expected.voters().isEmpty()) {
      entries.put(entry, node.members());
      firstUsers.put(entry, node);
    } else if (!isSame(expected, node.members())) {
      NodeView other = firstUsers.get(entry);
      waivers.raise(
          Invariant.CURRENT_VOTERS
              .violated(
                  "%s %s with %s, but %s has %s%s"
                      .formatted(
                          node,
                          action,
                          node.describeVoters(),
                          name(entry),
                          NodeView.describe(expected),
                          other == null
                              ? ""
                              : " according to %s in an earlier election; either may be wrong"
                                  .formatted(other)),
                  Stream.of(node, other)
                      .filter(Objects::nonNull)
                      .distinct()
                      .toArray(NodeView[]::new))
              .about(entry.index()));
    }
  }

  void stepped(NodeView node) {
    Position next = created.remove(node);
    if (next == null
        || !node.isLeader()
        || node.state.commitIndex() == Event.State.UNKNOWN_COMMIT) {
      return;
    }
    Position previous = latest(node, next.index() - 1);
    Position stable =
        latest(node, Math.min(previous.index(), committed.prefixOf(node.log, next.index())));
    boolean areKnown = isDeclared(next) && isDeclared(stable);
    if (areKnown ? mayDisagree(members(stable), members(next)) : !stable.equals(previous)) {
      String problem =
          areKnown
              ? "with %s, a majority of which need not overlap a majority of %s in %s, the last committed one"
                  .formatted(
                      NodeView.describe(members(next)),
                      NodeView.describe(members(stable)),
                      name(stable))
              : "before %s was committed".formatted(name(previous));
      waivers.raise(
          Invariant.MEMBERSHIP_OVERLAP
              .violated("%s appended %s %s".formatted(node, name(next), problem), node)
              .about(next.index(), previous.index()));
    } else if (areKnown && !isSame(members(previous), members(next)) && mayHaveRivals(node)) {
      requireOverlapWithRivals(node, stable, next);
    }
  }

  /// Checks that no node can still be elected without an entry that is being committed. During a
  /// change, a node may use the previous configuration, or a new one that the leader has never
  /// seen.
  void committing(NodeView leader, Position entry, List<NodeView> all) {
    if (!features.contains(Feature.CONFIG_AT_APPEND) || entries.isEmpty()) {
      return;
    }
    List<NodeView> lacking =
        all.stream().filter(node -> !node.isRecovering && !node.log.covers(entry)).toList();
    for (NodeView candidate : lacking) {
      Position used = latest(candidate, candidate.log.lastIndex());
      List<Integer> supporters =
          lacking.stream()
              .filter(voter -> !candidate.log.last().isBehind(voter.log.last()))
              .map(NodeView::number)
              .toList();
      if (isDeclared(used)
          && members(used).voters().contains(candidate.number())
          && NodeView.isQuorum(members(used), supporters::contains)) {
        waivers.raise(
            Invariant.MEMBERSHIP_OVERLAP
                .violated(
                    "%s committed entry %s, but %s lacks it and can still be elected by %s, a majority of %s in %s"
                        .formatted(
                            leader,
                            entry,
                            candidate,
                            supporters,
                            NodeView.describe(members(used)),
                            name(used)),
                    leader,
                    candidate)
                .about(entry.index(), used.index()));
      }
    }
  }

  /// Returns whether a configuration that `leader` does not know may still be in use. Until a
  /// leader commits an entry of its term, a node that holds an earlier leader's uncommitted
  /// configuration can still be elected under it.
  private boolean mayHaveRivals(NodeView leader) {
    return features.contains(Feature.CONFIG_AT_APPEND)
        && leader.state.term() > firstLedTerm
        && leader.log.at(committed.prefixOf(leader.log, leader.log.lastIndex())).term()
            != leader.state.term();
  }

  /// Checks that the majorities of a new configuration overlap those of any change that an earlier
  /// leader may have begun. See Ongaro, "bug in single-server membership changes", raft-dev, 2015.
  private void requireOverlapWithRivals(NodeView leader, Position stable, Position next) {
    successors(members(stable))
        .filter(rival -> mayDisagree(rival, members(next)))
        .findFirst()
        .ifPresent(rival ->
            waivers.raise(
                Invariant.MEMBERSHIP_OVERLAP
                    .violated(
                        "%s appended %s with %s before it had committed an entry of its term, so for all it knew, an earlier leader might have begun a change from %s to %s, whose majorities need not overlap its own"
                            .formatted(
                                leader,
                                name(next),
                                NodeView.describe(members(next)),
                                NodeView.describe(members(stable)),
                                rival.voters()),
                        leader)
                    .about(next.index(), stable.index())));
  }

  /// Returns configurations that may follow `members` without the knowledge of a later leader: the
  /// end of a joint configuration, or the addition or removal of one voter.
  private Stream<Event.Members> successors(Event.Members members) {
    // A leader that needed every vote has seen all logs.
    if (Stream.concat(members.voters().stream(), members.outgoing().stream())
        .noneMatch(absent -> NodeView.isQuorum(members, voter -> voter != absent))) {
      return Stream.empty();
    }
    if (!members.outgoing().isEmpty()) {
      return Stream.of(new Event.Members(members.voters(), List.of()));
    }
    return IntStream.rangeClosed(1, nodes)
        .mapToObj(changed ->
            IntStream.rangeClosed(1, nodes)
                .filter(node -> members.voters().contains(node) != (node == changed))
                .boxed()
                .toList())
        .map(voters -> new Event.Members(voters, List.of()));
  }

  /// Returns the last configuration entry of a node up to `index`, or zero if there is none.
  private Position latest(NodeView node, long index) {
    return entries.headMap(new Position(index, Long.MAX_VALUE), true).descendingKeySet().stream()
        .filter(entry ->
            entry.index() < node.log.snapshot().index()
                ? committed.contains(entry)
                : node.log.covers(entry))
        .findFirst()
        .orElse(Position.ZERO);
  }

  private Event.Members members(Position entry) {
    return entries.getOrDefault(entry, initial);
  }

  /// Returns whether a configuration entry itself listed its voters. If they were inferred from the
  /// first node that used it, the lists of old and new voters may not describe all its quorums.
  private boolean isDeclared(Position entry) {
    return !members(entry).voters().isEmpty() && !firstUsers.containsKey(entry);
  }

  /// Returns whether two configurations have disjoint quorums. A cluster has at most 15 nodes, so
  /// it can try every split.
  private boolean mayDisagree(Event.Members first, Event.Members second) {
    return IntStream.range(0, 1 << nodes)
        .<IntPredicate>mapToObj(subset -> node -> (subset & (1 << (node - 1))) != 0)
        .anyMatch(
            side -> NodeView.isQuorum(first, side) && NodeView.isQuorum(second, side.negate()));
  }

  private static boolean isSame(Event.Members first, Event.Members second) {
    return isSame(first.voters(), second.voters()) && isSame(first.outgoing(), second.outgoing());
  }

  private static boolean isSame(List<Integer> first, List<Integer> second) {
    return first.containsAll(second) && second.containsAll(first);
  }

  private static String name(Position entry) {
    return entry.index() == 0 ? "the initial configuration" : "the configuration in entry " + entry;
  }
}
