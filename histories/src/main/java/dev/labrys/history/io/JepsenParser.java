package dev.labrys.history.io;

import dev.labrys.history.Event;
import dev.labrys.history.OmittedHistoryField;
import dev.labrys.history.Value;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads a Jepsen history in any notation. It sorts the operations by `:index`, and supplies what
/// Elle lets a transaction omit.
final class JepsenParser implements EventSource {
  private static final String TRANSACTION = "txn";
  private static final String INVOKE = "invoke";

  private final Notation notation;
  private final JepsenEvents events;
  private final IndexOrder order;
  private final Deque<JepsenOp> ready = new ArrayDeque<>();
  private final Set<OmittedHistoryField> omissions = EnumSet.noneOf(OmittedHistoryField.class);
  private boolean hasInvocations;
  private boolean isAtEnd;
  private long latestTime = Long.MIN_VALUE;
  private long line;

  /// The syntax of the operations.
  interface Notation extends Closeable {
    /// Reads the next operation, or returns null at the end of the file.
    @Nullable JepsenOp read() throws IOException;
  }

  JepsenParser(Notation notation, String source) {
    this.notation = notation;
    events = new JepsenEvents(source);
    order = new IndexOrder(source);
  }

  @Override
  public @Nullable Event next() throws IOException {
    if (ready.isEmpty()) {
      JepsenOp op = nextInOrder();
      if (op == null) {
        return null;
      }
      orderTime(op);
      supplement(op);
      ready.add(op);
    }
    line = ready.element().line;
    return events.event(ready.remove());
  }

  private @Nullable JepsenOp nextInOrder() throws IOException {
    JepsenOp op = order.poll();
    while (op == null && !isAtEnd) {
      JepsenOp read = notation.read();
      if (read == null) {
        isAtEnd = true;
        order.end();
      } else {
        order.add(read);
      }
      op = order.poll();
    }
    return op;
  }

  /// Indexes define the order of a history, so a time that contradicts them is raised.
  private void orderTime(JepsenOp op) {
    if (!(op.time instanceof Value.Int(long time))) {
      return;
    }
    if (time >= latestTime) {
      latestTime = time;
    } else if (op.index != JepsenOp.NO_INDEX) {
      op.time = Value.of(latestTime);
    } else if (isTransaction(op)) {
      op.time = Value.of(latestTime);
      note(OmittedHistoryField.ORDER, op);
    }
  }

  private void supplement(JepsenOp op) {
    if (op.process == null && isTransaction(op)) {
      if (INVOKE.equals(op.type) && events.isPending(0)) {
        throw events.malformed(op, "transactions that overlap need a :process");
      }
      op.process = Value.of(0);
      note(OmittedHistoryField.PROCESSES, op);
    }
    if (INVOKE.equals(op.type)) {
      hasInvocations |= op.process instanceof Value.Int;
      if (op.function == null && isTransaction(op)) {
        op.function = TRANSACTION;
      }
    } else if (!hasInvocations && op.process instanceof Value.Int && isTransaction(op)) {
      note(OmittedHistoryField.INVOCATIONS, op);
      JepsenOp call = add(op, TRANSACTION);
      call.type = INVOKE;
      call.process = op.process;
      call.value = op.value;
    }
  }

  /// Returns whether the value has steps such as `[:append 1 2]`.
  private static boolean isTransaction(JepsenOp op) {
    return (op.function == null || op.function.equals(TRANSACTION))
        && op.value instanceof Value.Sequence(List<Value> steps)
        && (steps.isEmpty()
            || (steps.getFirst() instanceof Value.Sequence step && step.size() == 3));
  }

  private void note(OmittedHistoryField omission, JepsenOp cause) {
    if (omissions.add(omission)) {
      add(cause, omission.name()).process = Value.keyword(OmittedHistoryField.SOURCE);
    }
  }

  /// Adds an operation right before `next`.
  private JepsenOp add(JepsenOp next, String function) {
    JepsenOp added = new JepsenOp(next.line, next.column);
    added.function = function;
    added.time = next.time;
    ready.add(added);
    return added;
  }

  @Override
  public long line() {
    return line;
  }

  @Override
  public void close() throws IOException {
    notation.close();
  }
}
