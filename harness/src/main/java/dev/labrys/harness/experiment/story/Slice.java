package dev.labrys.harness.experiment.story;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Selects the moments that a violation depends on.
///
/// Nearly everything in a run happens before a violation in Lamport's sense. A slice instead
/// follows Raft's own dependencies: a leader depends on its votes, an entry on the message that
/// brought it, and a commit on its acknowledgments. Each hop increases the rank of a moment, and
/// the story keeps the lowest ranks.
final class Slice {
  /// A message that took longer than this is suspicious in itself.
  static final long LATE_NANOS = 30_000_000;

  private final Execution execution;
  private final Map<Moment, Integer> ranks = new LinkedHashMap<>();
  private final Set<Long> indexes = new LinkedHashSet<>();

  private boolean showsApplies;

  Slice(Execution execution) {
    this.execution = execution;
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
        Actions.of(execution, moment).stream()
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
              && delayNanos <= LATE_NANOS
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

  /// Adds the [Causes] of all moments. They are no further from the violation than their effects,
  /// so that a story does not show a state without its origin.
  void addCauses() {
    Causes causes = new Causes(execution);
    new LinkedHashMap<>(ranks)
        .forEach((moment, rank) ->
            causes
                .of(moment)
                .forEach(cause -> ranks.merge(cause, Math.max(rank, Line.CAUSE), Math::min)));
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

  /// Adds the moment of a violation and its dependencies.
  ///
  /// @param involved the nodes that the violation names
  /// @param entries the entries that it concerns; none if it is about terms and votes
  void explain(Moment end, List<Integer> involved, List<Long> entries, int rank) {
    Set<Integer> own = new LinkedHashSet<>(List.of(end.node));
    own.addAll(involved);

    add(end, rank);
    end.handled().forEach(message -> message(message, end, rank + 1));
    if (end.received == null && end.input instanceof Input.Timer) {
      // A node with threads may act long after the message that causes it.
      recent(
              end,
              end.node,
              moment ->
                  end.restores()
                      ? moment.receives(Summary.Kind.SNAPSHOT_REQUEST)
                      : moment.received != null,
              1,
              rank + 1)
          .stream()
          .filter(_ -> !entries.isEmpty())
          .forEach(receipt -> replication(receipt, rank + 1));
    }
    if (end.isElected()) {
      votes(end, rank + (entries.isEmpty() ? 1 : 3));
    }
    for (int node : own) {
      recent(
          end,
          node,
          Slice::isAboutVotes,
          entries.isEmpty() ? 4 : 1,
          rank + (entries.isEmpty() ? 1 : 4));
      entries.stream()
          .filter(index -> index > 0)
          .forEach(index -> entry(node, index, end, rank + 1));
      if (entries.isEmpty() && node != end.node) {
        last(end, node, Moment::isElected).ifPresent(elected -> votes(elected, rank + 1));
      }
    }
    if (!end.delivered.isEmpty()) {
      showsApplies = true;
      recent(end, end.node, moment -> moment.commits(moment.after.commitIndex()), 2, rank + 1);
      recent(end, end.node, moment -> !moment.delivered.isEmpty(), 2, rank + 1);
    }
    if (!entries.isEmpty()) {
      replication(end, rank + 1);
    }
    election(end.after.term(), end, rank + 2);
    own.forEach(node -> background(node, end, rank));
  }

  /// Adds what a leader's view of its followers depends on: the last response of each, and the last
  /// rejection. The leader is the node of `end`, or else the sender of its message.
  private void replication(Moment end, int rank) {
    Moment leader =
        end.after.role() == Event.Role.LEADER || end.received == null ? end : end.received.sender;
    if (leader.after.role() != Event.Role.LEADER) {
      return;
    }
    add(leader, rank + 1);
    Set<List<?>> seen = new HashSet<>();
    execution
        .until(leader)
        .filter(moment -> moment.node == leader.node)
        .takeWhile(moment -> moment.before.role() == Event.Role.LEADER && !moment.isStart())
        .forEach(moment -> {
          Message response = moment.received;
          if (response != null
              && movesProgress(response.summary)
              && (leader.equals(end) || response.from() == end.node)
              && seen.add(List.of(response.from(), response.summary.isOk()))) {
            add(moment, rank + (response.summary.isOk() ? 2 : 0));
          }
        });
  }

  private static boolean movesProgress(Summary message) {
    return message.kind() == Summary.Kind.SNAPSHOT_RESPONSE
        || (message.kind() == Summary.Kind.APPEND_RESPONSE
            && (!message.isOk() || message.index() > 0));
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
        .ifPresent(arrival -> {
          add(arrival, 0);
          election(arrival.after.term(), arrival, 3);
        });
    since.stream()
        .filter(moment ->
            moment.changesRole()
                || moment.changesMembers()
                || moment.truncates()
                || moment.restores())
        .limit(4)
        .forEach(moment -> add(moment, 1));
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
    Optional<Moment> arrival = request(id, end, rank + 1);
    long appended =
        arrival.filter(Moment::changesLog).map(moment -> moment.after.log().lastIndex()).orElse(0L);
    if (appended > 0) {
      arrival.ifPresent(
          moment -> entry(moment.node, appended, execution.moments().getLast(), rank + 2));
    } else if (reply.isPresent()) {
      // A read should reflect everything that was committed when it arrived.
      long committed =
          execution
              .until(arrival.orElse(end))
              .mapToLong(moment -> Math.max(moment.after.commitIndex(), moment.after.applied()))
              .max()
              .orElse(0);
      entry(end.node, committed, end, rank + 2);
    }
    reply.ifPresent(moment -> {
      add(moment, rank);

      election(moment.after.term(), moment, rank + 2);
      background(moment.node, moment, rank);
    });
    return reply;
  }

  /// Adds the last progress of a cluster that is stuck from `end` on, and how each node got there.
  void lastProgress(Moment end) {
    execution.until(end).filter(Moment::isElected).findFirst().ifPresent(moment -> add(moment, 2));
    execution
        .until(end)
        .filter(moment ->
            moment.after.role() == Event.Role.LEADER && moment.commits(moment.after.commitIndex()))
        .findFirst()
        .ifPresent(moment -> add(moment, 3));
    for (int node :
        execution
            .until(end)
            .map(moment -> moment.node)
            .collect(Collectors.toCollection(TreeSet::new))) {
      recent(end, node, Moment::changesRole, 1, 3);
      recent(end, node, Moment::changesMembers, 1, 2);
      recent(end, node, Moment::installsSnapshot, 1, 2);
      recent(end, node, moment -> moment.receives(Summary.Kind.SNAPSHOT_REQUEST), 1, 2);
      recent(end, node, moment -> moment.input instanceof Input.Transfer, 1, 3);
      recent(end, node, Moment::changesLog, 1, 4);
      background(node, end, 1);
    }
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
            .forEach(moment -> {
              add(moment, rank);
              moment.handled().forEach(message -> message(message, moment, rank + 1));
            });
      }
    });
    return arrival;
  }

  /// Adds the origin of a message that `end` handles.
  private void message(Message message, Moment end, int rank) {
    boolean isLate = end.nanos - message.sentNanos > LATE_NANOS;
    if (message.receiver != null) {
      add(message.receiver, rank);
    }
    Message request = message.request;
    Moment origin = request == null || request.receiver == null ? message.sender : request.receiver;
    // The arrow says enough about a timely request.
    add(origin, isLate ? rank : rank + (request == null ? 4 : 1));
    if (request != null && end.nanos - request.sentNanos > LATE_NANOS) {
      add(request.sender, rank + 2);
    }
  }

  /// Adds how an entry reached a node or left it, who created it, and who committed it.
  private void entry(int node, long index, Moment end, int rank) {
    indexes.add(index);
    for (Moment change : recent(end, node, moment -> moment.changes(index), 3, rank)) {
      origin(index, change.before.log().termAt(index), end, rank + 1);
      origin(index, change.after.log().termAt(index), end, rank + 1);
    }
    recent(end, node, moment -> moment.commits(index), 1, rank + 1);
    recent(
        end,
        node,
        moment -> moment.after.commitIndex() < index && index <= moment.before.commitIndex(),
        1,
        rank + 1);
    recent(end, node, moment -> moment.applies(index), 1, rank + 1);
    first(
            end,
            moment ->
                moment.node == node
                    && acknowledges(moment, index)
                    && moment.after.term() == end.before.term())
        .filter(_ -> end.isStart() || end.changesLog())
        .ifPresent(moment -> add(moment, rank));
    first(end, moment -> moment.commits(index))
        .or(() -> first(end, moment -> moment.applies(index)))
        .ifPresent(commit -> commit(commit, index, end, commit.equals(end) ? rank - 1 : rank));
  }

  private static boolean acknowledges(Moment moment, long index) {
    return moment.sent.stream()
        .anyMatch(message -> message.isAcknowledgment() && message.summary.index() >= index);
  }

  private void origin(long index, long term, Moment end, int rank) {
    if (term > 0) {
      first(end, moment -> moment.after.log().termAt(index) == term)
          .ifPresent(moment -> add(moment, rank));
      election(term, end, rank + 1);
    }
  }

  /// Adds the first commit of an entry, and how the replicas that were counted got it and may have
  /// lost it.
  private void commit(Moment commit, long index, Moment end, int rank) {
    add(commit, rank);
    origin(index, commit.after.log().termAt(index), commit, rank + 1);
    election(commit.after.term(), commit, rank + 1);
    for (Moment receipt : execution.acknowledgments(commit)) {
      Message acknowledgment = Objects.requireNonNull(receipt.received);
      if (commit.equals(end)) {
        add(receipt, rank + 1);
      }
      recent(
          acknowledgment.sender,
          acknowledgment.from(),
          moment -> moment.changes(index),
          1,
          rank + 2);
      // Some acknowledgments name no entry.
      if (acknowledgment.summary.index() <= 0 || acknowledgment.summary.index() >= index) {
        first(
                end,
                moment ->
                    moment.node == acknowledgment.from()
                        && moment.order > acknowledgment.sender.order
                        && moment.mayDiscard(index))
            .ifPresent(moment -> add(moment, rank));
      }
    }
  }

  private void election(long term, Moment end, int rank) {
    first(end, moment -> moment.isElected() && moment.after.term() == term)
        .ifPresent(moment -> add(moment, rank));
  }

  /// Adds the campaign that ended with `elected`, and each response that the candidate received.
  private void votes(Moment elected, int rank) {
    add(elected, rank);
    last(elected, elected.node, moment -> moment.before.term() != moment.after.term())
        .ifPresent(moment -> add(moment, rank));
    // A vote of an earlier term may have been counted again.
    recent(
        elected,
        elected.node,
        moment ->
            moment.received != null
                && moment.receives(Summary.Kind.VOTE_RESPONSE)
                && moment.received.summary.isOk(),
        2,
        rank + 1);
    for (Moment receipt : execution.ballots(elected)) {
      add(receipt, rank);
      receipt.handled().forEach(message -> message(message, receipt, rank));
    }
  }

  private static boolean isAboutVotes(Moment moment) {
    return (moment.changesRole() && !moment.isStart())
        || moment.sends(message -> message.kind() == Summary.Kind.VOTE_RESPONSE && message.isOk());
  }

  /// Adds the last restart, truncation, snapshot and configuration change of a node. They matter
  /// more if they fall within the slice.
  private void background(int node, Moment end, int rank) {
    long start = ranks.keySet().stream().mapToLong(moment -> moment.order).min().orElse(0);
    ToIntFunction<Moment> rankOf = moment -> rank + (moment.order >= start ? 2 : 4);
    last(end, node, Moment::isCrash)
        .ifPresent(crash -> {
          int crashRank = end.isStart() ? rank : rankOf.applyAsInt(crash);
          add(crash, crashRank);
          Stream.of(last(end, node, Moment::isStart), last(end, node, Moment::revealsState))
              .flatMap(Optional::stream)
              .filter(moment -> moment.order > crash.order)
              .forEach(moment -> add(moment, crashRank));
          if (end.isStart()) {
            recent(
                crash, node, moment -> !moment.isCrash() && !moment.writes.isEmpty(), 1, rank + 2);
            recent(crash, node, moment -> !moment.sent.isEmpty(), 1, rank + 2);
            recent(
                crash,
                node,
                moment -> !moment.isStart() && moment.before.term() != moment.after.term(),
                1,
                rank + 1);
          }
        });
    last(end, node, Moment::hasNewSnapshot)
        .ifPresent(moment -> add(moment, rankOf.applyAsInt(moment) + 1));
    last(end, node, Moment::installsSnapshot)
        .ifPresent(moment -> add(moment, rankOf.applyAsInt(moment) - 1));
    // A truncation may have removed the entry that the voters come from.
    boolean hasChangedMembers = !recent(end, node, Moment::changesMembers, 2, rank + 2).isEmpty();
    last(end, node, Moment::truncates)
        .ifPresent(moment -> add(moment, hasChangedMembers ? rank + 1 : rankOf.applyAsInt(moment)));
  }

  /// Adds the last moments of a node that pass a test, with increasing ranks, and returns them.
  List<Moment> recent(Moment end, int node, Predicate<Moment> test, int count, int rank) {
    List<Moment> found =
        execution
            .until(end)
            .filter(moment -> moment.node == node && test.test(moment))
            .limit(count)
            .toList();
    for (int i = 0; i < found.size(); i++) {
      add(found.get(i), rank + i / 2);
    }
    return found;
  }

  private Optional<Moment> last(Moment end, int node, Predicate<Moment> test) {
    return execution
        .until(end)
        .filter(moment -> moment.node == node && test.test(moment))
        .findFirst();
  }

  private Optional<Moment> first(Moment end, Predicate<Moment> test) {
    return execution.moments().stream()
        .takeWhile(moment -> moment.order <= end.order)
        .filter(test)
        .findFirst();
  }
}
