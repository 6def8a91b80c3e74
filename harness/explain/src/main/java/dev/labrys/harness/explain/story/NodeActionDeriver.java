package dev.labrys.harness.explain.story;

import dev.labrys.harness.explain.story.Action.Change;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// Derives what a node did in a moment from its input, its outputs and the change of its state.
final class NodeActionDeriver {
  private final ReplayedExecution execution;
  private final Moment moment;
  private final ReplicaState before;
  private final ReplicaState after;
  private final List<Action> actions = new ArrayList<>();

  private NodeActionDeriver(ReplayedExecution execution, Moment moment) {
    this.execution = execution;
    this.moment = moment;
    this.before = moment.before;
    this.after = moment.after;
  }

  static List<Action> of(ReplayedExecution execution, Moment moment) {
    return moment.isStart()
        ? moment.delivered.stream().<Action>map(Action.Delivers::new).toList()
        : new NodeActionDeriver(execution, moment).derive();
  }

  private List<Action> derive() {
    addInput();
    if (moment.revealsState()) {
      actions.add(Change.FIRST_REPORT);
    } else {
      addRole();
      addLog();
    }
    addIf(
        before.commitIndex() >= 0 && after.commitIndex() != before.commitIndex(),
        Change.COMMIT_INDEX);
    moment.delivered.forEach(delivery -> actions.add(new Action.Delivers(delivery)));
    addIf(moment.read != 0, Change.READ);
    addIf(moment.hasNewSnapshot() && !moment.installsSnapshot(), Change.SNAPSHOT_TAKEN);
    addIf(moment.changesMembers(), Change.VOTERS);
    moment.writes.forEach(write -> actions.add(new Action.Writes(write)));
    addMessages();
    moment.replies.forEach(reply -> actions.add(new Action.Replies(reply.result())));
    addIf(moment.breaksRule, Change.RULE_BROKEN);
    return actions;
  }

  private void addIf(boolean condition, Action action) {
    if (condition) {
      actions.add(action);
    }
  }

  private void addInput() {
    Message message = moment.received;
    if (moment.isContinuation) {
      Optional.ofNullable(message).map(Action.Continues::new).ifPresent(actions::add);
    } else if (message != null) {
      actions.add(
          new Action.Receives(message, moment.nanos - message.sentNanos, moment.isDuplicate));
    } else if (moment.input instanceof Input.Timer) {
      addIf(timesOut(), Change.TIMEOUT);
    } else if (moment.input != null && !(moment.input instanceof Input.Message)) {
      actions.add(new Action.Handles(moment.input));
    }
  }

  /// A timer may also just continue the work of an earlier input.
  private boolean timesOut() {
    boolean asksForPreVotes =
        before.role() != Event.Role.PRECANDIDATE
            && (after.role() == Event.Role.PRECANDIDATE
                || moment.sends(message -> message.kind() == Summary.Kind.PREVOTE_REQUEST));
    boolean campaigns = after.role() == Event.Role.CANDIDATE && after.term() > before.term();
    return (asksForPreVotes || campaigns)
        && execution
            .inTerm(moment)
            .noneMatch(earlier ->
                earlier.promptsElection()
                    || (campaigns && earlier.receives(Summary.Kind.PREVOTE_RESPONSE)));
  }

  private void addRole() {
    boolean isNewTerm = before.term() != after.term();
    if (moment.isElected()) {
      List<Integer> voters =
          execution.ballots(moment).stream()
              .map(ballot -> Objects.requireNonNull(ballot.received))
              .filter(ballot -> ballot.summary.isOk() && ballot.summary.term() == after.term())
              .map(Message::from)
              .toList();
      // A lab node is only seen to lead when it acts as a leader.
      actions.add(
          new Action.Wins(
              voters, moment.input instanceof Input.Request || execution.hasEstimates()));
    } else if (after.role() == Event.Role.FOLLOWER
        ? before.role() != after.role() && !execution.hasEstimates()
        : before.role() != after.role() || isNewTerm) {
      actions.add(Change.ROLE);
    } else {
      addIf(isNewTerm, Change.TERM);
    }
    addIf(
        !isNewTerm && before.vote() > 0 && after.vote() == Event.State.NO_VOTE,
        Change.VOTE_CLEARED);
    addIf(
        after.vote() > 0
            && after.vote() != moment.node
            && (isNewTerm || after.vote() != before.vote()),
        Change.VOTE_CAST);
    addIf(
        isNewTerm && after.role() == Event.Role.FOLLOWER && after.vote() == moment.node,
        Change.OWN_VOTE_KEPT);
  }

  private void addLog() {
    long kept = Math.max(before.log().commonPrefix(after.log()), after.log().snapshotIndex());
    addIf(moment.installsSnapshot(), Change.SNAPSHOT_INSTALLED);
    boolean isSampled = execution.has(Feature.UNORDERED) && !execution.has(Feature.STATE);
    addIf(
        kept < before.log().lastIndex() && !moment.hasConflictingSnapshot(),
        new Action.Removes(kept + 1, isSampled));
    addIf(kept < after.log().lastIndex(), new Action.Appends(kept + 1, isSampled));
  }

  private void addMessages() {
    Message response = moment.received == null ? null : moment.received.response;
    Predicate<Message> answers =
        message -> message.isRequestCertain && Objects.equals(message.request, moment.received);
    moment.sent.stream()
        .filter(answers)
        .forEach(message -> actions.add(new Action.Responds(message, false)));
    moment.sent.stream()
        .filter(answers.negate())
        .forEach(message -> actions.add(new Action.Sends(message)));
    if (response != null
        && response.isRequestCertain
        && response.sender.order > moment.order
        && moment.sent.stream().noneMatch(answers)) {
      actions.add(new Action.Responds(response, true));
    }
  }
}
