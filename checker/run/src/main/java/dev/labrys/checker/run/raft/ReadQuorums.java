package dev.labrys.checker.run.raft;

import dev.labrys.history.record.node.Envelope;
import dev.labrys.sdk.node.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Checks that a leader has heard from half of its voters between the arrival of a read and its
/// reply. Otherwise, it can't know that it has no successor, even if it has none in this run.
///
/// Any message of its term or an earlier one counts, because designs differ in which they use. Time
/// is measured in messages sent, as in [Envelope#number].
final class ReadQuorums {
  private static final long ONGOING = Long.MAX_VALUE;

  private final Waivers waivers;
  private final List<NodeView> nodes;
  private final List<Tenure> tenures = new ArrayList<>();
  private final Map<NodeView, Tenure> current = new HashMap<>();

  /// The arrival time of each pending request.
  private final Map<Long, Long> arrivals = new HashMap<>();

  /// For each receiver and sender, the number of the latest message whose term was not later than
  /// the receiver's.
  private final long[][] heard;

  private long messages;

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

  ReadQuorums(List<NodeView> nodes, Waivers waivers) {
    this.waivers = waivers;
    this.nodes = nodes;
    this.heard = new long[nodes.size() + 1][nodes.size() + 1];
  }

  void sent() {
    messages++;
  }

  void received(NodeView node, Envelope envelope) {
    if (envelope.message().summary().term() <= node.state.term()) {
      long[] latest = heard[node.number()];
      latest[envelope.from()] = Math.max(latest[envelope.from()], envelope.number());
    }
  }

  /// Updates the tenure of a node. This must be called after each change of its role, term or
  /// voters.
  void changed(NodeView node) {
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
  /// number of voters is enough, because the rest can't elect a leader. In a joint configuration,
  /// the others may already use either set alone.
  private boolean rulesOutSuccessor(Tenure tenure, long arrival) {
    return Stream.of(tenure.members.voters(), tenure.members.outgoing())
        .allMatch(voters ->
            2 * voters.stream().filter(voter -> hasConfirmed(voter, tenure, arrival)).count()
                >= voters.size());
  }

  private boolean hasConfirmed(int voter, Tenure tenure, long arrival) {
    int leader = tenure.leader.number();
    return voter == leader
        || (voter >= 1 && voter <= nodes.size() && heard[leader][voter] > arrival);
  }
}
