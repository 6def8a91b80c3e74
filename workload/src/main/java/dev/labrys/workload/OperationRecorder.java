package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Reply;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.history.record.Access;
import dev.labrys.history.record.FailureReason;
import dev.labrys.history.record.RunHistory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Records client operations in the history.
///
/// @param recorder the run's recorder
/// @param includesModel whether each invocation is tagged with its model, so that a history with
///   several models can be split
/// @param nodes the node that each client contacts first, indexed by client; empty if clients route
///   requests to the leader
public record OperationRecorder(Recorder recorder, boolean includesModel, List<String> nodes) {

  public OperationRecorder {
    nodes = List.copyOf(nodes);
  }

  /// Creates a recorder for clients that route requests to the leader.
  public OperationRecorder(Recorder recorder, boolean includesModel) {
    this(recorder, includesModel, List.of());
  }

  /// Records an invocation. Call this before the request is sent.
  void invoked(int process, Action action) {
    Map<Value, Value> extras = new LinkedHashMap<>();
    if (includesModel) {
      extras.put(RunHistory.MODEL, Value.of(action.model()));
    }
    if (!nodes.isEmpty()) {
      extras.put(RunHistory.NODE, Value.of(assignedNode(process)));
    }
    if (action.access() != Access.implied(action.function(), action.input())) {
      extras.put(RunHistory.ACCESS, Value.of(action.access().name()));
    }
    recorder.invoke(
        process, action.function(), action.key(), action.input(), new Value.MapOf(extras));
  }

  /// Records a completion, and returns its time. Call this after the reply has arrived.
  long completed(int process, Reply reply) {
    Map<Value, Value> extras = new LinkedHashMap<>();
    if (!reply.remark().isEmpty()) {
      extras.put(RunHistory.ERROR, Value.of(reply.remark()));
    }
    if (!reply.node().isEmpty()) {
      extras.put(RunHistory.NODE, Value.of(reply.node()));
    }
    if (reply.reason() != FailureReason.UNSPECIFIED) {
      extras.put(RunHistory.REASON, Value.of(reply.reason().name()));
    }
    if (reply.form() == Reply.Form.MISMATCHED) {
      extras.put(RunHistory.MISMATCHED, Value.of(true));
    }
    if (reply.form() == Reply.Form.CORRUPT) {
      extras.put(RunHistory.CORRUPT, Value.of(true));
    }
    if (reply.form() != Reply.Form.VALID) {
      extras.put(RunHistory.MALFORMED, Value.of(true));
    }
    return recorder.complete(process, reply.outcome(), new Value.MapOf(extras));
  }

  /// Returns the node to which the client of a process is tied; empty if it seeks the leader.
  String assignedNode(int process) {
    return nodes.isEmpty() ? "" : nodes.get(process % nodes.size());
  }
}
