package dev.labrys.harness.explain.story;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The dependency graph of a run.
///
/// Nearly everything in a run happens before a violation in Lamport's sense. This graph has only
/// Raft's own dependencies. A vertex is a moment that has written a [Part] of its node's state, and
/// its edges lead to what that value came from:
///
/// - the input: a message and its sender's state, a request, a crash, or a message that was lost;
/// - the earlier value of the same part;
/// - the origin: the creation of an entry, or its first commit;
/// - the quorum: the votes of a leader, or the acknowledgments of a commit;
/// - the context: the node's last restart, role, voters, snapshot and truncation.
///
/// Edges that follow the same part of the state are short, and the others are long.
record Dependencies(ReplayedExecution execution) {
  /// The length of an edge to a moment that a story must show together with its effect.
  static final int INSEPARABLE = 0;

  static final int DIRECT = 1;
  static final int INDIRECT = 2;
  static final int CONTEXT = 3;

  /// A message that took longer than this is suspicious in itself.
  static final long LATE_NANOS = 30_000_000;

  /// A part of a node's state.
  sealed interface Part {
    boolean isWrittenBy(Moment moment);

    /// Returns the messages that write this part, and that are not simply sent again if they are
    /// lost.
    default Set<Summary.Kind> messages() {
      return Set.of();
    }
  }

  /// The entry at an index.
  record Entry(long index) implements Part {
    @Override
    public boolean isWrittenBy(Moment moment) {
      return moment.changes(index) || moment.mayDiscard(index);
    }
  }

  /// Whether the entry at an index is committed and applied.
  record Commit(long index) implements Part {
    @Override
    public boolean isWrittenBy(Moment moment) {
      return (moment.before.commitIndex() >= index) != (moment.after.commitIndex() >= index)
          || moment.applies(index);
    }
  }

  /// What a leader believes about the log of a follower.
  ///
  /// @param isRejection whether it is the part that failures change, or that acknowledgments do
  record Progress(int follower, boolean isRejection) implements Part {
    @Override
    public boolean isWrittenBy(Moment moment) {
      Message response = moment.received;
      if (response == null) {
        return isRejection && moment.input instanceof Input.Closed && moment.hasActed();
      }
      return response.from() == follower
          && response.summary.isOk() != isRejection
          && (moment.receives(Summary.Kind.SNAPSHOT_RESPONSE)
              || (moment.receives(Summary.Kind.APPEND_RESPONSE)
                  && (isRejection || response.summary.index() > 0)));
    }

    @Override
    public Set<Summary.Kind> messages() {
      return Set.of(Summary.Kind.SNAPSHOT_REQUEST, Summary.Kind.SNAPSHOT_RESPONSE);
    }
  }

  /// The parts on which every step of a node depends.
  enum Context implements Part {
    PROCESS,
    ROLE,
    VOTERS,
    SNAPSHOT,
    TRUNCATION;

    @Override
    public boolean isWrittenBy(Moment moment) {
      return switch (this) {
        case PROCESS ->
            (moment.isStart() && !moment.before.equals(ReplicaState.INITIAL))
                || (moment.revealsState() && moment.after.term() > 1);
        case ROLE ->
            (moment.changesRole() && !moment.isStart())
                || moment.input instanceof Input.Transfer
                || moment.sends(
                    message -> message.kind() == Summary.Kind.VOTE_RESPONSE && message.isOk());
        case VOTERS -> moment.changesMembers();
        case SNAPSHOT -> moment.hasNewSnapshot() || moment.receives(Summary.Kind.SNAPSHOT_REQUEST);
        case TRUNCATION -> moment.truncates();
      };
    }

    @Override
    public Set<Summary.Kind> messages() {
      return switch (this) {
        case ROLE -> Set.of(Summary.Kind.TIMEOUT_NOW, Summary.Kind.VOTE_RESPONSE);
        case SNAPSHOT -> Set.of(Summary.Kind.SNAPSHOT_REQUEST);
        case PROCESS, VOTERS, TRUNCATION -> Set.of();
      };
    }
  }

  /// A moment, and the part of the state for which it matters.
  record Vertex(Moment moment, Part part) {}

  record Edge(Vertex to, int length) {}

  /// Returns the last moment up to `end` that has written a part of a node.
  Optional<Vertex> writer(Moment end, int node, Part part) {
    return execution
        .until(end)
        .filter(moment -> moment.node == node && part.isWrittenBy(moment))
        .findFirst()
        .map(moment -> new Vertex(moment, part));
  }

  Stream<Edge> edges(Vertex vertex) {
    Moment moment = vertex.moment;
    Part part = vertex.part;
    Stream<Edge> earlier =
        execution
            .until(moment)
            .filter(each ->
                each.order < moment.order && each.node == moment.node && part.isWrittenBy(each))
            .limit(1)
            .map(each -> edge(each, part, part instanceof Entry ? DIRECT : INDIRECT));
    return Stream.of(
            new MomentCauseFinder(execution)
                .of(moment)
                .map(cause -> edge(cause, part, INSEPARABLE)),
            moment.handled().flatMap(message -> message(message, vertex)),
            loss(vertex),
            earlier,
            origin(vertex),
            context(moment, moment.node, CONTEXT))
        .flatMap(edges -> edges);
  }

  /// Returns the edges to the context of a node at `end`.
  Stream<Edge> context(Moment end, int node, int length) {
    return Stream.of(Context.values()).flatMap(part -> reading(end, node, part, length));
  }

  /// Returns the edges to what a leader believes about a follower at `end`.
  Stream<Edge> progress(Moment end, int leader, int follower, int length) {
    return Stream.of(true, false)
        .flatMap(isRejection -> reading(end, leader, new Progress(follower, isRejection), length));
  }

  Stream<Edge> reading(Moment end, int node, Part part, int length) {
    return writer(end, node, part).map(vertex -> new Edge(vertex, length)).stream();
  }

  private static Edge edge(Moment to, Part part, int length) {
    return new Edge(new Vertex(to, part), length);
  }

  private Stream<Edge> message(Message message, Vertex handler) {
    boolean isLate = handler.moment.nanos - message.sentNanos > LATE_NANOS;
    Message request = message.request;
    Stream.Builder<Edge> edges = Stream.builder();
    if (message.receiver != null) {
      edges.add(edge(message.receiver, handler.part, DIRECT));
    }
    if (request != null && request.receiver != null) {
      edges.add(edge(request.receiver, handler.part, DIRECT));
    } else {
      // The arrow says enough about a timely request.
      edges.add(edge(message.sender, handler.part, isLate ? DIRECT : CONTEXT));
    }
    return message.summary.isRequest() && message.sender.after.role() == Event.Role.LEADER
        ? Stream.concat(
            edges.build(), progress(message.sender, message.from(), message.to, INDIRECT))
        : edges.build();
  }

  /// Returns the edge to the last lost message that would have written the same part.
  private Stream<Edge> loss(Vertex vertex) {
    Set<Summary.Kind> kinds = vertex.part.messages();
    int node = vertex.moment.node;
    Predicate<Message> isLost =
        message ->
            message.isLost()
                && kinds.contains(message.summary.kind())
                && (message.to == node || message.from() == node);
    return kinds.isEmpty()
        ? Stream.empty()
        : execution
            .until(vertex.moment)
            .filter(moment -> moment.sent.stream().anyMatch(isLost))
            .limit(1)
            .map(moment -> edge(moment, vertex.part, INDIRECT));
  }

  private Stream<Edge> origin(Vertex vertex) {
    Moment moment = vertex.moment;
    return switch (vertex.part) {
      case Entry(long index) ->
          Stream.of(moment.before, moment.after)
              .flatMap(state -> creation(index, state.log().termAt(index), moment));
      case Commit(long index) -> commit(index, moment);
      case Context part when part == Context.ROLE && moment.isElected() ->
          execution.ballots(moment).stream().map(ballot -> edge(ballot, part, INDIRECT));
      case Progress _, Context _ -> Stream.empty();
    };
  }

  /// Returns the edges to the creation of an entry, and to the election of its term.
  private Stream<Edge> creation(long index, long term, Moment end) {
    return term <= 0
        ? Stream.empty()
        : Stream.concat(
            first(end, each -> each.after.log().termAt(index) == term)
                .map(each -> edge(each, new Entry(index), DIRECT)),
            election(term, end));
  }

  Stream<Edge> election(long term, Moment end) {
    return first(end, each -> each.isElected() && each.after.term() == term)
        .map(each -> edge(each, Context.ROLE, INDIRECT));
  }

  /// Returns the edge to the first commit of an entry up to `end`.
  Stream<Edge> firstCommit(long index, Moment end) {
    return first(end, each -> each.commits(index) || each.applies(index))
        .map(each -> edge(each, new Commit(index), DIRECT));
  }

  private Stream<Edge> commit(long index, Moment moment) {
    if (!first(moment, each -> each.commits(index) || each.applies(index))
        .allMatch(moment::equals)) {
      return firstCommit(index, moment);
    }
    return Stream.of(
            creation(index, moment.after.log().termAt(index), moment),
            election(moment.after.term(), moment),
            execution.acknowledgments(moment).stream().flatMap(receipt -> replica(index, receipt)))
        .flatMap(edges -> edges);
  }

  /// Returns the edges to how a replica that was counted got an entry, and how it may have lost it.
  private Stream<Edge> replica(long index, Moment receipt) {
    Message acknowledgment = Objects.requireNonNull(receipt.received);
    Entry entry = new Entry(index);
    // Some acknowledgments name no entry.
    boolean covers = acknowledgment.summary.index() <= 0 || acknowledgment.summary.index() >= index;
    Stream<Moment> discards =
        first(
            execution.moments().getLast(),
            each ->
                covers
                    && each.node == acknowledgment.from()
                    && each.order > acknowledgment.sender.order
                    && each.mayDiscard(index));
    return Stream.of(
            Stream.of(edge(receipt, entry, INDIRECT)),
            reading(acknowledgment.sender, acknowledgment.from(), entry, INDIRECT),
            discards.map(each -> edge(each, entry, DIRECT)))
        .flatMap(edges -> edges);
  }

  private Stream<Moment> first(Moment end, Predicate<Moment> test) {
    return execution.moments().stream()
        .takeWhile(moment -> moment.order <= end.order)
        .filter(test)
        .limit(1);
  }
}
