package dev.labrys.checker.run.consistency;

import dev.labrys.checker.isolation.Sessions;
import dev.labrys.history.Operation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FailureReason;
import dev.labrys.history.record.RunHistory.Route;
import dev.labrys.history.record.RunRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The sessions of a run. A database keeps the promises of a session for one connection, but a
/// process may reconnect, and the audit always does.
///
/// A session therefore ends if another node answers, after a redirect, which may open a connection
/// of its own, and after any failure but an abort. A client that names no nodes hides its
/// connections, and must itself keep its session.
final class ClientSessions implements Sessions {
  /// For each operation, the index of the first one of its session.
  private final int[] firsts;

  private final List<Route> routes;

  ClientSessions(RunRecord record) {
    routes = record.history().routes();
    firsts = new int[routes.size()];
    long auditNanos = record.events().start(Entry.Phase.FINAL_READS).orElse(Operation.NEVER_TIME);
    Map<Integer, Operation> latest = new HashMap<>();
    for (Operation operation : record.history().whole().operations()) {
      Operation previous = latest.put(operation.process(), operation);
      firsts[operation.index()] =
          previous != null && operation.callTime() < auditNanos && continues(previous, operation)
              ? firsts[previous.index()]
              : operation.index();
    }
  }

  private boolean continues(Operation previous, Operation next) {
    Route route = routes.get(previous.index());
    boolean isRedirected =
        !route.assignedNode().isEmpty()
            && !route.lastNode().isEmpty()
            && !route.assignedNode().equals(route.lastNode());
    return route.lastNode().equals(routes.get(next.index()).lastNode())
        && !isRedirected
        && (previous.isOk()
            || route.reason() == FailureReason.ABORTED
            || route.lastNode().isEmpty());
  }

  @Override
  public int of(int index, int process) {
    return firsts[index];
  }
}
