package dev.labrys.harness.explain.story;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes moments and messages in the terms of the Raft paper.
final class RaftWording {
  private final Moment moment;
  private final ReplicaState before;
  private final ReplicaState after;

  RaftWording(Moment moment) {
    this.moment = moment;
    this.before = moment.before;
    this.after = moment.after;
  }

  String describe(List<Action> actions, boolean knowsRoles) {
    String clauses =
        join(actions.stream().map(action -> clause(action, actions)).distinct().toList());
    if (moment.isStart()) {
      return start(clauses);
    }
    long term = moment.received == null ? 0 : moment.received.summary.term();
    String state =
        before.state() != null && term > 0 && term != before.term()
            ? " (%sin term %d)"
                .formatted(knowsRoles ? role(before.role()) + " " : "", before.term())
            : "";
    return "n%d%s %s.".formatted(moment.node, state, clauses.isEmpty() ? "runs" : clauses);
  }

  private String start(String clauses) {
    if (before.equals(ReplicaState.INITIAL)) {
      return "n%d starts.".formatted(moment.node);
    }
    String recovered = after.state() == null ? "" : persistent(after);
    String lost = before.state() == null ? recovered : persistent(before);
    return "n%d restarts%s%s.%s%s"
        .formatted(
            moment.node,
            recovered.isEmpty() ? "" : " with " + recovered,
            after.commitIndex() >= 0 ? "; its commit index is " + after.commitIndex() : "",
            recovered.equals(lost) ? "" : " Before the crash, it had %s.".formatted(lost),
            clauses.isEmpty() ? "" : " It %s.".formatted(clauses));
  }

  private String clause(Action action, List<Action> all) {
    return switch (action) {
      case Action.Receives(Message message, long delayNanos, boolean isDuplicate) ->
          "receives %s%s from n%d%s"
              .formatted(
                  isDuplicate ? "a duplicate of " : "",
                  name(message.summary),
                  message.from(),
                  delayNanos > Dependencies.LATE_NANOS
                      ? " (sent %s earlier)".formatted(FactWording.time(delayNanos))
                      : "");
      case Action.Continues(Message message) ->
          "continues with %s from n%d".formatted(name(message.summary), message.from());
      case Action.Handles(Input input) -> input(input);
      case Action.Wins(List<Integer> voters, boolean isSeenLate) ->
          "%s the leader of term %d%s"
              .formatted(
                  isSeenLate ? "is by now" : "becomes",
                  after.term(),
                  voters.isEmpty() ? "" : " with votes from " + names(voters));
      case Action.Removes(long first, boolean isSeenLate) ->
          (isSeenLate ? "no longer has " : "removes ")
              + entries(before.log(), first, before.log().lastIndex());
      case Action.Appends(long first, boolean isSeenLate) ->
          (isSeenLate ? "is seen to have " : "appends ")
              + entries(after.log(), first, after.log().lastIndex())
              + (moment.configs.isEmpty()
                  ? ""
                  : " with a configuration"
                      + (first == after.log().lastIndex()
                          ? ""
                          : " in entry " + moment.configs.getLast()));
      case Action.Delivers(Moment.Delivery delivery) -> delivery(delivery);
      case Action.Writes(Moment.Write write) ->
          "writes to '%s' (%s)".formatted(write.file, describeSync(write));
      case Action.Sends(Message message) ->
          "sends %s to %s%s"
              .formatted(
                  name(message.summary),
                  names(receivers(message.summary, all)),
                  describeLoss(message.summary, all));
      case Action.Responds(Message response, boolean isLater) ->
          (isLater ? "later " : "")
              + verb(response)
              + (response.isLost() ? " (the response is lost)" : "");
      case Action.Replies(Output.Result result) ->
          switch (result) {
                case OK -> "replies to a client";
                case FAIL -> "tells a client that its request failed";
                case REDIRECT -> "redirects a client";
                case UNKNOWN -> "tells a client that the outcome is unknown";
              }
              + times(Collections.frequency(all, action));
      case Action.Change change -> change(change);
    };
  }

  private String describeSync(Moment.Write write) {
    return write.isSynced()
        ? "synced within %d ms".formatted(Math.ceilDiv(write.syncedNanos - moment.nanos, 1_000_000))
        : "not synced";
  }

  private static String times(int count) {
    return count == 1 ? "" : " (%d times)".formatted(count);
  }

  private static Stream<Message> sent(Summary summary, List<Action> actions) {
    return actions.stream()
        .flatMap(action ->
            action instanceof Action.Sends(Message message) && message.summary.equals(summary)
                ? Stream.of(message)
                : Stream.empty());
  }

  private static List<Integer> receivers(Summary summary, List<Action> actions) {
    return sent(summary, actions).map(message -> message.to).toList();
  }

  /// Names the receivers that get no copy of a message.
  private static String describeLoss(Summary summary, List<Action> actions) {
    Set<Integer> lost = new TreeSet<>(receivers(summary, actions));
    boolean isAll =
        !lost.removeAll(
            sent(summary, actions).filter(each -> !each.isLost()).map(each -> each.to).toList());
    if (lost.isEmpty()) {
      return "";
    }
    return isAll ? " (lost)" : " (lost to %s)".formatted(names(lost));
  }

  private String change(Action.Change change) {
    return switch (change) {
      case TIMEOUT -> "times out";
      case FIRST_REPORT -> "is first seen after its start, with " + persistent(after);
      case ROLE -> "becomes a %s in term %d".formatted(role(after.role()), after.term());
      case TERM -> "moves to term " + after.term();
      case VOTE_CLEARED -> "clears its vote for n" + before.vote();
      case VOTE_CAST -> "records a vote for n" + after.vote();
      case OWN_VOTE_KEPT -> "keeps its vote for itself";
      case SNAPSHOT_INSTALLED -> "installs " + snapshot();
      case SNAPSHOT_TAKEN -> "takes " + snapshot();
      case COMMIT_INDEX ->
          "moves its commit index from %d to %d"
              .formatted(before.commitIndex(), after.commitIndex());
      case READ -> moment.reads == 1 ? "serves a read" : "serves %d reads".formatted(moment.reads);
      case RULE_BROKEN -> "breaks the rule";
      case VOTERS -> "switches to " + voters(Objects.requireNonNull(after.members()));
    };
  }

  private String input(Input input) {
    return switch (input) {
      case Input.Request(_, byte[] data) ->
          data.length == 0
              ? "receives a client request"
              : "receives the request '%s'".formatted(new String(data, StandardCharsets.US_ASCII));
      case Input.SetMembers(_, List<Integer> voters, List<Integer> learners) ->
          "is asked to change the voters to "
              + braces(voters)
              + (learners.isEmpty() ? "" : " (learners: %s)".formatted(names(learners)));
      case Input.Campaign _ -> "is asked to start an election";
      case Input.Closed(_, boolean isComplete) ->
          isComplete ? "completes a transfer" : "learns that a connection has failed";
      case Input.Transfer(_, int target) -> "is asked to transfer leadership to n" + target;
      case Input.TakeSnapshot _ -> "is asked to take a snapshot";
      case Input.Synced(long id) when id == Input.Synced.FAILED -> "learns that a sync has failed";
      case Input.Synced _ ->
          after.durable() > before.durable()
              ? "has synced its log up to entry " + after.durable()
              : "completes a sync";
      case Input.Timer _, Input.Message _, Input.Start _, Input.Stop _ -> "runs";
    };
  }

  private static String delivery(Moment.Delivery delivery) {
    return (delivery.isSnapshot()
            ? "restores its state machine from a snapshot at entry " + delivery.last()
            : "applies " + range(delivery.first(), delivery.last()))
        + (delivery.source().isEmpty() ? "" : " (sent by %s)".formatted(delivery.source()));
  }

  private String persistent(ReplicaState state) {
    ReplicaState.Log log = state.log();
    List<String> parts = new ArrayList<>(List.of("term " + state.term()));
    if (state.vote() != Event.State.UNKNOWN_VOTE) {
      parts.add(state.vote() == Event.State.NO_VOTE ? "no vote" : "a vote for n" + state.vote());
    }
    if (log.snapshotIndex() > 0) {
      parts.add("a snapshot at entry " + log.snapshotIndex());
    }
    if (log.lastIndex() > log.snapshotIndex()) {
      parts.add(entries(log, log.snapshotIndex() + 1, log.lastIndex()));
    } else if (log.lastIndex() == 0 && before.log().lastIndex() > 0) {
      parts.add("an empty log");
    }

    return join(parts);
  }

  static String voters(Event.Members members) {
    return members.outgoing().isEmpty()
        ? "voters " + braces(members.voters())
        : "joint voters old %s, new %s"
            .formatted(braces(members.outgoing()), braces(members.voters()));
  }

  private static String braces(List<Integer> nodes) {
    return nodes.stream().map(node -> "n" + node).collect(Collectors.joining(" ", "{", "}"));
  }

  private String snapshot() {
    long index = after.log().snapshotIndex();
    return "a snapshot at "
        + entries(after.log(), index, index)
        + (moment.hasConflictingSnapshot()
            ? " although its own entry there has term " + before.log().termAt(index)
            : "");
  }

  private String verb(Message response) {
    Summary summary = response.summary;
    if (!summary.isOk()
        && response.request != null
        && response.request.summary.term() < summary.term()) {
      return "answers with its later term";
    }
    return switch (summary.kind()) {
      case VOTE_RESPONSE, PREVOTE_RESPONSE -> summary.isOk() ? "grants it" : "denies it";
      case APPEND_RESPONSE ->
          !summary.isOk()
              ? "rejects it"
              : summary.index() > 0 ? "acknowledges entry " + summary.index() : "accepts it";
      default -> "responds";
    };
  }

  /// Returns a message with its most important fields.
  static String name(Summary summary) {
    boolean isAcknowledgment = summary.kind() == Summary.Kind.APPEND_RESPONSE && summary.isOk();
    String position =
        switch (summary.kind()) {
          case PREVOTE_REQUEST, VOTE_REQUEST, SNAPSHOT_REQUEST -> "last entry";
          case APPEND_REQUEST -> "after entry";
          default -> "";
        };
    List<String> fields = new ArrayList<>();
    if (summary.term() > 0) {
      fields.add((isAcknowledgment ? "sent in term " : "term ") + summary.term());
    }
    if (!position.isEmpty() && summary.index() >= 0) {
      fields.add("%s %d of term %d".formatted(position, summary.index(), summary.logTerm()));
    }
    String kind = kind(summary);
    String article =
        summary.isRequest() || summary.kind() == Summary.Kind.TIMEOUT_NOW
            ? ""
            : isAcknowledgment ? "an " : "a ";
    return article + kind + (fields.isEmpty() ? "" : " (" + String.join(", ", fields) + ")");
  }

  /// Returns the label of a message's arrow.
  static String kind(Summary summary) {
    return switch (summary.kind()) {
      case PREVOTE_REQUEST -> "PreVote";
      case PREVOTE_RESPONSE -> summary.isOk() ? "pre-vote" : "denied pre-vote";
      case VOTE_REQUEST -> "RequestVote";
      case VOTE_RESPONSE -> summary.isOk() ? "vote" : "denied vote";
      case APPEND_REQUEST -> "AppendEntries";
      case APPEND_RESPONSE ->
          !summary.isOk()
              ? "rejection"
              : summary.index() > 0 ? "ack of entry " + summary.index() : "ack";
      case SNAPSHOT_REQUEST -> "InstallSnapshot";
      case SNAPSHOT_RESPONSE -> "snapshot response";
      case TIMEOUT_NOW -> "TimeoutNow";
      case OTHER -> "message";
    };
  }

  private static String entries(ReplicaState.Log log, long from, long to) {
    long first = log.termAt(from);
    long last = log.termAt(to);
    return range(from, to)
        + (last == 0
            ? ""
            : first == last || first == 0
                ? " (%sterm %d)".formatted(first == last ? "" : "the last of ", last)
                : " (terms %d to %d)".formatted(first, last));
  }

  private static String range(long from, long to) {
    return from >= to ? "entry " + from : "entries %d to %d".formatted(from, to);
  }

  static String role(Event.Role role) {
    return role == Event.Role.PRECANDIDATE ? "pre-candidate" : role.name().toLowerCase(Locale.ROOT);
  }

  static String names(Collection<Integer> nodes) {
    return join(nodes.stream().distinct().sorted().map(node -> "n" + node).toList());
  }

  private static String join(List<String> parts) {
    return parts.size() <= 1
        ? String.join("", parts)
        : String.join(", ", parts.subList(0, parts.size() - 1))
            + (parts.size() > 2 ? ", and " : " and ")
            + parts.getLast();
  }
}
