package dev.labrys.checker.run.raft;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.ViolationException;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Checks Raft's [invariants][Invariant] on the events that nodes report.
///
/// A bug in Raft often needs several further faults before a client can see it. Checking the
/// internal rules finds it in more runs, and closer to its cause. This class knows no
/// implementation. It rebuilds a [NodeView] of each node from its events, keeps one [CommittedLog]
/// for the cluster, and passes each event to the checks that it concerns:
///
/// - [ElectionInvariants] checks terms, votes and leaders.
/// - [LogInvariants] checks how logs change, and that nodes keep what they have acknowledged.
/// - [CommitInvariants] checks which entries are committed, applied and read.
/// - [MembershipInvariants] checks membership changes.
/// - [ReadQuorumCheck] checks that a leader confirms its leadership before it serves a read.
/// - [VoteAndAckCheck] checks servers that report their votes and acknowledgments, but not their
///   state.
///
/// For example, n1 leads term 2 and reports a commit index of 5. [CommitInvariants] verifies that a
/// majority has entry 5, and adds it to the committed log. If n3 later reports that it leads term 3
/// while its log ends at entry 4, that event violates Leader Completeness. No client has to read
/// the lost entry.
///
/// A violation is thrown as a [ViolationException] at the event that proves it, unless [Waivers]
/// exempts the invariant. Systems differ in what they report, so the checks depend on the declared
/// [Feature]s, and [#describeCoverage] lists the invariants whose events never occurred. With
/// [Feature#UNORDERED], the checks assume no order between the events of different nodes.
public final class RaftInvariantChecker implements Observer {
  private final Set<Feature> features;
  private final List<NodeView> nodes;
  private final Waivers waivers;
  private final ElectionInvariants elections;
  private final LogInvariants logs;
  private final CommitInvariants commits;
  private final MembershipInvariants memberships;
  private final ReadQuorumCheck reads;
  private final Optional<VoteAndAckCheck> promises;

  /// The protocol's names of the events that some node has reported.
  private final Set<String> seen = new HashSet<>();

  /// Creates the invariants for one run.
  ///
  /// @param members the initial voters, unless [Input.Start] names them
  /// @param size the number of nodes
  public RaftInvariantChecker(Set<Feature> features, List<Integer> members, int size) {
    this(
        features,
        members,
        IntStream.rangeClosed(1, size).mapToObj(number -> "n" + number).toList(),
        Waivers.NONE);
  }

  /// @param names the name of each node, in the order of their numbers
  public RaftInvariantChecker(
      Set<Feature> features, List<Integer> members, List<String> names, Waivers waivers) {
    this.waivers = waivers;
    CommittedLog committed = new CommittedLog(features);
    this.features = features;
    this.nodes =
        IntStream.rangeClosed(1, names.size())
            .mapToObj(number -> new NodeView(number, names.get(number - 1), members))
            .toList();
    this.elections = new ElectionInvariants(features, nodes, waivers);
    this.logs = new LogInvariants(features, elections, committed, waivers);
    this.memberships =
        new MembershipInvariants(features, members, names.size(), committed, waivers);
    this.commits =
        new CommitInvariants(features, nodes, elections, logs, memberships, committed, waivers);
    this.reads = new ReadQuorumCheck(nodes, waivers);
    this.promises =
        features.containsAll(Set.of(Feature.ACKNOWLEDGMENTS, Feature.PROCESS)) && reportsOnlyVotes()
            ? Optional.of(new VoteAndAckCheck(nodes, memberships.initial, waivers))
            : Optional.empty();
  }

  /// Returns sentences for the report that list the invariants that were checked, and the events
  /// that the others need.
  List<String> describeCoverage() {
    List<String> checked = new ArrayList<>();
    List<String> unchecked = new ArrayList<>();
    for (Invariant invariant : applicable()) {
      List<String> missing = missingEvents(invariant);
      if (missing.isEmpty()) {
        checked.add(invariant.title());
      } else {
        unchecked.add("%s (%s)".formatted(invariant.title(), String.join(", ", missing)));
      }
    }
    List<String> sentences = new ArrayList<>();
    if (!checked.isEmpty()) {
      sentences.add("invariants checked: " + String.join(", ", checked));
    }
    if (!unchecked.isEmpty()) {
      sentences.add(
          "invariants not checked, with the events that they need: "
              + String.join(", ", unchecked));
    }
    return sentences;
  }

  /// Returns the invariants whose events have all occurred.
  Set<Invariant> checked() {
    Set<Invariant> checked = applicable();
    checked.removeIf(invariant -> !missingEvents(invariant).isEmpty());
    return checked;
  }

  private List<String> missingEvents(Invariant invariant) {
    return promises.filter(all -> all.hasChecked(invariant)).isPresent()
        ? List.of()
        : invariant.events().stream().filter(event -> !seen.contains(event)).toList();
  }

  private Set<Invariant> applicable() {
    Set<Invariant> all = EnumSet.allOf(Invariant.class);
    all.removeAll(waivers.invariants());
    return all;
  }

  private NodeView node(int number) {
    return nodes.get(number - 1);
  }

  @Override
  public void input(long nanos, int number, Input input) {
    NodeView node = node(number);
    if (input instanceof Input.Start start) {
      // The event files of real nodes do not name the initial voters.
      if (!start.members().isEmpty()) {
        memberships.initial = new Event.Members(start.members(), List.of());
      }
      logs.starting(node);
      commits.starting(node);
      memberships.starting(node);
      promises.ifPresent(all -> all.starting(node));
      node.start(memberships.initial);
    } else if (input instanceof Input.Request request) {
      commits.requested(request.id());
      reads.requested(request.id());
    }
    node.beginStep();
  }

  @Override
  public void received(long nanos, Envelope envelope) {
    Output.Send message = envelope.message();
    reads.received(node(message.to()), envelope);
    elections.received(node(message.to()), envelope.from(), message.summary());
    logs.received(node(message.to()), envelope.from(), message.summary());
    if (logs.hasIndexedAcknowledgments()) {
      seen.add("acknowledgment with an index");
    }
  }

  @Override
  public void output(long nanos, int number, Output output) {
    NodeView node = node(number);
    if (output instanceof Output.Send) {
      reads.sent();
    }
    if (output instanceof Event event) {
      event(node, event);
    } else if (output instanceof Output.Reply reply) {
      commits.replied(reply.id());
      reads.replied(reply.id());
    } else if (output instanceof Output.Send send
        && send.summary().kind() != Summary.Kind.OTHER
        && send.to() >= 1
        && send.to() <= nodes.size()) {
      seen.add("vote summary");
      if (!reportsOnlyVotes()) {
        saw("message summary", Feature.MESSAGES);
      }
      elections.sent(node, send.to(), send.summary());
      logs.sent(node, node(send.to()), send.summary());
      promises.ifPresent(all -> all.sent(node, node(send.to()), send.summary()));
    }
  }

  private void event(NodeView node, Event event) {
    switch (event) {
      case Event.State state when reportsOnlyVotes() -> elections.recovered(node, state);
      case Event.Durable(long index, _) when reportsOnlyVotes() ->
          promises.ifPresent(all -> all.recovered(node, index));
      case Event.Members members when reportsOnlyVotes() ->
          promises.ifPresent(all -> all.proposed(members));
      case Event.State state -> state(node, state);
      case Event.Members members -> {
        node.setMembers(members);
        reads.changed(node);
      }
      case Event.Entry entry -> {
        saw("entry", Feature.LOG);
        elections.changeLog(node, () -> logs.append(node, entry));
        memberships.append(entry);
      }
      case Event.Config config -> {
        seen.add("config");
        if (memberships.declaresPoint(node)) {
          seen.add("config with config-at-*");
        }
        memberships.append(node, config);
      }
      case Event.Truncate(long index) ->
          elections.changeLog(node, () -> logs.truncate(node, index));
      case Event.Snapshot(long index, long term) -> {
        commits.snapshot(node, new Position(index, term));
        elections.changeLog(node, () -> logs.compact(node, new Position(index, term)));
      }
      case Event.Durable(long index, long term) -> {
        logs.durable(node, new Position(index, term));
        commits.durable(node);
      }
      case Event.Apply apply -> {
        saw("apply", Feature.APPLY);
        commits.apply(node, apply);
        memberships.applied(node);
        promises.ifPresent(all -> all.applied(node, apply.index()));
      }
      case Event.Restore(long index) -> commits.restore(node, index);
      case Event.Digest digest -> commits.digest(node, digest);
      case Event.Read read -> {
        seen.add("read");
        commits.read(node, read);
        if (features.contains(Feature.READ_INDEX)
            && features.contains(Feature.STATE)
            && !features.contains(Feature.UNORDERED)) {
          seen.add("read with read-index");
          reads.read(node, read.request());
        }
      }
      case Event.Execute execution -> {
        seen.add("execute");
        commits.execute(node, execution);
      }
      case Event.Violation(String property, String evidence) ->
          waivers.raise(new ViolationException(property, List.of(node.number()), evidence));
    }
  }

  private boolean reportsOnlyVotes() {
    return features.contains(Feature.VOTES) && !features.contains(Feature.STATE);
  }

  private void saw(String event, Feature feature) {
    if (seen.add(event) && !features.contains(feature)) {
      throw new AdapterException(
          "a node reported '%s' without declaring the feature '%s'; add it to the adapter's features"
              .formatted(event, feature.name().toLowerCase(Locale.ROOT)));
    }
  }

  private void state(NodeView node, Event.State state) {
    saw("state", Feature.STATE);
    if (state.commitIndex() != Event.State.UNKNOWN_COMMIT) {
      seen.add("commit index");
    }
    Event.State before = node.state;
    if (node.isRecovering) {
      node.durableIndex = node.log.lastIndex();
    }
    elections.state(node, state);
    node.state = state;
    reads.changed(node);
    if (!node.isRecovering) {
      memberships.state(node, before);
    }
    finishRecovery(node);
    commits.state(node, before);
  }

  /// Recovery ends with the first state, or with the first step of a node that reports none.
  private void finishRecovery(NodeView node) {
    if (node.isRecovering) {
      if (features.contains(Feature.STATE)) {
        elections.recovered(node, node.state);
      }
      elections.releaseLostTerms(node).forEach(logs::releaseTerm);
      logs.stepped(node);
      node.isRecovering = false;
    }
  }

  @Override
  public void stepped(long nanos, int number) {
    NodeView node = node(number);
    if (!features.contains(Feature.STATE)) {
      finishRecovery(node);
    }
    if (!node.isRecovering) {
      logs.stepped(node);
      memberships.stepped(node);
    }
  }

  @Override
  public void crashed(long nanos, int number) {
    node(number).isUp = false;
    reads.changed(node(number));
  }

  /// Reports a restart of a node whose recovery can't be observed.
  ///
  /// @param durableTerm a term that the node has persisted
  void restarted(int number, long durableTerm) {
    node(number).start(memberships.initial);
    node(number).state =
        new Event.State(durableTerm, Event.State.UNKNOWN_VOTE, Event.Role.FOLLOWER, 0);
  }
}
