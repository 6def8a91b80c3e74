package dev.labrys.harness.explain.story;

import static dev.labrys.harness.explain.story.Dependencies.DIRECT;
import static dev.labrys.harness.explain.story.Dependencies.INDIRECT;

import dev.labrys.harness.explain.story.Dependencies.Commit;
import dev.labrys.harness.explain.story.Dependencies.Context;
import dev.labrys.harness.explain.story.Dependencies.Edge;
import dev.labrys.harness.explain.story.Dependencies.Entry;
import dev.labrys.harness.explain.story.Dependencies.Part;
import dev.labrys.harness.explain.story.Dependencies.Vertex;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/// The moments that a violation depends on. The rank of each is its distance from the violation in
/// the graph of [Dependencies], and the story keeps the lowest ranks.
final class CausalSlice {
  private final Dependencies graph;
  private final Map<Vertex, Integer> distances = new HashMap<>();
  private final ReplayedExecution execution;
  private final Map<Moment, Integer> ranks = new LinkedHashMap<>();
  private final Set<Long> indexes = new LinkedHashSet<>();

  private boolean showsApplies;

  CausalSlice(ReplayedExecution execution) {
    this.execution = execution;
    this.graph = new Dependencies(execution);
  }

  Map<Moment, Integer> ranks() {
    return ranks;
  }

  /// Returns the entries that the violation concerns.
  Set<Long> indexes() {
    return indexes;
  }

  /// Returns the actions of a moment that a reader needs.
  ///
  /// @param isBrief whether to omit the routine ones that nothing in the slice depends on
  List<Action> actions(Moment moment, boolean isBrief) {
    List<Action> all =
        NodeActionDeriver.of(execution, moment).stream()
            .filter(action ->
                !(action instanceof Action.Writes(Moment.Write write)) || mayBeLost(moment, write))
            .toList();
    List<Action> needed = all.stream().filter(action -> !isRoutine(moment, action)).toList();
    return isBrief && !needed.isEmpty() ? needed : all;
  }

  /// Returns whether a write concerns the term, the vote or the log, and the node's next crash is
  /// in the slice.
  private boolean mayBeLost(Moment moment, Moment.Write write) {
    return (moment.changesLog() || moment.changesRole() || moment.sent.isEmpty())
        && ranks.keySet().stream()
            .anyMatch(crash ->
                crash.isCrash()
                    && crash.node == moment.node
                    && crash.order > moment.order
                    && (write.isSynced() || crash.writes.contains(write)));
  }

  private boolean isRoutine(Moment moment, Action action) {
    return switch (action) {
      case Action.Receives(Message vote, long delayNanos, _) ->
          moment.isElected()
              && delayNanos <= Dependencies.LATE_NANOS
              && vote.summary.term() == moment.before.term()
              && vote.summary.isOk();
      case Action.Delivers(Moment.Delivery delivery) ->
          !delivery.isSnapshot()
              && !showsApplies
              && !moment.changesMembers()
              && indexes.stream().noneMatch(moment::applies);
      case Action.Sends(Message message) ->
          message.request == null
              && !dependsOn(message)
              && (message.summary.kind() != Summary.Kind.PREVOTE_REQUEST || moment.changesRole());
      case Action.Replies(Output.Result result) -> result == Output.Result.OK;
      default -> false;
    };
  }

  /// Returns whether a request concerns an election or a snapshot, or is received in the slice.
  boolean dependsOn(Message request) {
    return List.of(
                Summary.Kind.VOTE_REQUEST, Summary.Kind.SNAPSHOT_REQUEST, Summary.Kind.TIMEOUT_NOW)
            .contains(request.summary.kind())
        || (request.receiver != null
            && ranks.getOrDefault(request.receiver, Integer.MAX_VALUE) <= 1);
  }

  void add(Moment moment, int rank) {
    // A response that waited for a sync is described with its request.
    Message request = moment.sent.size() == 1 ? moment.sent.getFirst().request : null;
    Moment receiver = request == null ? null : request.receiver;
    boolean isFolded =
        rank > 0
            && moment.input instanceof Input.Synced
            && !moment.changesLog()
            && !moment.changesMembers()
            && !moment.restores();
    ranks.merge(isFolded && receiver != null ? receiver : moment, rank, Math::min);
  }

  /// Adds the vertices that edges lead to from a rank, and all that they depend on.
  private void follow(Stream<Edge> edges, int rank) {
    Queue<Edge> queue = new PriorityQueue<>(Comparator.comparingInt(Edge::length));
    edges.forEach(edge -> queue.add(new Edge(edge.to(), rank + edge.length())));
    while (!queue.isEmpty() && queue.element().length() <= CandidateLine.REMOTE) {
      Edge path = queue.remove();
      if (path.length() < distances.getOrDefault(path.to(), Integer.MAX_VALUE)) {
        distances.put(path.to(), path.length());
        add(path.to().moment(), Math.max(CandidateLine.CAUSE, path.length()));
        graph
            .edges(path.to())
            .forEach(edge -> queue.add(new Edge(edge.to(), path.length() + edge.length())));
      }
    }
  }

  /// Adds a moment that matters for one part of its node's state, and all that it depends on.
  void add(Moment moment, Part part, int rank) {
    add(moment, rank);
    follow(Stream.of(new Edge(new Vertex(moment, part), 0)), rank);
  }

  /// Adds the moment of a violation and its dependencies.
  ///
  /// @param involved the nodes that the violation names
  /// @param entries the entries that it concerns; none if it is about terms and votes
  void explain(Moment end, List<Integer> involved, List<Long> entries, int rank) {
    List<Long> concerned = entries.stream().filter(index -> index > 0).toList();
    indexes.addAll(concerned);
    showsApplies |= !end.delivered.isEmpty();
    List<Part> parts =
        concerned.isEmpty()
            ? List.of(Context.ROLE)
            : concerned.stream()
                .<Part>flatMap(index -> Stream.of(new Entry(index), new Commit(index)))
                .toList();
    add(end, parts.getFirst(), rank);
    for (int node : Stream.concat(Stream.of(end.node), involved.stream()).distinct().toList()) {
      follow(parts.stream().flatMap(part -> graph.reading(end, node, part, DIRECT)), rank);
      follow(graph.context(end, node, INDIRECT), rank);
    }
    follow(concerned.stream().flatMap(index -> graph.firstCommit(index, end)), rank);
    follow(graph.election(end.after.term(), end), rank);
    if (!concerned.isEmpty()) {
      follow(progress(end, end.node), rank);
    }
    if (end.received == null) {
      // A node with threads may act long after the message that causes it.
      execution
          .until(end)
          .filter(moment -> moment.node == end.node && moment.received != null)
          .findFirst()
          .ifPresent(receipt -> add(receipt, parts.getFirst(), rank + INDIRECT));
    }
  }

  /// Returns the edges to what a node believes about its followers, if it leads at `end`.
  private Stream<Edge> progress(Moment end, int node) {
    boolean leads =
        execution
            .until(end)
            .filter(moment -> moment.node == node)
            .limit(1)
            .anyMatch(moment -> moment.after.role() == Event.Role.LEADER);
    return execution
        .nodes()
        .filter(follower -> leads && follower != node)
        .flatMap(follower -> graph.progress(end, node, follower, INDIRECT));
  }

  /// Adds the attempts of a client's call, and what its outcome depends on.
  ///
  /// @return the moment of the last reply
  Optional<Moment> operation(List<Long> attempts, int rank) {
    Optional<Moment> last = Optional.empty();
    for (long id : attempts) {
      if (id == attempts.getLast() || isAppended(id)) {
        last = attempt(id, rank);
      }
    }
    return last;
  }

  /// Adds the arrival of a request, and the node's next changes, one of which may have dropped it.
  void unanswered(int node, long arrivalNanos) {
    List<Moment> since =
        execution.moments().stream()
            .filter(moment -> moment.node == node && moment.nanos >= arrivalNanos)
            .toList();
    since.stream()
        .findFirst()
        .ifPresent(arrival -> add(arrival, Context.ROLE, CandidateLine.PROOF));
    for (Context part : Context.values()) {
      since.stream()
          .filter(part::isWrittenBy)
          .findFirst()
          .ifPresent(change -> add(change, part, CandidateLine.CAUSE));
    }
  }

  /// Returns whether a node appended an entry when a request arrived.
  boolean isAppended(long id) {
    return execution.moments().stream()
        .anyMatch(moment ->
            moment.input instanceof Input.Request request
                && request.id() == id
                && moment.changesLog());
  }

  private Optional<Moment> attempt(long id, int rank) {
    Optional<Moment> reply =
        execution.moments().stream()
            .filter(moment -> moment.replies.stream().anyMatch(each -> each.id() == id))
            .findFirst();
    Moment end = reply.orElse(execution.moments().getLast());
    Optional<Moment> arrival = request(id, end, rank + DIRECT);
    Optional<Moment> append = arrival.filter(Moment::changesLog);
    if (append.isPresent()) {
      entry(
          append.get().node,
          append.get().after.log().lastIndex(),
          execution.moments().getLast(),
          rank);
    } else if (reply.isPresent()) {
      // A read should reflect everything that was committed when it arrived.
      long committed =
          execution
              .until(arrival.orElse(end))
              .mapToLong(moment -> Math.max(moment.after.commitIndex(), moment.after.applied()))
              .max()
              .orElse(0);
      entry(end.node, committed, end, rank);
    }
    reply.ifPresent(moment -> add(moment, Context.ROLE, rank));
    return reply;
  }

  private void entry(int node, long index, Moment end, int rank) {
    indexes.add(index);
    follow(graph.reading(end, node, new Entry(index), INDIRECT), rank);
    follow(graph.firstCommit(index, end), rank + DIRECT);
  }

  /// Adds the last progress of a cluster that is stuck from `end` on, and how each node got there.
  void lastProgress(Moment end) {
    execution
        .until(end)
        .filter(Moment::isElected)
        .findFirst()
        .ifPresent(moment -> add(moment, Context.ROLE, INDIRECT));
    execution
        .nodes()
        .forEach(node -> {
          follow(graph.context(end, node, INDIRECT), CandidateLine.PROOF);
          follow(progress(end, node), CandidateLine.CAUSE);
        });
  }

  /// Adds the arrival of a request, and the responses that may have confirmed it.
  Optional<Moment> request(long id, Moment end, int rank) {
    Optional<Moment> arrival =
        execution
            .until(end)
            .filter(moment -> moment.input instanceof Input.Request request && request.id() == id)
            .findFirst();
    arrival.ifPresent(start -> {
      add(start, rank);
      if (!start.changesLog()) {
        execution
            .until(end)
            .takeWhile(moment -> moment.order > start.order)
            .filter(moment -> moment.node == start.node && moment.received != null)
            .limit(2)
            .forEach(moment -> add(moment, Context.ROLE, rank));
      }
    });
    return arrival;
  }
}
