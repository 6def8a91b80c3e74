package dev.labrys.checker.run.raft;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Summary;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks terms, votes and leaders.
final class ElectionInvariants {
  private final Waivers waivers;
  private final Set<Feature> features;
  private final List<NodeView> nodes;
  private final NavigableMap<Long, NodeView> leaders = new TreeMap<>();

  /// The candidate of each vote that was sent.
  private final Map<Ballot, Integer> votes = new HashMap<>();

  /// Every vote request that was received, and why it must be refused.
  private final NavigableMap<VoteRequest, Eligibility> requests = new TreeMap<>(VoteRequest.ORDER);

  /// The requests that were granted before their candidate was elected.
  private final Set<VoteRequest> granted = new HashSet<>();

  /// The votes that candidates have received, which stand in for [#votes] without a global order.
  private final Set<VoteRequest> receivedVotes = new HashSet<>();

  /// The highest term that each node has acted in towards others, by its number.
  private final Map<Integer, Long> sentTerms = new HashMap<>();

  /// The terms whose votes have been counted. A leader that restarts may resume its term, by which
  /// time its voters may have changed.
  private final Set<Long> countedTerms = new HashSet<>();

  /// The terms whose leader needed no vote but its own.
  private final Set<Long> soleVoterTerms = new HashSet<>();

  private record Ballot(int voter, long term) {}

  private record VoteRequest(Ballot ballot, int candidate) {
    static final Comparator<VoteRequest> ORDER =
        Comparator.comparingInt((VoteRequest request) -> request.ballot.voter())
            .thenComparingLong(request -> request.ballot.term())
            .thenComparingInt(VoteRequest::candidate);
  }

  /// The ends of both logs when a vote was requested. The voter's includes the entries that it has
  /// since acknowledged in an earlier term.
  private record Eligibility(Position candidate, Position voter) {
    boolean isUpToDate() {
      return !candidate.isBehind(voter);
    }
  }

  ElectionInvariants(Set<Feature> features, List<NodeView> nodes, Waivers waivers) {
    this.waivers = waivers;
    this.features = features;
    this.nodes = nodes;
  }

  boolean hasHadLeader() {
    return !leaders.isEmpty();
  }

  /// Returns the highest term that has had a leader, or 0.
  long lastLedTerm() {
    return leaders.isEmpty() ? 0 : leaders.lastKey();
  }

  @Nullable NodeView leader(long term) {
    return leaders.get(term);
  }

  /// Checks a new state, before it replaces the node's current one.
  void state(NodeView node, Event.State next) {
    if (next.term() < node.state.term()) {
      throw Invariant.MONOTONE_TERM.violated(
          "%s went from term %d back to term %d".formatted(node, node.state.term(), next.term()),
          node);
    }
    if (!node.isRecovering && next.vote() != node.state.vote()) {
      requireVoteKept(node, next, "now has");
    }
    if (next.role() == Event.Role.LEADER
        && !(node.isLeader() && node.state.term() == next.term())) {
      lead(node, next.term());
      requireVotes(node, next.term());
      if (node.isQuorum(voter -> voter == node.number())) {
        soleVoterTerms.add(next.term());
      }
    }
  }

  /// Checks the state that a node has recovered.
  void recovered(NodeView node, Event.State state) {
    long sent = sentTerms.getOrDefault(node.number(), 0L);
    if (state.term() < sent) {
      Integer candidate = votes.get(new Ballot(node.number(), sent));
      throw candidate == null
          ? Invariant.MONOTONE_TERM.violated(
              "%s sent messages in term %d, but restarted in term %d"
                  .formatted(node, sent, state.term()),
              node)
          : Invariant.VOTE_DURABILITY.violated(
              "%s voted for n%d in term %d, but restarted in term %d"
                  .formatted(node, candidate, sent, state.term()),
              node);
    }
    requireVoteKept(node, state, "restarted with");
  }

  /// Frees the terms that a sole voter led only in memory: it sent no message in them, and has
  /// recovered neither them nor their entries. Another node may lead them. Whatever it committed in
  /// them remains committed.
  ///
  /// @return those terms
  List<Long> releaseLostTerms(NodeView node) {
    // Only a complete record of its messages shows that it sent none.
    if (!features.contains(Feature.MESSAGES) || features.contains(Feature.UNORDERED)) {
      return List.of();
    }
    long recovered = Math.max(node.state.term(), node.log.last().term());
    List<Long> lost =
        soleVoterTerms.stream()
            .filter(term -> term > recovered && isLeader(node.number(), term))
            .toList();
    for (long term : lost) {
      soleVoterTerms.remove(term);
      countedTerms.remove(term);
      leaders.remove(term);
    }
    return lost;
  }

  private void requireVoteKept(NodeView node, Event.State state, String verb) {
    Integer candidate = votes.get(new Ballot(node.number(), state.term()));
    if (candidate != null
        && state.vote() != candidate
        && state.vote() != Event.State.UNKNOWN_VOTE
        && !isLeader(state.vote(), state.term())) {
      throw Invariant.VOTE_DURABILITY.violated(
          "%s voted for n%d in term %d, but %s %s"
              .formatted(
                  node,
                  candidate,
                  state.term(),
                  verb,
                  state.vote() == Event.State.NO_VOTE
                      ? "no vote in that term"
                      : "a vote for n" + state.vote()),
          node);
    }
  }

  /// Returns whether `node` was elected in `term`. A second vote for such a node does no harm.
  private boolean isLeader(int node, long term) {
    NodeView leader = leaders.get(term);
    return leader != null && leader.number() == node;
  }

  private void lead(NodeView node, long term) {
    NodeView other = leaders.putIfAbsent(term, node);
    if (other != null && !other.equals(node)) {
      throw Invariant.ELECTION_SAFETY.violated(
          "%s and %s both led term %d".formatted(other, node, term), node, other);
    }
  }

  private void requireVotes(NodeView node, long term) {
    // A real node's last events before a restart may be missing, and with them its votes.
    if (!countedTerms.add(term) || (node.isRecovering && features.contains(Feature.UNORDERED))) {
      return;
    }
    if (features.contains(Feature.MESSAGES)
        && !node.isQuorum(voter -> hasVoted(voter, node, term))) {
      List<Integer> voters =
          IntStream.rangeClosed(1, nodes.size())
              .filter(voter -> hasVoted(voter, node, term))
              .boxed()
              .toList();
      throw Invariant.ELECTION_SAFETY.violated(
          "%s became the leader of term %d with the votes of %s, which are not a majority of %s%s"
              .formatted(
                  node,
                  term,
                  voters,
                  node.describeVoters(),
                  voters.contains(node.number())
                      ? ""
                      : "; its own vote went to n" + votes.get(new Ballot(node.number(), term))),
          node);
    }
    if (features.contains(Feature.MESSAGES) && !features.contains(Feature.UNORDERED)) {
      requireVotesForItsLog(node, term);
    }
  }

  /// Checks that a winner does not depend on votes that were granted to a longer log, which it may
  /// have had before a restart.
  private void requireVotesForItsLog(NodeView winner, long term) {
    long index = winner.log.lastIndex();
    // It may already have reported its first entries as the leader.
    while (index > winner.log.snapshot().index() && winner.log.termAt(index) == term) {
      index--;
    }
    Position end = winner.log.at(index);
    IntPredicate isAhead =
        voter -> {
          Eligibility logs =
              requests.get(new VoteRequest(new Ballot(voter, term), winner.number()));
          return logs != null && logs.voter().term() < term && end.isBehind(logs.voter());
        };
    if (!winner.isQuorum(voter -> hasVoted(voter, winner, term) && !isAhead.test(voter))) {
      List<NodeView> ahead =
          nodes.stream()
              .filter(each -> hasVoted(each.number(), winner, term) && isAhead.test(each.number()))
              .toList();
      waivers.raise(
          Invariant.VOTE_GRANTING
              .violated(
                  "%s, whose log ends at entry %s, needed the votes of %s to win term %d, but their logs were more up to date"
                      .formatted(winner, end, ahead, term),
                  winner)
              .about(index + 1));
    }
  }

  private boolean hasVoted(int voter, NodeView candidate, long term) {
    if (features.contains(Feature.UNORDERED) && voter != candidate.number()) {
      return receivedVotes.contains(new VoteRequest(new Ballot(voter, term), candidate.number()));
    }
    return votes.getOrDefault(new Ballot(voter, term), voter) == candidate.number();
  }

  void received(NodeView node, int from, Summary message) {
    if (features.contains(Feature.UNORDERED)) {
      if (message.kind() == Summary.Kind.VOTE_RESPONSE && message.isOk()) {
        receivedVotes.add(new VoteRequest(new Ballot(from, message.term()), node.number()));
      } else if (message.kind() == Summary.Kind.APPEND_REQUEST) {
        // The leader's own report of its election may be missing.
        lead(nodes.get(from - 1), message.term());
      }
    }
    if (message.kind() == Summary.Kind.VOTE_REQUEST
        && message.index() >= 0
        && features.contains(Feature.LOG)) {
      requests.merge(
          new VoteRequest(new Ballot(node.number(), message.term()), from),
          new Eligibility(new Position(message.index(), message.logTerm()), logEnd(node)),
          (earlier, now) ->
              earlier.isUpToDate()
                  ? new Eligibility(earlier.candidate().max(now.candidate()), earlier.voter())
                  : now);
    }
  }

  /// Returns the end of the log that a voter must compare with a candidate's. Entries that are not
  /// durable have not been acknowledged, so a voter may ignore them.
  private Position logEnd(NodeView voter) {
    return voter.log.at(
        features.contains(Feature.DURABLE) ? voter.durableIndex : voter.log.lastIndex());
  }

  /// Notes that `voter` has acknowledged an entry in `term`. Its votes in later terms must respect
  /// that entry, whether it sends them before or after the acknowledgment.
  void acknowledged(NodeView voter, long term, Position entry) {
    VoteRequest first = new VoteRequest(new Ballot(voter.number(), term + 1), 0);
    VoteRequest end = new VoteRequest(new Ballot(voter.number(), Long.MAX_VALUE), 0);
    for (Map.Entry<VoteRequest, Eligibility> each : requests.subMap(first, end).entrySet()) {
      VoteRequest request = each.getKey();
      Position candidate = each.getValue().candidate();
      each.setValue(new Eligibility(candidate, each.getValue().voter().max(entry)));
      if (granted.contains(request) && candidate.isBehind(entry)) {
        NodeView other = nodes.get(request.candidate() - 1);
        waivers.raise(
            Invariant.VOTE_GRANTING
                .violated(
                    "%s voted in term %d for %s, whose log ends at entry %s, and then acknowledged entry %s in term %d"
                        .formatted(voter, request.ballot().term(), other, candidate, entry, term),
                    voter,
                    other)
                .about(entry.index()));
      }
    }
  }

  /// Performs a change of a log. If it removes entries, requests that may still be queued on that
  /// node are judged by what remains.
  void changeLog(NodeView voter, Runnable change) {
    Position before = logEnd(voter);
    change.run();
    Position after = logEnd(voter);
    if (after.term() != LogView.UNKNOWN && after.isBehind(before)) {
      requests.replaceAll((request, logs) ->
          mayBeQueued(request, voter) && !logs.isUpToDate()
              ? new Eligibility(logs.candidate(), after)
              : logs);
    }
  }

  private static boolean mayBeQueued(VoteRequest request, NodeView voter) {
    return request.ballot().voter() == voter.number()
        && request.ballot().term() >= voter.state.term();
  }

  void sent(NodeView node, int to, Summary message) {
    switch (message.kind()) {
      case VOTE_REQUEST -> {
        vote(node, node.number(), message.term());
        if (mayGiveUp(node, message.term())) {
          return;
        }
      }
      case VOTE_RESPONSE -> {
        if (!message.isOk()) {
          return;
        }
        requireUpToDate(node, to, message.term());
        vote(node, to, message.term());
      }
      case APPEND_REQUEST, SNAPSHOT_REQUEST, TIMEOUT_NOW -> sentAsLeader(node, message.term());
      case APPEND_RESPONSE, SNAPSHOT_RESPONSE -> {
        // Rejecting the leader of an earlier term promises no more than denying a vote.
        if (!message.isOk() && !isLeader(to, message.term())) {
          return;
        }
      }
      case PREVOTE_REQUEST, PREVOTE_RESPONSE, OTHER -> {
        return;
      }
    }
    sentTerms.merge(node.number(), message.term(), Math::max);
  }

  private void sentAsLeader(NodeView node, long term) {
    if (!features.contains(Feature.STATE)) {
      lead(node, term);
    } else if (features.contains(Feature.UNORDERED) && !isLeader(node.number(), term)) {
      // A real node may win and lose a term within one step, and report only its last state.
      lead(node, term);
      requireVotes(node, term);
    } else if (!isLeader(node.number(), term)) {
      throw Invariant.ELECTION_SAFETY.violated(
          "%s sent a leader's message in term %d, in which it was not elected"
              .formatted(node, term),
          node);
    }
  }

  private void requireUpToDate(NodeView voter, int candidate, long term) {
    VoteRequest request = new VoteRequest(new Ballot(voter.number(), term), candidate);
    Eligibility logs = requests.get(request);
    if (logs == null || isLeader(candidate, term)) {
      return;
    }
    granted.add(request);
    if (!logs.isUpToDate()) {
      waivers.raise(
          Invariant.VOTE_GRANTING
              .violated(
                  "%s, whose log ends at entry %s, voted in term %d for n%d, whose log ends at entry %s"
                      .formatted(voter, logs.voter(), term, candidate, logs.candidate()),
                  voter,
                  nodes.get(candidate - 1))
              .about(logs.voter().index()));
    }
  }

  private void vote(NodeView voter, int candidate, long term) {
    Ballot ballot = new Ballot(voter.number(), term);
    Integer earlier = votes.putIfAbsent(ballot, candidate);
    if (earlier == null || earlier == candidate || isLeader(candidate, term)) {
      return;
    }
    int self = voter.number();
    if (!mayGiveUp(voter, term) || (earlier != self && candidate != self)) {
      throw Invariant.VOTE_DURABILITY.violated(
          "%s voted for both n%d and n%d in term %d".formatted(voter, earlier, candidate, term),
          voter);
    }
    votes.put(ballot, earlier == self ? candidate : earlier);
  }

  /// Returns whether a candidate may abandon its vote for itself. If only messages show votes, a
  /// vote request does not bind its sender until it is elected. It may forget the term, or vote for
  /// another node and then need a majority without its own vote.
  private boolean mayGiveUp(NodeView candidate, long term) {
    return candidate.state.vote() == Event.State.UNKNOWN_VOTE
        && !isLeader(candidate.number(), term);
  }
}
