package dev.labrys.harness.explain.story;

import dev.labrys.checker.result.Rule;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.cluster.Tactic;
import dev.labrys.harness.report.Seconds;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.sdk.node.Summary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Puts facts into English.
///
/// @param nodes the size of the cluster
/// @param knowsRoles false if they are only estimated
record FactWording(int nodes, boolean knowsRoles) {
  private static final int MAX_QUOTATION = 400;

  String of(Fact fact) {
    return switch (fact) {
      case Fact.Step step ->
          new RaftWording(step.moment()).describe(step.actions(), knowsRoles)
              + step.remarks().stream()
                  .map(remark -> " " + of(remark))
                  .collect(Collectors.joining());
      case Fact.Stop stop -> stop(stop);
      case Fact.FaultChange change -> new FaultSentences(nodes).describe(change);
      case Fact.Call call -> call(call);
      case Fact.Repetition repetition -> repetition(repetition);
      case Fact.Exit(String node) -> node + " is seen to have exited.";
      case Fact.Panic() -> "Then it crashes.";
      case Fact.Leader(String node, long term) ->
          "%s is seen to lead%s."
              .formatted(node, term == NodeStatus.NO_TERM ? "" : " term " + term);
      case Fact.Loss(int node, String changes) ->
          "The power loss of n%d has undone %s.".formatted(node, shorten(changes));
      case Fact.Proven(Violation violation) ->
          "The violation is certain: %s.".formatted(violation.headline());
      case Fact.Logged(String node, String line, int count, long from) ->
          "%s logs: %s%s"
              .formatted(
                  node,
                  shorten(line),
                  count == 1
                      ? ""
                      : " (%,d similar lines in all logs from %s to the violation)"
                          .formatted(count, time(from)));
      case Fact.Adversary(long from, long to, List<Tactic.Kind> tactics) ->
          "Between %s and %s, an adversary may act. It %s."
              .formatted(time(from), time(to), list(tactics, Tactic.Kind::action));
      case Fact.OtherFaults faults -> otherFaults(faults);
      case Fact.NewNodes(Set<String> names) ->
          "The cluster starts without %s.".formatted(String.join(", ", names));
      case Fact.ChangedSettings(List<String> assignments) ->
          "Settings that differ from their defaults: %s.".formatted(String.join(", ", assignments));
      case Fact.Results results ->
          "Client operations that ended from %s to the violation: %s%s."
              .formatted(
                  time(results.fromNanos()),
                  results.counts().isEmpty() ? "none" : list(results.counts(), FactWording::result),
                  results.others() == 0
                      ? ""
                      : "; %,d had other results".formatted(results.others()));
      case Fact.LastWrite(long nanos) ->
          "Before the violation, a write last succeeded at %s.".formatted(time(nanos));
      case Fact.Silence(long from, List<StuckCycle.Gap> gaps) ->
          "From %s to the violation, %s.".formatted(time(from), list(gaps, FactWording::gap));
      case Fact.BadCommitEstimate(long nanos, int node, long commit, long applied) ->
          "Commit indexes are not shown: at %s, the field of n%d has the value %d, although it has applied entry %d."
              .formatted(time(nanos), node, commit, applied);
      case Fact.BadLogEstimate(long nanos, int node, Summary message) ->
          "Logs are not shown: at %s, n%d sends %s, which contradicts the log that was read from its fields."
              .formatted(time(nanos), node, RaftWording.name(message));
      case Fact.Caveat caveat -> caveat(caveat);
    };
  }

  private String otherFaults(Fact.OtherFaults faults) {
    return faults.closest().stream()
        .map(fault -> "At %s: %s".formatted(time(fault.nanos()), of(fault)))
        .collect(Collectors.joining(" ", "The steps omit some faults. ", ""));
  }

  private static String stop(Fact.Stop stop) {
    String verb =
        switch (stop.cause()) {
          case PANIC -> "crashes";
          case KILL -> "is killed";
          case POWER_LOSS -> "loses power";
          case FAILING_WRITES -> "stops while its writes are failing";
          case AMBIGUOUS -> "goes down";
          case UNOBSERVED -> "has been down; its last events may be missing";
        };
    // Only a power loss can undo them, but one may follow while the node is down.
    String writes =
        stop.unsyncedNanos().isEmpty()
            ? ""
            : "; it has not synced a write from %s earlier"
                .formatted(time(stop.unsyncedNanos().getAsLong()));
    return "%s %s%s%s."
        .formatted(
            stop.node(),
            verb + stop.fileOperation().map(" right after "::concat).orElse(""),
            stop.others().isEmpty() ? "" : " together with " + String.join(", ", stop.others()),
            stop.moment() == null ? " and restarts" : writes);
  }

  /// Returns the label of an operation in a diagram, such as `read: 3`.
  static String label(Fact.Call call) {
    Operation operation = call.operation();
    String outcome =
        call.isPending()
            ? "?"
            : switch (operation.outcome()) {
              case Outcome.Ok(Value output) -> isAcknowledgment(call) ? "ok" : output.brief();
              case Outcome.Failed _ -> "failed";
              case Outcome.Unknown _ -> "?";
            };
    return operation.function()
        + (operation.input().isNil() ? "" : " " + operation.input().brief())
        + ": "
        + outcome;
  }

  private static boolean isAcknowledgment(Fact.Call success) {
    return success.isWrite() && success.operation().output().isNil();
  }

  private static String call(Fact.Call call) {
    Operation operation = call.operation();
    String outcome =
        switch (operation.outcome()) {
          case Outcome.Ok(Value output) ->
              isAcknowledgment(call) ? "succeeds" : "returns " + output.brief();
          case Outcome.Failed _ -> "fails";
          case Outcome.Unknown _ -> "has an unknown outcome";
        };
    return "Client %d: %s%s %s%s."
        .formatted(
            operation.process(),
            operation.function(),
            operation.input().isNil() || call.clause().isPresent()
                ? ""
                : " " + operation.input().brief(),
            call.clause().orElse(call.isPending() ? "is called, and remains pending" : outcome),
            call.isPending()
                ? ""
                : ", %s after its call"
                    .formatted(time(operation.returnTime() - operation.callTime())));
  }

  private static String repetition(Fact.Repetition repetition) {
    return "(at least %,d similar steps%s, on %s)"
        .formatted(
            repetition.alike().size(),
            repetition.isUnchanging() ? " with the same term and indexes" : "",
            RaftWording.names(repetition.alike().stream().map(each -> each.node).toList()));
  }

  private static String result(Map.Entry<Fact.Results.Reply, Long> count) {
    Fact.Results.Reply result = count.getKey();
    String error = result.error().isEmpty() ? "no error message" : result.error();
    return "%,d x %s%s"
        .formatted(
            count.getValue(), result.function(), result.isOk() ? " completed" : ": " + error);
  }

  private static String gap(StuckCycle.Gap gap) {
    return switch (gap.kind()) {
      case ALL_LOST ->
          "all messages from n%d to %s are lost".formatted(gap.from(), RaftWording.names(gap.to()));
      case NONE_SENT -> "n%d sends no message".formatted(gap.from());
      case NO_REQUEST_SENT ->
          "n%d sends no request to %s".formatted(gap.from(), RaftWording.names(gap.to()));
    };
  }

  private static String caveat(Fact.Caveat caveat) {
    return switch (caveat) {
      case NO_COMMON_CLOCK ->
          "The nodes share no clock: each of their events has the time at which it was read.";
      case ESTIMATED ->
          "Logs, votes and commit indexes are estimated from the nodes' fields, and roles from what"
              + " they do.";
      case NOTHING_LOST -> "No unsynced change was lost, so the file system does not matter.";
      case POSIX_LOSSES ->
          "These losses are allowed by POSIX, but may not occur on ext4. To find out, replay with"
              + " --set file-system=ext4.";
      case EXT4_LOSSES -> "These losses follow the model of ext4 with default options.";
    };
  }

  static String rule(Violation violation) {
    return switch (violation.kind()) {
      case INVARIANT ->
          Invariant.titled(violation.property())
              .map(Invariant::rule)
              .orElse("This check is not one of the invariants in the Raft paper.");
      case LOST_WRITE -> Rule.LOST_WRITE.statement();
      case DIVERGED_REPLICA -> "All replicas apply the same commands, and so reach the same state.";
      case ABORTED_READ -> Rule.ABORTED_READ.statement();
      case STALE_READ -> Rule.STALE_READ.statement();
      case INCONSISTENT_HISTORY -> Rule.INCONSISTENT_HISTORY.statement();
      case CORRUPT_VALUE -> "A key has only values that a client has written to it.";
      case GUARANTEE -> "The workload defines this guarantee.";
      case FAILED_RESTART -> "A node that has stopped recovers from its stable storage.";
      case CRASH ->
          "A node keeps running when messages are lost, late or duplicated, and when others fail.";
      case LIVELOCK -> "Each request or timeout causes a bounded number of messages and timers.";
      case HANG -> "A node handles each input in bounded time.";
      case RESOURCE_EXHAUSTION -> "A node releases the resources that it no longer needs.";
      case NO_RECOVERY, FAILED_ADMIN_OPERATION ->
          "A cluster is available whenever a majority is running and connected.";
      case UNANSWERED_REQUEST -> "This system declares that a running node answers every request.";
      case UNSTABLE_LEADERSHIP -> "A leader's heartbeats prevent new elections.";
      case STUCK_REPLICA -> "A healthy node catches up with its leader.";
    };
  }

  static String time(long nanos) {
    return Seconds.format(nanos, 3);
  }

  private static <T> String list(List<T> items, Function<T, String> text) {
    return items.stream().map(text).collect(Collectors.joining("; "));
  }

  private static String shorten(String text) {
    return text.length() <= MAX_QUOTATION ? text : text.substring(0, MAX_QUOTATION) + "...";
  }
}
