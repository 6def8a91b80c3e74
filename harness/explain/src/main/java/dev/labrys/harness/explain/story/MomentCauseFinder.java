package dev.labrys.harness.explain.story;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the crash, admin request, snapshot or message behind the changes of a moment.
record MomentCauseFinder(ReplayedExecution execution) {
  Stream<Moment> of(Moment moment) {
    List<Optional<Moment>> causes = new ArrayList<>();
    if (moment.isCrash()) {
      return moment.writes.stream()
          .limit(1)
          .flatMap(write ->
              last(moment, each -> !each.isCrash() && each.writes.contains(write)).stream())
          .filter(each -> each.changesRole() || each.changesLog())
          .flatMap(
              each -> each.isStart() ? Stream.concat(Stream.of(each), of(each)) : Stream.of(each));
    }
    if (moment.isStart() || moment.revealsState()) {
      return last(moment, Moment::isCrash).stream();
    }
    if (moment.installsSnapshot() || moment.restores()) {
      causes.add(last(moment, each -> each.receives(Summary.Kind.SNAPSHOT_REQUEST)));
    } else if (moment.hasNewSnapshot()) {
      causes.add(
          last(
                  moment,
                  each ->
                      each.input instanceof Input.TakeSnapshot
                          || (each.hasNewSnapshot() && !each.equals(moment)))
              .filter(each -> each.input instanceof Input.TakeSnapshot));
    } else if (moment.changesLog() && moment.after.role() == Event.Role.FOLLOWER) {
      // A node with threads may act long after the message that causes it.
      long kept = moment.before.log().commonPrefix(moment.after.log());
      Predicate<Moment> isPossible =
          each -> each.receives(Summary.Kind.SNAPSHOT_REQUEST) || mayBring(each, kept);
      // A later request with an earlier position may be a mere heartbeat.
      Predicate<Moment> isLikely =
          each ->
              each.equals(moment)
                  || (each.received != null
                      && each.received.summary.term() == moment.after.term()
                      && each.received.summary.index() >= kept);
      causes.add(last(moment, isPossible.and(isLikely)).or(() -> last(moment, isPossible)));
    }
    if (moment.changesMembers() || !moment.configs.isEmpty()) {
      causes.add(membershipRequest(moment));
    }
    if (moment.changesRole() && moment.after.role() == Event.Role.CANDIDATE) {
      Optional<Moment> prompt =
          execution.inTerm(moment).filter(Moment::promptsElection).findFirst();
      causes.add(prompt);
      causes.add(
          prompt
              .map(each -> each.received)
              .flatMap(
                  message -> last(message.sender, each -> each.input instanceof Input.Transfer)));
    }
    return causes.stream().flatMap(Optional::stream);
  }

  /// Returns whether a node receives entries that may follow the first `kept` ones of its log.
  private static boolean mayBring(Moment moment, long kept) {
    Message request = moment.received;
    return request != null
        && moment.receives(Summary.Kind.APPEND_REQUEST)
        && request.summary.index() >= 0
        && request.summary.index() <= kept;
  }

  /// Returns the last request that a leader got before it created the configuration that a node
  /// adopts.
  private Optional<Moment> membershipRequest(Moment moment) {
    long effective =
        !moment.configs.isEmpty() && !moment.changesMembers()
            ? moment.configs.getLast()
            : effectiveIndex(moment.after);
    Predicate<Moment> isRequest = each -> each.input instanceof Input.SetMembers;
    return execution
        .until(moment)
        .filter(each -> each.after.role() == Event.Role.LEADER && !each.isStart())
        .filter(each ->
            each.configs.stream()
                .anyMatch(index ->
                    index <= effective
                        && (index <= moment.after.log().snapshotIndex()
                            || moment.after.log().termAt(index) == each.after.term())))
        .findFirst()
        .map(creation -> last(creation, isRequest))
        .orElseGet(() ->
            execution
                .until(moment)
                .filter(
                    isRequest.and(
                        each -> each.changesLog() && each.after.log().lastIndex() <= effective))
                .findFirst());
  }

  private long effectiveIndex(ReplicaState state) {
    if (execution.has(Feature.CONFIG_AT_APPLY)) {
      return state.applied();
    }
    return execution.has(Feature.CONFIG_AT_COMMIT) ? state.commitIndex() : state.log().lastIndex();
  }

  /// Returns the node's last moment that passes a test, which may be `end`.
  private Optional<Moment> last(Moment end, Predicate<Moment> test) {
    return execution
        .until(end)
        .filter(each -> each.node == end.node && test.test(each))
        .findFirst();
  }
}
