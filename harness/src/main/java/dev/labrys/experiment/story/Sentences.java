package dev.labrys.experiment.story;

import dev.labrys.report.Seconds;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.sim.ReplicaState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Describes moments and messages in the terms of the Raft paper.
final class Sentences {
  private final Moment moment;
  private final ReplicaState before;
  private final ReplicaState after;
  private final List<String> clauses = new ArrayList<>();

  private final Slice slice;
  private final boolean isBrief;

  private Sentences(Moment moment, Slice slice, boolean isBrief) {
    this.slice = slice;
    this.isBrief = isBrief;
    this.moment = moment;
    this.before = moment.before;
    this.after = moment.after;
  }

  /// Describes everything that a node did.
  ///
  /// @param showsWrites whether to mention writes to disk
  static String full(Moment moment, Slice slice, boolean showsWrites) {
    return new Sentences(moment, slice, false).describe(showsWrites);
  }

  /// Like [#full], without the routine actions that nothing in the slice depends on.
  static String brief(Moment moment, Slice slice, boolean showsWrites) {
    return new Sentences(moment, slice, true).describe(showsWrites);
  }

  private String describe(boolean showsWrites) {
    if (moment.isStart()) {
      return start();
    }
    addInput();
    if (moment.revealsState()) {
      clauses.add("is first seen after its start, with " + persistent(after));
    } else {
      addRole();
      addLog();
    }
    addStateMachine();
    addIf(
        hasNewSnapshot() && !isSnapshotInstalled() && !moment.revealsState(),
        "takes " + snapshot());
    Event.Members members = after.members();
    if (moment.changesMembers() && members != null) {
      clauses.add("switches to " + voters(members));
    }
    if (showsWrites && !moment.isCrash()) {
      addWrites();
    }
    addMessages();
    Message received = moment.received;
    boolean isOtherTerm =
        before.state() != null
            && received != null
            && received.summary.term() > 0
            && received.summary.term() != moment.before.term();
    return "n%d%s %s."
        .formatted(
            moment.node,
            isOtherTerm
                ? " (%sin term %d)"
                    .formatted(slice.isEstimated() ? "" : role(before.role()) + " ", before.term())
                : "",
            clauses.isEmpty() ? "runs" : join(clauses));
  }

  private void addIf(boolean condition, String clause) {
    if (condition) {
      clauses.add(clause);
    }
  }

  private String start() {
    if (before.equals(ReplicaState.INITIAL)) {
      return "n%d starts.".formatted(moment.node);
    }
    String recovered = after.state() == null ? "" : persistent(after);
    String lost = before.state() == null ? recovered : persistent(before);
    moment.delivered.forEach(delivery -> clauses.add(clause(delivery)));
    return "n%d restarts%s%s.%s%s"
        .formatted(
            moment.node,
            recovered.isEmpty() ? "" : " with " + recovered,
            after.commitIndex() >= 0 ? "; its commit index is " + after.commitIndex() : "",
            recovered.equals(lost) ? "" : " Before the crash, it had %s.".formatted(lost),
            clauses.isEmpty() ? "" : " It %s.".formatted(join(clauses)));
  }

  private static String clause(Moment.Delivery delivery) {
    return (delivery.isSnapshot()
            ? "restores its state machine from a snapshot at entry " + delivery.last()
            : "applies " + range(delivery.first(), delivery.last()))
        + (delivery.source().isEmpty() ? "" : " (sent by %s)".formatted(delivery.source()));
  }

  private void addWrites() {
    moment.writes.stream()
        .map(write ->
            "writes to '%s' (%s)"
                .formatted(
                    write.file,
                    write.isSynced()
                        ? "synced within %d ms"
                            .formatted(Math.ceilDiv(write.syncedNanos - moment.nanos, 1_000_000))
                        : "not synced"))
        .distinct()
        .forEach(clauses::add);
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

  private void addInput() {
    Message message = moment.received;
    if (message != null) {
      long delayNanos = moment.nanos - message.sentNanos;
      addIf(
          !isBrief
              || !moment.isElected()
              || delayNanos > Slice.LATE_NANOS
              || message.summary.term() != before.term()
              || !message.summary.isOk(),
          "receives %s%s from n%d%s"
              .formatted(
                  moment.isDuplicate ? "a duplicate of " : "",
                  name(message.summary),
                  message.from(),
                  delayNanos > Slice.LATE_NANOS
                      ? " (sent %s earlier)".formatted(Seconds.format(delayNanos, 3))
                      : ""));
      return;
    }
    switch (moment.input) {
      case null -> clauses.add("crashes");
      case Input.Request(_, byte[] data) ->
          clauses.add(
              data.length == 0
                  ? "receives a client request"
                  : "receives the request '%s'"
                      .formatted(new String(data, StandardCharsets.US_ASCII)));
      case Input.SetMembers(_, List<Integer> voters, List<Integer> learners) ->
          clauses.add(
              "is asked to make %s the voters%s"
                  .formatted(
                      names(voters),
                      learners.isEmpty() ? "" : " (learners: %s)".formatted(names(learners))));
      case Input.Campaign _ -> clauses.add("is asked to start an election");
      case Input.Closed(_, boolean isComplete) ->
          clauses.add(isComplete ? "completes a transfer" : "learns that a connection has failed");
      case Input.Transfer(_, int target) ->
          clauses.add("is asked to transfer leadership to n" + target);
      case Input.TakeSnapshot _ -> clauses.add("is asked to take a snapshot");
      case Input.Synced _ ->
          clauses.add(
              after.durable() > before.durable()
                  ? "has synced its log up to entry " + after.durable()
                  : "completes a sync");
      case Input.Timer _, Input.Message _ ->
          addIf(
              (after.term() > before.term()
                      && after.role() == Event.Role.CANDIDATE
                      && !slice.hasTimeoutNow(moment))
                  || moment.sends(summary -> summary.kind() == Summary.Kind.PREVOTE_REQUEST),
              "times out");
      case Input.Start _, Input.Stop _ -> {}
    }
  }

  private void addRole() {
    boolean isNewTerm = before.term() != after.term();
    if (moment.isElected()) {
      List<Integer> voters =
          slice.ballots(moment).stream()
              .map(ballot -> Objects.requireNonNull(ballot.received))
              .filter(ballot -> ballot.summary.isOk() && ballot.summary.term() == after.term())
              .map(Message::from)
              .distinct()
              .toList();
      // A lab node is only seen to lead when it acts as a leader.
      String verb =
          moment.input instanceof Input.Request || slice.isEstimated() ? "is by now" : "becomes";
      clauses.add(
          "%s the leader of term %d%s"
              .formatted(
                  verb, after.term(), voters.isEmpty() ? "" : " with votes from " + names(voters)));
    } else if (after.role() == Event.Role.FOLLOWER
        ? before.role() != after.role() && !slice.isEstimated()
        : before.role() != after.role() || isNewTerm) {
      clauses.add("becomes a %s in term %d".formatted(role(after.role()), after.term()));
    } else {
      addIf(isNewTerm, "moves to term " + after.term());
    }
    addIf(
        !isNewTerm && before.vote() > 0 && after.vote() == Event.State.NO_VOTE,
        "clears its vote for n" + before.vote());
    addIf(
        after.vote() > 0
            && after.vote() != moment.node
            && (isNewTerm || after.vote() != before.vote()),
        "records a vote for n" + after.vote());
    addIf(
        isNewTerm && after.role() == Event.Role.FOLLOWER && after.vote() == moment.node,
        "keeps its vote for itself");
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

  private void addLog() {
    ReplicaState.Log old = before.log();
    ReplicaState.Log log = after.log();
    long kept = Math.max(old.commonPrefix(log), log.snapshotIndex());
    addIf(hasNewSnapshot() && isSnapshotInstalled(), "installs " + snapshot());
    if (kept < old.lastIndex() && !moment.hasConflictingSnapshot()) {
      clauses.add("removes " + entries(old, kept + 1, old.lastIndex()));
    }
    if (kept < log.lastIndex()) {
      clauses.add("appends " + entries(log, kept + 1, log.lastIndex()));
    }
  }

  private boolean hasNewSnapshot() {
    return after.log().snapshotIndex() != before.log().snapshotIndex();
  }

  private boolean isSnapshotInstalled() {
    long index = after.log().snapshotIndex();
    return !moment.applies(index)
        && (moment.restores()
            || index > Math.max(before.commitIndex(), after.applied())
            || moment.receives(Summary.Kind.SNAPSHOT_REQUEST));
  }

  private String snapshot() {
    long index = after.log().snapshotIndex();
    return "a snapshot at "
        + entries(after.log(), index, index)
        + (moment.hasConflictingSnapshot()
            ? " although its own entry there has term " + before.log().termAt(index)
            : "");
  }

  private void addStateMachine() {
    long commit = after.commitIndex();
    addIf(
        before.commitIndex() >= 0 && commit != before.commitIndex(),
        "moves its commit index from %d to %d".formatted(before.commitIndex(), commit));
    boolean showsEntries =
        !isBrief
            || clauses.isEmpty()
            || slice.showsApplies()
            || slice.indexes().stream().anyMatch(moment::applies);
    moment.delivered.forEach(
        delivery -> addIf(showsEntries || delivery.isSnapshot(), clause(delivery)));
    addIf(moment.read != 0, "serves a read");
  }

  private void addMessages() {
    Map<String, List<Integer>> targets = new LinkedHashMap<>();
    for (Message message : moment.sent) {
      Message request = message.request;
      if (request == null || !request.equals(moment.received)) {
        if (request != null || !isBrief || clauses.isEmpty() || slice.dependsOn(message)) {
          targets.computeIfAbsent(name(message.summary), _ -> new ArrayList<>()).add(message.to);
        }
      } else {
        clauses.add(verb(message));
      }
    }
    targets.forEach((name, nodes) -> clauses.add("sends %s to %s".formatted(name, names(nodes))));
    Message response = moment.received == null ? null : moment.received.response;
    if (response != null && response.sender.order > moment.order) {
      clauses.add(
          (isBrief && response.sender.input instanceof Input.Synced ? "" : "later ")
              + verb(response));
    }
    moment.replies.stream()
        .map(Output.Reply::result)
        .filter(result -> !isBrief || result != Output.Result.OK)
        .distinct()
        .forEach(result ->
            clauses.add(
                switch (result) {
                  case OK -> "replies to a client";
                  case FAIL -> "tells a client that its request failed";
                  case REDIRECT -> "redirects a client";
                  case UNKNOWN -> "tells a client that the outcome is unknown";
                }));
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
                ? " (term %d)".formatted(last)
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
