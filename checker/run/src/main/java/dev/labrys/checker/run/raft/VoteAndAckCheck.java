package dev.labrys.checker.run.raft;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Summary;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/// Checks servers that can't report their state, by the votes and acknowledgments that they send;
/// see [Feature#ACKNOWLEDGMENTS].
///
/// Each of those is a promise, and an election or a commit needs the promises of a majority. The
/// checks rely on the order of events across nodes, so they apply only in simulation. The nodes
/// don't say which configuration they use, so a majority of any that was proposed is enough.
final class VoteAndAckCheck {
  private final Waivers waivers;
  private final List<NodeView> nodes;
  private final Set<Event.Members> configurations = new LinkedHashSet<>();
  private final NavigableMap<Long, Term> terms = new TreeMap<>();

  /// The entry that each restarted node must recover.
  private final Map<NodeView, Position> required = new HashMap<>();

  private final Set<Invariant> checked = EnumSet.noneOf(Invariant.class);
  private long appliedIndex;

  private static final class Term {
    /// The candidate for which each node has voted.
    private final Map<Integer, Integer> votes = new TreeMap<>();

    /// The last entry of this term that each follower has acknowledged to its leader.
    private final Map<Integer, Long> matches = new TreeMap<>();

    private int leader;

    /// The last entry of this term that a node has applied.
    private long appliedIndex;
  }

  VoteAndAckCheck(List<NodeView> nodes, Event.Members initial, Waivers waivers) {
    this.waivers = waivers;
    this.nodes = nodes;
    configurations.add(initial);
  }

  /// Returns whether the run has had the promises to which an invariant applies.
  boolean hasChecked(Invariant invariant) {
    return checked.contains(invariant);
  }

  void proposed(Event.Members members) {
    configurations.add(members);
  }

  void sent(NodeView node, NodeView receiver, Summary message) {
    if (!message.isOk()) {
      return;
    }
    Term term = terms.computeIfAbsent(message.term(), _ -> new Term());
    if (message.kind() == Summary.Kind.VOTE_RESPONSE) {
      term.votes.put(node.number(), receiver.number());
      checked.add(Invariant.VOTE_GRANTING);
      requireUpToDate(node, receiver, message);
    } else if (message.kind() == Summary.Kind.APPEND_RESPONSE) {
      checked.addAll(Set.of(Invariant.ELECTION_SAFETY, Invariant.LOG_DURABILITY));
      requireElected(receiver, term, message.term());
      if (message.logTerm() == message.term()) {
        term.matches.merge(node.number(), message.index(), Math::max);
      }
    }
  }

  private void requireUpToDate(NodeView voter, NodeView candidate, Summary vote) {
    Position last = new Position(vote.index(), vote.logTerm());
    Position kept = lastCommitted(voter, vote.term());
    if (last.isBehind(kept)) {
      waivers.raise(
          Invariant.VOTE_GRANTING
              .violated(
                  "%s had acknowledged the committed entry %s, and voted in term %d for %s, whose log ends at entry %s"
                      .formatted(voter, kept, vote.term(), candidate, last),
                  voter,
                  candidate)
              .about(kept.index()));
    }
  }

  /// Returns the last entry before a term that a node has acknowledged, and that is known to be
  /// committed. Nothing can make the node remove it.
  private Position lastCommitted(NodeView node, long beforeTerm) {
    for (Map.Entry<Long, Term> each : terms.headMap(beforeTerm, false).reversed().entrySet()) {
      Term term = each.getValue();
      long index = Math.min(term.appliedIndex, term.matches.getOrDefault(node.number(), 0L));
      if (index > 0) {
        return new Position(index, each.getKey());
      }
    }
    return Position.ZERO;
  }

  private void requireElected(NodeView leader, Term term, long number) {
    if (term.leader == leader.number()) {
      return;
    }
    if (term.leader != 0) {
      NodeView other = nodes.get(term.leader - 1);
      throw Invariant.ELECTION_SAFETY.violated(
          "%s and %s both led term %d".formatted(other, leader, number), leader, other);
    }
    term.leader = leader.number();
    IntPredicate hasVoted =
        voter -> voter == term.leader || term.votes.getOrDefault(voter, 0) == term.leader;
    if (!isQuorum(hasVoted)) {
      throw Invariant.ELECTION_SAFETY.violated(
          "%s leads term %d with the votes of %s, which are not a majority"
              .formatted(leader, number, select(hasVoted)),
          leader);
    }
  }

  /// Checks that a majority has acknowledged an applied entry, or a later one, in the term that
  /// created it (§5.4.2).
  void applied(NodeView node, long index) {
    long created = node.log.termAt(index);
    if (!hasSoleVoter()) {
      checked.add(Invariant.COMMITMENT);
    }
    if (index > appliedIndex
        && !hasSoleVoter()
        && terms.tailMap(created, true).values().stream()
            .noneMatch(term -> isQuorum(storing(term, index)))) {
      waivers.raise(
          Invariant.COMMITMENT
              .violated(
                  "%s applied entry %s, but no majority has acknowledged it, or a later entry, to the leader that created that entry"
                      .formatted(node, node.log.at(index)),
                  node)
              .about(index));
    }
    appliedIndex = Math.max(appliedIndex, index);
    Term term = terms.computeIfAbsent(created, _ -> new Term());
    term.appliedIndex = Math.max(term.appliedIndex, index);
  }

  private static IntPredicate storing(Term term, long index) {
    return voter -> voter == term.leader || term.matches.getOrDefault(voter, 0L) >= index;
  }

  private boolean hasSoleVoter() {
    return configurations.stream().anyMatch(members -> members.voters().size() == 1);
  }

  private boolean isQuorum(IntPredicate test) {
    return configurations.stream().anyMatch(members -> NodeView.isQuorum(members, test));
  }

  private List<NodeView> select(IntPredicate test) {
    return nodes.stream().filter(node -> test.test(node.number())).toList();
  }

  void starting(NodeView node) {
    required.put(node, lastCommitted(node, Long.MAX_VALUE));
  }

  /// Checks the end of the log that a node has recovered.
  void recovered(NodeView node, long lastIndex) {
    Position kept = required.getOrDefault(node, Position.ZERO);
    if (lastIndex < kept.index()) {
      waivers.raise(
          Invariant.LOG_DURABILITY
              .violated(
                  "%s acknowledged entry %s, which is committed, and restarted without it; its log ends at entry %d"
                      .formatted(node, kept, lastIndex),
                  node)
              .about(kept.index()));
    }
  }
}
