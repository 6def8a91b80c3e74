package dev.labrys.checker.run.raft;

import dev.labrys.history.record.node.Envelope;
import dev.labrys.sdk.node.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Checks that a leader has heard from half of its voters between the arrival of a read and its
/// reply. Otherwise, it can't know that it has no successor, even if it has none in this run.
///
/// Any message of its term or an earlier one counts, because designs differ in which they use. A
/// message without a summary has term 0, so the sender must also have been in such a term since the
/// read arrived. Time is measured in messages sent, as in [Envelope#number].
final class ReadQuorumCheck {
  private static final long ONGOING = Long.MAX_VALUE;

  private final Waivers waivers;
  private final List<NodeView> nodes;
  private final List<Tenure> tenures = new ArrayList<>();
  private final Map<NodeView, Tenure> current = new HashMap<>();

  /// The arrival time of each pending request.
  private final Map<Long, Long> arrivals = new HashMap<>();

  /// The number of the latest message of each term that has arrived on each link.
  private final Map<NodePair, LatestByTerm> heard = new HashMap<>();

  /// The term of each node at its last change, and when it left each of its previous terms.
  private final Map<NodeView, Long> terms = new HashMap<>();

  private final Map<NodeView, LatestByTerm> departures = new HashMap<>();

  private long messages;

  private record NodePair(int from, int to) {}

  /// The latest time at which something happened in each term.
  private static final class LatestByTerm {
    private final NavigableMap<Long, Long> times = new TreeMap<>();

    void add(long term, long time) {
      times.merge(term, time, Math::max);
    }

    /// Returns whether it happened at `time` or later, in `term` or an earlier one.
    boolean hasSince(long time, long term) {
      return times.headMap(term, true).descendingMap().values().stream()
          .anyMatch(latest -> latest >= time);
    }
  }

  /// A period in which a node led one term with the same voters. A round of heartbeats that began
  /// in it may complete afterwards.
  private static final class Tenure {
    private final NodeView leader;
    private final long term;
    private final Event.Members members;
    private long end = ONGOING;

    private Tenure(NodeView leader) {
      this.leader = leader;
      this.term = leader.state.term();
      this.members = leader.members();
    }
  }

  ReadQuorumCheck(List<NodeView> nodes, Waivers waivers) {
    this.waivers = waivers;
    this.nodes = nodes;
  }

  void sent() {
    messages++;
  }

  void received(NodeView node, Envelope envelope) {
    heard(envelope.from(), node).add(envelope.message().summary().term(), envelope.number());
  }

  private LatestByTerm heard(int from, NodeView to) {
    return heard.computeIfAbsent(new NodePair(from, to.number()), _ -> new LatestByTerm());
  }

  private LatestByTerm departures(NodeView node) {
    return departures.computeIfAbsent(node, _ -> new LatestByTerm());
  }

  /// Updates the tenure of a node. This must be called after each change of its role, term or
  /// voters.
  void changed(NodeView node) {
    Long previous = terms.put(node, node.state.term());
    if (previous != null && previous != node.state.term()) {
      departures(node).add(previous, messages);
    }
    Tenure tenure = current.get(node);
    if (tenure != null) {
      if (node.isLeader()
          && tenure.term == node.state.term()
          && tenure.members.equals(node.members())) {
        return;
      }
      tenure.end = messages;
      current.remove(node);
    }
    if (node.isLeader()) {
      tenures.add(new Tenure(node));
      current.put(node, tenures.getLast());
    }
  }

  void requested(long id) {
    arrivals.put(id, messages);
  }

  void replied(long id) {
    arrivals.remove(id);
  }

  void read(NodeView node, long id) {
    Long arrival = arrivals.get(id);
    if (arrival == null) {
      return;
    }
    List<Tenure> eligible = new ArrayList<>();
    for (Tenure tenure : tenures.reversed()) {
      if (tenure.end >= arrival && tenure.term <= node.state.term()) {
        if (rulesOutSuccessor(tenure, arrival)) {
          return;
        }
        eligible.add(tenure);
      }
    }
    if (eligible.isEmpty()) {
      waivers.raise(
          Invariant.READ_QUORUM.violated(
              "%s served a read in term %d, but no node has led that term or an earlier one since the read arrived"
                  .formatted(node, node.state.term()),
              node));
      return;
    }
    Tenure last = eligible.getFirst();
    List<NodeView> supporters =
        nodes.stream().filter(each -> hasConfirmed(each.number(), last, arrival)).toList();
    waivers.raise(
        Invariant.READ_QUORUM.violated(
            "%s served a read, but since it arrived, only %s confirmed %s as the leader of term %d, which is not a majority of %s"
                .formatted(
                    node, supporters, last.leader, last.term, NodeView.describe(last.members)),
            Stream.of(node, last.leader).distinct().toArray(NodeView[]::new)));
  }

  /// Returns whether enough voters have confirmed a leader since a read arrived. Half of an even
  /// number of voters is enough, because the rest can't elect a leader.
  private boolean rulesOutSuccessor(Tenure tenure, long arrival) {
    return NodeView.intersectsEveryMajority(
        tenure.members, voter -> hasConfirmed(voter, tenure, arrival));
  }

  private boolean hasConfirmed(int voter, Tenure tenure, long arrival) {
    if (voter == tenure.leader.number()) {
      return true;
    }
    if (!heard(voter, tenure.leader).hasSince(arrival + 1, tenure.term)) {
      return false;
    }
    NodeView sender = nodes.get(voter - 1);
    return sender.state.term() <= tenure.term || departures(sender).hasSince(arrival, tenure.term);
  }
}
