package dev.labrys.history.io;

import dev.labrys.history.Event;
import dev.labrys.history.IllFormedHistoryException;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts Jepsen operations to events.
///
/// The value of a `:fail` or `:info` operation normally repeats the argument. Any other value, such
/// as `:timed-out`, is kept in the extras.
final class JepsenEvents {
  static final Value VALUE = Value.keyword("value");
  static final Value TYPE = Value.keyword("type");

  private final String source;
  private final EventTimes times = new EventTimes();

  /// The pending invocation of each process.
  private final Map<Integer, JepsenOp> calls = new HashMap<>();

  JepsenEvents(String source) {
    this.source = source;
  }

  /// Converts the next operation of the journal.
  Event event(JepsenOp op) {
    if (op.process instanceof Value.Int process) {
      if (process.number() != (int) process.number()) {
        throw malformed(op, "expected a 32-bit :process, not " + process);
      }
      return clientEvent(op, (int) process.number());
    }
    return nonClientEvent(op);
  }

  boolean isPending(int process) {
    return calls.containsKey(process);
  }

  private Event clientEvent(JepsenOp op, int process) {
    String type = op.type;
    if (type == null) {
      throw malformed(op, "the operation has no :type");
    }
    return switch (type) {
      case "invoke" -> invoked(op, process);
      case "ok" -> {
        matchingCall(op, process);
        yield new Event.Completed(process, Outcome.ok(op.value), time(op), op.extras());
      }
      case "fail" -> withoutResult(op, process, Outcome.failed());
      case "info" -> withoutResult(op, process, Outcome.unknown());
      default -> throw malformed(op, "expected :type :invoke, :ok, :fail or :info, not :" + type);
    };
  }

  private Event invoked(JepsenOp op, int process) {
    String function = op.function;
    if (function == null) {
      throw malformed(op, "the operation has no :f");
    }
    calls.put(process, op);
    return new Event.Invoked(process, function, op.key, op.value, time(op), op.extras());
  }

  private Event withoutResult(JepsenOp op, int process, Outcome outcome) {
    JepsenOp call = matchingCall(op, process);
    if (!op.value.isNil() && (call == null || !op.value.equals(call.value))) {
      op.addExtra(VALUE, op.value);
    }
    return new Event.Completed(process, outcome, time(op), op.extras());
  }

  /// Returns the invocation that `op` completes, after checking that the two match. A missing
  /// invocation is reported later, by the history builder.
  private @Nullable JepsenOp matchingCall(JepsenOp op, int process) {
    JepsenOp call = calls.remove(process);
    if (call != null) {
      if (op.function != null && !op.function.equals(call.function)) {
        throw mismatch(op, call, op.function, function(call));
      }
      if (!op.key.isNil() && !op.key.equals(call.key)) {
        throw mismatch(op, call, "key " + op.key, "key " + call.key);
      }
    }
    return call;
  }

  private IllFormedHistoryException mismatch(
      JepsenOp op, JepsenOp call, String completed, String invoked) {
    return new IllFormedHistoryException(
        "%s:%d: process %s completes %s, but it invoked %s at %s:%d"
            .formatted(source, op.line, op.process, completed, invoked, source, call.line));
  }

  /// Converts an operation whose process is not a number, such as a nemesis operation.
  private Event nonClientEvent(JepsenOp op) {
    if (op.process == null) {
      throw malformed(op, "the operation has no :process");
    }
    String process = name(op.process);
    if (process == null) {
      throw malformed(op, "expected a number or a name as :process, not " + op.process);
    }
    if (!op.key.isNil()) {
      op.addExtra(Value.keyword("key"), op.key);
    }
    if (op.fault instanceof Value.Int id) {
      return new Event.FaultStarted(id.number(), function(op), op.value, time(op), op.extras());
    }
    if (op.healed instanceof Value.Int id) {
      return new Event.FaultHealed(id.number(), time(op), op.extras());
    }
    if (op.type != null) {
      op.addExtra(TYPE, Value.keyword(op.type));
    }
    return new Event.Note(process, function(op), op.value, time(op), op.extras());
  }

  private static String function(JepsenOp op) {
    return op.function == null ? "" : op.function;
  }

  private long time(JepsenOp op) {
    return switch (op.time) {
      case null -> times.untimed();
      case Value.Int time -> times.timed(time.number());
      default -> throw malformed(op, "expected a :time in nanoseconds, not " + op.time);
    };
  }

  /// Returns the text of a keyword, string or symbol, or null for any other value.
  static @Nullable String name(Value value) {
    return switch (value) {
      case Value.Keyword keyword -> keyword.name();
      case Value.Text text -> text.text();
      case Value.Symbol symbol -> symbol.name();
      default -> null;
    };
  }

  MalformedHistoryException malformed(JepsenOp op, String problem) {
    return new MalformedHistoryException(source, op.line, op.column, problem);
  }
}
